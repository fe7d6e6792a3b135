import { SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'

/** How far back from its last record the records of a station are kept and judged. */
export const WINDOW_DAYS = 14

/** Records in the order of time, each time once. What is missing is NaN. */
export interface Records {
  at: Float64Array
  rain: Float32Array
  battery: Float32Array
}

/**
 * Collects the records of one table of a logger, in any order and as often as they come. Memory depends on the window, not on the files:
 * records that are too old to count are dropped.
 */
export class Series {
  #records = allocate(1_024)
  #count = 0
  #newest = Number.NEGATIVE_INFINITY

  add(at: number, rain: number, battery: number): void {
    if (at > this.#newest) this.#newest = at
    else if (at <= this.#oldest) return
    if (this.#count === this.#records.at.length) this.#makeRoom()
    this.#set(this.#count++, at, rain, battery)
  }

  records(): Records {
    this.#tidy()
    const { at, rain, battery } = this.#records
    const count = this.#count
    return { at: at.subarray(0, count), rain: rain.subarray(0, count), battery: battery.subarray(0, count) }
  }

  get #oldest(): number {
    return this.#newest - WINDOW_DAYS * SECONDS_PER_DAY
  }

  #set(i: number, at: number, rain: number, battery: number): void {
    this.#records.at[i] = at
    this.#records.rain[i] = rain
    this.#records.battery[i] = battery
  }

  #makeRoom(): void {
    this.#tidy()
    if (this.#count * 2 < this.#records.at.length) return
    const old = this.#records
    this.#records = allocate(old.at.length * 2)
    for (const name of ['at', 'rain', 'battery'] as const) this.#records[name].set(old[name].subarray(0, this.#count))
  }

  /** Sorts, and leaves out what is too old or there already. */
  #tidy(): void {
    const { at, rain, battery } = this.#records
    let isSorted = true
    for (let i = 1; i < this.#count && isSorted; i++) isSorted = (at[i - 1] ?? 0) < (at[i] ?? 0)
    const copy = isSorted ? null : { at: at.slice(), rain: rain.slice(), battery: battery.slice() }
    const order = copy && Uint32Array.from({ length: this.#count }, (_, i) => i)
    order?.sort((a, b) => (at[a] ?? 0) - (at[b] ?? 0))
    const from = copy ?? this.#records
    let kept = 0
    for (let n = 0; n < this.#count; n++) {
      const i = order?.[n] ?? n
      const time = from.at[i] ?? 0
      if (time <= this.#oldest) continue
      const isSame = kept > 0 && at[kept - 1] === time
      if (!isSame) kept += 1
      const before = isSame ? kept - 1 : -1
      this.#set(
        kept - 1,
        time,
        larger(rain[before] ?? Number.NaN, from.rain[i] ?? Number.NaN),
        larger(battery[before] ?? Number.NaN, from.battery[i] ?? Number.NaN),
      )
    }
    this.#count = kept
  }
}

const allocate = (length: number): Records => ({
  at: new Float64Array(length),
  rain: new Float32Array(length),
  battery: new Float32Array(length),
})

/** Of two copies of a record, so that their order does not matter: a value rather than none. */
const larger = (a: number, b: number): number => (Number.isNaN(a) ? b : Number.isNaN(b) || a > b ? a : b)
