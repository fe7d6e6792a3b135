/** Says what becomes of the donations of removed donors that are not refunded yet. */
import { matchFromPool } from './describe.ts'
import { forecast } from './forecast.ts'
import type { RemovedDonor, RoundOnChain } from './round.ts'

/** `left-out`: COCM gives them no match. `pending`: they count until they are refunded. `late`: no refund is possible, so they count. */
export type RemovalState = 'left-out' | 'pending' | 'late'

export function getRemovalState({ cocm, terms, timestamp }: RoundOnChain, donor: RemovedDonor): RemovalState {
  if (cocm?.leftOut.includes(donor.account)) return 'left-out'
  return Math.max(donor.refundableFrom ?? 0, timestamp) < terms.reviewUntil ? 'pending' : 'late'
}

/** The match of each project once the pending removals are refunded; null if none is pending. */
export function forecastAfterRemovals(round: RoundOnChain): bigint[] | null {
  const pending = round.removed.filter(donor => getRemovalState(round, donor) === 'pending')
  if (pending.length === 0) return null
  const accounts = new Set(pending.map(({ account }) => account))
  const after = { ...round, given: round.given.filter(({ contributor }) => !accounts.has(contributor)) }
  const computed = forecast(after)
  return round.projects.map(({ projectId }) => matchFromPool(after, computed, projectId))
}
