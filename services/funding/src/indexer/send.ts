/** Sends what `planIndexing` has planned, for commands and the SDK. */
import { withChainErrors } from '@nexus/actions/reading'
import { type Sender, type SentCall, sendCalls, sendDeps } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import { sendTransaction } from '@nexus/runtime/transactions/send'
import { estimateGas } from 'viem/actions'
import { type Indexing, listIndexCalls } from './plan.ts'

async function deployIndexer(sender: Sender, { indexer: address, deployment }: Indexing): Promise<void> {
  const deps = sendDeps(sender)
  if (!deployment || (await deps.client.getCode({ address }))) return
  const gas = await estimateGas(deps.wallet, { ...deployment, account: sender.account.address, prepare: false })
  const { status, transactionHash: tx } = await sendTransaction(deps, 'deploy the Indexer', { ...deployment, gas })
  // The transaction reverts if somebody else was faster, which is as good.
  if (status !== 'success' && !(await deps.client.getCode({ address })))
    throw inputError('reverted', `deploy the Indexer: ${tx} was mined and reverted`, { tx })
}

/** @returns the calls that index, without the deployment */
export async function sendIndexing(sender: Sender, indexing: Indexing): Promise<SentCall[]> {
  if (indexing.uids.length === 0) return []
  await withChainErrors(() => deployIndexer(sender, indexing))
  return sendCalls(sender, listIndexCalls(indexing))
}
