/** Makes the rows of a table from the steps of grids. The hours of a day can be in several files. */

import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { DAY_MS } from '@nexus/kit/time'
import { askMeaning, type GridConversion } from './reading.ts'
import { type Period, timeText } from './steps.ts'
import type { PlaceValues } from './values.ts'

/** In mm. Packing into 16 bits moves a value of rain by less, also below zero. */
export const PACKING_NOISE = 0.1

/** In mm, a little above the world records. */
const MAX_RAIN: Readonly<Record<Period, number>> = { day: 2_000, pentad: 5_500, dekad: 6_500, month: 10_000 }
/** A few such values are a code for a missing one. More are a wrong unit or period. */
const MAX_TOO_WET_SHARE = 0.1

export class Rows {
  readonly #values: PlaceValues
  readonly #names: readonly string[]
  /** The steps of days that are not whole yet: by day and time, a value for each place. */
  readonly #open = new Map<string, Map<number, Float64Array>>()
  #wet = 0
  #tooWet: { count: number; first: string } | null = null

  constructor(values: PlaceValues) {
    this.#values = values
    this.#names = values.places
  }

  /** Days of which some hours were in no file. They have no row. */
  get incompleteDays(): readonly string[] {
    const whole = new Set(this.#values.times)
    return [...this.#open.keys()].filter(day => !whole.has(day)).sort()
  }

  /** A note on rain that was never measured, and is written as missing. @throws NexusError `unknown-unit` if there is much of it */
  checkRecords(file: string): string[] {
    if (this.#tooWet === null) return []
    const { count, first } = this.#tooWet
    const problem = `${first}, more than was ever measured`
    if (count <= MAX_TOO_WET_SHARE * this.#wet)
      return [`${problem}. Such values are written as missing: ${count} in all.`]
    throw refusal('unknown-unit', `${file}: ${problem}. Check the unit and the period`, {}, [
      byInput('say them with', ['unit', 'stepDays']),
    ])
  }

  /** @param series for each place, a value for each time */
  add(reading: GridConversion, times: readonly number[], series: readonly Float64Array[]): void {
    const { period, meaning, stepsPerDay, isEnding, convert } = reading
    for (const [step, stamp] of times.entries()) {
      const ms = isEnding ? stamp - DAY_MS / (stepsPerDay ?? 1) / 2 : stamp
      const time = timeText(period, ms)
      const values = Float64Array.from(series, one => convert(one[step] ?? Number.NaN, ms))
      // the total since midnight is that of the whole day at the next midnight
      if (meaning === 'since-midnight' ? stamp % DAY_MS === 0 : stepsPerDay === null) {
        this.#open.delete(time)
        this.#write(time, [values], reading)
        continue
      }
      const steps = (this.#open.get(time) ?? new Map<number, Float64Array>()).set(stamp, values)
      this.#open.set(time, steps)
      if (meaning === 'since-midnight' || steps.size !== stepsPerDay) continue
      // in order of time, so that the sum does not depend on the order of the files
      const inOrder = [...steps].sort(([a], [b]) => a - b).map(([, one]) => one)
      this.#open.delete(time)
      this.#write(time, inOrder, reading)
    }
  }

  #write(time: string, steps: readonly Float64Array[], { meaning, isRain, period }: GridConversion): void {
    for (const [place, name] of this.#names.entries()) {
      const values = steps.map(one => one[place] ?? Number.NaN)
      const sum = values.reduce((total, value) => total + value, 0)
      const value =
        meaning === 'max'
          ? Math.max(...values)
          : meaning === 'min'
            ? Math.min(...values)
            : meaning === 'mean'
              ? sum / values.length
              : sum
      const isTooWet = isRain && value > MAX_RAIN[period]
      if (value > 0) this.#wet++
      if (isTooWet) {
        this.#tooWet ??= { count: 0, first: `${name} has ${Math.round(value)} mm in the ${period} ${time}` }
        this.#tooWet.count++
      }
      this.#values.set(name, time, isTooWet ? Number.NaN : isRain ? Math.max(0, value) : value)
    }
  }
}

/** A total since midnight never falls within a day, and so many wet hours in a row rarely end at midnight by chance. */
const MIN_WET_STEPS = 4

/**
 * ERA5 and ERA5-Land are told apart by the size of their cells, which a download can change. So the values must agree with the reading.
 * @throws NexusError `which-values`
 */
export function requireAccumulation(
  file: string,
  { meaning, stepsPerDay, isRain, convert, product }: GridConversion,
  times: readonly number[],
  series: readonly Float64Array[],
): void {
  if (!isRain || stepsPerDay === null || (meaning !== 'since-midnight' && meaning !== 'ending')) return
  const dayOf = (step: number) => Math.floor(((times[step] ?? 0) - 1) / DAY_MS)
  let [falls, resets] = [0, 0]
  for (const one of series) {
    let wet = 0
    for (let step = 1; step < times.length; step++) {
      const [before, now] = [convert(one[step - 1] ?? 0, 0), convert(one[step] ?? 0, 0)]
      wet = before > PACKING_NOISE ? wet + 1 : 0
      if (!(now < before - PACKING_NOISE)) continue
      if (dayOf(step) === dayOf(step - 1)) falls += 1
      else if (wet >= MIN_WET_STEPS) resets += 1
    }
  }
  if (meaning === 'since-midnight' && falls > 0)
    throw askMeaning(`the rain in ${file} falls within a day, so it is no total since midnight`, ['ending', 'total'])
  if (meaning === 'ending' && product.values === undefined && falls === 0 && resets > 0)
    throw askMeaning(`${file} has the cells of ERA5, but its rain only falls after midnight, as in ERA5-Land`, [
      'since-midnight',
      'ending',
    ])
}
