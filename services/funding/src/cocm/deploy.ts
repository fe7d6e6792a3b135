/** Deploys the TellerResults that a COCM round names. The factory opens no round without it. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type Sender, sendDeps } from '@nexus/actions/send-calls'
import { type Posting, placeTellerResults } from '@nexus/chain/teller-results'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { DAY } from '@nexus/kit/time'
import { sendTransaction } from '@nexus/runtime/transactions/send'
import { estimateGas } from 'viem/actions'
import type { RoundTerms } from '../chain/terms.ts'

/** The settings of the contract that these terms need, if it is not deployed yet. */
export async function findMissingResults(
  { client }: Pick<Readable, 'client'>,
  { posting, results }: Pick<RoundTerms, 'posting' | 'results'>,
): Promise<Posting | undefined> {
  return posting && !(await withChainErrors(() => client.getCode({ address: results }))) ? posting : undefined
}

/** For calls that a Safe, the seats or a rail make later. @throws NexusError `no-teller-contract` */
export async function requireResults(network: Pick<Readable, 'client'>, terms: RoundTerms): Promise<void> {
  const posting = await findMissingResults(network, terms)
  if (!posting) return
  const { teller, guard, postSeconds, windowSeconds } = posting
  const value = { teller, guard, postDays: postSeconds / DAY, windowDays: windowSeconds / DAY }
  throw refusal(
    'no-teller-contract',
    'the contract of this teller and guard is not deployed yet. Any account can deploy it',
    { results: terms.results },
    [{ name: 'deployTeller', value }],
  )
}

/** It does nothing if the contract is there, so it is safe to repeat. @throws NexusError `no-singleton-factory`, `reverted` */
export const deployResults = (sender: Omit<Sender, 'abi'>, posting: Posting): Promise<void> =>
  withChainErrors(async () => {
    const deps = sendDeps(sender)
    const { address, transaction } = placeTellerResults(posting)
    if (await deps.client.getCode({ address })) return
    if (!(await deps.client.getCode({ address: transaction.to })))
      throw inputError(
        'no-singleton-factory',
        `this chain has no Safe Singleton Factory at ${transaction.to}: \`nexus round teller\` deploys it`,
      )
    const gas = await estimateGas(deps.wallet, { ...transaction, account: sender.account.address, prepare: false })
    const { status, transactionHash: tx } = await sendTransaction(deps, 'deploy TellerResults', { ...transaction, gas })
    // The transaction reverts if somebody else was faster, which is as good.
    if (status !== 'success' && !(await deps.client.getCode({ address })))
      throw inputError('reverted', `deploy TellerResults: ${tx} was mined and reverted`, { tx })
  })
