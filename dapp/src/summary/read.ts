import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { readPayoutTransaction } from '../payout/transaction.ts'
import { keepOnce } from '../ui/read.ts'
import { type Summary, summarizeCover, summaryOf } from './summary.ts'

/** The headline of the first payout in a transaction, from the chain. */
export async function readSummary(suite: Suite, tx: Hex): Promise<Summary | null> {
  const { policies, covers } = await keepOnce(`payout ${tx}`, () => readPayoutTransaction(suite, tx))
  return [...policies.map(summaryOf), ...covers.map(summarizeCover)][0] ?? null
}
