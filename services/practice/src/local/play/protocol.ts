/** What the demo's process and its controls in the browser (dapp/play) tell each other. */
export const roles = ['farmer', 'insurer', 'investor', 'seat', 'resident'] as const
export type Role = (typeof roles)[number]

/** `dry`, `good` and `lie` each play the season, up to its measurement. */
export const moves = ['dry', 'good', 'lie', 'dispute', 'rule', 'wait', 'next'] as const
export type Move = (typeof moves)[number]

/** `over`: somebody moved the clock past the season with `nexus clock`. */
export type Stage = 'selling' | 'lied' | 'disputed' | 'measured' | 'settled' | 'over'

export type Activity = 'buying' | 'measuring' | 'disputing' | 'ruling' | 'slashing' | 'paying' | 'opening'

export interface PlayView {
  /** The chain's time, in unix seconds. */
  now: number
  stage: Stage
  /** Those that can be made now. */
  moves: readonly Move[]
  /** Null between two moves. */
  activity: Activity | null
  /** The page on which something waits for each role. */
  pages: Readonly<Record<Role, string>>
  /** The measurement of the farmer's cover. */
  reading: { aepId: string; millimetres: string; payoutPercent: number } | null
  /** The decision that made the liars lose their bonds. */
  slashingId: string | null
  /** What failed during the last move. */
  problems: readonly string[]
}

/** The name under which operators read the invented gauge. */
export const DATASET = 'invented-rain'
