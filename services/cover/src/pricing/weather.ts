/** The measurements on the own days of one phase, season by season, with the code that makes an index of them. */

export interface Bounds {
  min: number
  max: number
}

/** One variable at one gauge. */
export interface Track {
  /** Empty if the history has only one variable. */
  name: string
  unit: string
  bounds: Bounds
  /** The values of each season. An unknown one is NaN. */
  seasons: readonly Float64Array[]
}

export interface PhaseWeather {
  /** Of the cover, one for each season, oldest first. */
  years: readonly number[]
  tracks: readonly Track[]
  /** A position is the same day in each season, so another year can fill a gap. */
  canFill: boolean
  /** False if the index compares with the years just before: these would have to move too. */
  canMove: boolean
  hasEvents: boolean
  /**
   * The index of each of the first `count` seasons, in units of its last decimal. Null if it has none.
   * @param base the values of a fixed base period, which does not move
   */
  measure(tracks: readonly Track[], count: number, base: readonly Track[]): Promise<(number | null)[]>
}

/** The number of known values, and their mean. */
export function summariseKnown(values: Float64Array): { count: number; level: number } {
  let [total, count] = [0, 0]
  for (let n = 0; n < values.length; n++) {
    const value = values[n] ?? Number.NaN
    if (Number.isNaN(value)) continue
    total += value
    count++
  }
  return { count, level: total / count }
}

export const hasGaps = (values: Float64Array): boolean => values.includes(Number.NaN)
