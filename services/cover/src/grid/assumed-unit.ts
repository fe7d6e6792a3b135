/** Maps of rain in floating point often state no unit. They are read as mm only if their names and their values leave no doubt. */

import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import type { Grid } from './grid.ts'
import type { Period } from './steps.ts'

/** At the start of a word: Ukraine and terrain are no rain. */
const RAIN_WORD = /(?<![a-z])(?:rain|precip|prcp|rfe|tamsat|arc2|chirp|pluie|lluvia|chuva)/i
/** Other units, and what is derived from rain. */
const OTHER_WORD =
  /(?<![a-z])(?:m|cm|in|inch(?:es)?|met(?:re|er)s?|tenths?|x10+|scaled|flux|mean|avg|pct|percent\w*|spi|index|prob\w*|z-?score|normal|diff|count)(?![a-z])|anom|mm[-_ ]?(?:per|h|d|s)/i

/** Whether a name speaks of rain, and of nothing else. */
export const namesPlainRain = (name: string): boolean => RAIN_WORD.test(name) && !OTHER_WORD.test(name)

/** The highest value is in this range. Less can be inches, metres or a rate; more can be tenths. */
const HIGHEST: Readonly<Record<Period, readonly [min: number, max: number]>> = {
  day: [10, 500],
  pentad: [20, 1_000],
  dekad: [20, 1_500],
  month: [50, 2_500],
}
/** So many whole numbers are no chance: they were integers, with some scale. */
const MAX_WHOLE = 10
const MAX_MAP_VALUES = 4_000_000

/** Collects the values of all maps that are read as mm. */
export class AssumedUnit {
  #max = 0
  #whole = 0
  #hasFraction = false
  #first: { file: string; period: Period } | null = null

  /** A place can be dry, so the whole of a small map counts too. */
  async add(grid: Grid, file: string, period: Period, series: readonly Float64Array[]): Promise<void> {
    this.#first ??= { file, period }
    for (const values of series) this.#see(values)
    const { steps, rows, columns } = grid
    const isOpen = this.#max < HIGHEST[period][0] || !this.#hasFraction
    if (isOpen && steps * rows * columns <= MAX_MAP_VALUES)
      this.#see(await grid.read([0, steps], { rows: [0, rows], columns: [0, columns] }))
  }

  /** @throws NexusError `unknown-unit` */
  requireMm(): void {
    if (this.#first === null) return
    const { file, period } = this.#first
    const [min, max] = HIGHEST[period]
    const highest = `the highest value is ${Number(this.#max.toPrecision(3))}`
    const doubt =
      this.#max < min
        ? `${highest}, which can be inches, metres or a rate`
        : this.#max > max
          ? `${highest}, which can be tenths`
          : !this.#hasFraction && this.#whole >= MAX_WHOLE
            ? 'the values are whole numbers, which can be tenths'
            : null
    if (doubt !== null)
      throw refusal('unknown-unit', `${file} states no unit for rain, and ${doubt}`, {}, [
        byInput('add', 'unit', ', such as mm, "0.1 mm", in, m or mm/h'),
      ])
  }

  #see(values: Float64Array): void {
    for (const value of values) {
      if (!(value > 0)) continue
      this.#max = Math.max(this.#max, value)
      if (Number.isInteger(value)) this.#whole++
      else this.#hasFraction = true
    }
  }
}
