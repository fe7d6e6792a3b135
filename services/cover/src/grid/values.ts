/** Of the numbers that are kept for a place: it has no row for this time, or a row without a value. */
const [NO_ROW, MISSING] = [Number.POSITIVE_INFINITY, Number.NaN]
const DECIMALS = 4

/**
 * The values of many places by time, as compact as numbers are: 1,000 places over 40 years are 15 million. Times are what a table writes, such
 * as `2024-02-28`, or `2024-02-6` for the sixth pentad of a month.
 */
export class PlaceValues {
  readonly #times = new Map<string, number>()
  readonly #places = new Map<string, Float64Array>()

  get places(): readonly string[] {
    return [...this.#places.keys()]
  }

  /** In order. */
  get times(): readonly string[] {
    return [...this.#times.keys()].sort()
  }

  addPlace(name: string): void {
    if (!this.#places.has(name)) this.#places.set(name, new Float64Array())
  }

  has(name: string, time: string): boolean {
    return (this.#places.get(name)?.[this.#times.get(time) ?? -1] ?? NO_ROW) !== NO_ROW
  }

  /** @param value NaN for a missing one */
  set(name: string, time: string, value: number): void {
    let at = this.#times.get(time)
    if (at === undefined) {
      at = this.#times.size
      this.#times.set(time, at)
    }
    let values = this.#places.get(name) ?? new Float64Array()
    if (at >= values.length) {
      const more = new Float64Array(Math.max(1024, 2 * at)).fill(NO_ROW)
      more.set(values)
      values = more
      this.#places.set(name, values)
    }
    values[at] = value
  }

  /** The rows of a place in order of time, with their values as text; empty for a missing one. */
  *rowsOf(name: string, times = this.times): Generator<readonly [time: string, value: string]> {
    const values = this.#places.get(name)
    for (const time of times) {
      const value = values?.[this.#times.get(time) ?? -1] ?? NO_ROW
      if (value !== NO_ROW) yield [time, decimalText(value)]
    }
  }
}

/** Grids store floating-point numbers: digits beyond the fourth decimal mean nothing, and all operators write the same. */
function decimalText(value: number): string {
  if (Number.isNaN(value)) return ''
  const text = value.toFixed(DECIMALS).replace(/\.?0+$/, '')
  return text === '-0' ? '0' : text
}

export const parseValue = (text: string): number => (text === '' ? MISSING : Number(text))
