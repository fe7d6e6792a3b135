import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { inputError, verificationError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import type { Hex, PublicClient } from 'viem'
import { type SignedReport, signedReport } from './anchor-call.ts'

/**
 * The report of an anchor with the signatures that its transaction carries, as `OperatorBonds` and `FeedFees` take it.
 * @throws NexusError `not-anchored`, `no-signatures`
 */
export async function anchoredReport(
  client: Pick<PublicClient, 'getContractEvents' | 'getTransaction'>,
  { registry, deployedAtBlock }: { registry: Hex; deployedAtBlock: number },
  aepId: Hex,
): Promise<SignedReport> {
  const [event] = await readEvents(client, {
    ...{ address: registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored', args: { aepId }, strict: true },
    fromBlock: BigInt(deployedAtBlock),
  })
  if (!event) throw inputError('not-anchored', `no report on the pack ${aepId} is anchored`, { aepId })
  const { feedId, header, receiptsRoot } = event.args
  const { input } = await client.getTransaction({ hash: event.transactionHash })
  const signed = signedReport(input, { feedId, aepId, receiptsRoot, header })
  if (signed) return signed
  throw verificationError(
    'no-signatures',
    `the transaction ${event.transactionHash} does not show the signatures: an operator's relayer has them in its pack`,
    { aepId },
  )
}
