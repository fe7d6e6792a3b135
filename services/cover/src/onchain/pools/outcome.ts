import type { coverStatuses } from './settle.ts'

/** How a cover ended. The contract's status `paid` is both `payout` and `no-payout`. */
export type CoverOutcome = 'open' | 'payout' | 'no-payout' | 'refund'

export function coverOutcome(status: (typeof coverStatuses)[number], payoutWad: bigint): CoverOutcome {
  if (status === 'paid') return payoutWad > 0n ? 'payout' : 'no-payout'
  return status === 'refunded' ? 'refund' : 'open'
}
