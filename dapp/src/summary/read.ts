import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { poolCoversIn, readPayouts } from '../payout/read.ts'
import { keepOnce } from '../ui/read.ts'
import { type Summary, summaryOf } from './summary.ts'

/** Of the first payout in a transaction, from the chain. Null for a cover of a pool that pays nothing, or can still pay more. */
export async function readSummary(suite: Suite, tx: Hex): Promise<Summary | null> {
  const [payout] = await keepOnce(`payout ${tx}`, () => readPayouts(suite, tx))
  if (payout) return summaryOf(payout)
  const [coverId] = await poolCoversIn(suite, tx)
  if (!coverId) return null
  const { readOffer } = await import('../pools/read.ts')
  const { status, payoutWad } = await readOffer(suite, coverId)
  return status === 'paid' && payoutWad ? { payoutWad: `${payoutWad}` } : null
}
