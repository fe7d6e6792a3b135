import type { Place } from '../../../../models/storm-pressure/v2/place.ts'
import type { Unit } from '../../../../shared/guards/units.ts'

export const KNOT: Unit = { name: 'kn', dimension: 'speed', n: 1_852n, d: 3_600n, offset: '0', per: null }
/** No sustained wind that was measured comes near this. */
const MAX_KNOTS = 250

/** A fix is a reported place of a storm's centre. */
export interface Fix extends Place {
  /** Unix milliseconds. */
  ms: number
  /** The storm's highest sustained wind in knots, or null if none was reported. */
  wind: number | null
}

export interface Track {
  /** Unique within a file, such as `AL022024`. */
  id: string
  /** As the file writes it, such as `BERYL`. It is empty if the file has none. */
  name: string
  /** In order of time. */
  fixes: readonly Fix[]
}

/** The storms of one file, and the days for which its rows alone show that it has all storms. */
export interface TrackFile {
  format: 'HURDAT2' | 'b-deck' | 'IBTrACS' | 'table'
  tracks: readonly Track[]
  /** What the winds were read from. */
  column: string
  /** The unit in which the file states winds. */
  unit: Unit
  /** Day numbers, of which `to` is exclusive. They are null if the rows vouch for no day. */
  from: number | null
  to: number | null
}

/** What a storm did at a place. */
export interface Passage {
  /** Unix milliseconds. */
  arrivalMs: number
  /** The highest wind in knots, not rounded. It is only a lower bound unless `isKnown`. */
  wind: number
  isKnown: boolean
}

/** Publishers write 0, −99 or −999 for a wind that they do not know. */
export const possibleWind = (knots: number): number | null => (knots > 0 && knots <= MAX_KNOTS ? knots : null)

export const dayOf = (ms: number): number => Math.floor(ms / 86_400_000)

/** How many knots one of a unit of speed is. */
export const knotsIn = ({ n, d }: Unit): number => Number(n * KNOT.d) / Number(d * KNOT.n)

/** The storm's wind after a share of the way between two fixes. It is null if it depends on a fix that has none. */
export function windBetween(a: Fix, b: Fix, share: number): number | null {
  const [start, end] = [share === 1 ? b.wind : a.wind, share === 0 ? a.wind : b.wind]
  return start === null || end === null ? null : start + (end - start) * share
}
