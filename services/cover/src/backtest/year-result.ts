import type { SeasonDays } from './season.ts'
import type { SeasonIndex } from './season-total.ts'

export interface Payout {
  /** Of the limit, in parts of 10^18. */
  wad: bigint
  assets: bigint
}

/** One phase of a cover in one year. */
export interface PhaseYear extends SeasonDays, SeasonIndex {
  /** Null if the season has no index. */
  payout: Payout | null
}

/** A whole cover in one year: from the first day of its phases to the last. */
export interface YearResult extends SeasonDays {
  missingDays: number
  /** Why there is no result; empty if there is one. */
  reason: string
  payout: Payout | null
  phases: readonly PhaseYear[]
}
