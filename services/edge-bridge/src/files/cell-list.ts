import type { Cell } from '@nexus/evidence/stations/instrument-values'
import { PIECE_ROWS } from '@nexus/evidence/stations/long-table'

export type Value = Omit<Cell, 'line'>

const BLOCK = 4_096
const MAX_SHARED_TEXTS = 10_000

/** The values of a column in order of time, in 16 bytes each. As objects they would need five times as much. */
export class CellList implements Iterable<Value> {
  length = 0
  /** Blocks, because one long array is copied whenever it grows. */
  readonly #blocks: { times: number[]; values: (string | { reason: string | undefined })[] }[] = []
  readonly #texts = new Map<string, string>()

  push({ at, value, reason }: Value): void {
    if (this.length++ % BLOCK === 0) this.#blocks.push({ times: [], values: [] })
    const block = this.#blocks.at(-1)
    block?.times.push(at)
    block?.values.push(value === null ? { reason: reason && this.#share(reason) } : this.#share(value))
  }

  /** Sensors repeat their values. */
  #share(text: string): string {
    const known = this.#texts.get(text)
    if (known === undefined && this.#texts.size < MAX_SHARED_TEXTS) this.#texts.set(text, text)
    return known ?? text
  }

  /** @param index below 0: from the end */
  at(index: number): Value | undefined {
    const place = index < 0 ? this.length + index : index
    const block = this.#blocks[Math.floor(place / BLOCK)]
    const [at, value] = [block?.times[place % BLOCK], block?.values[place % BLOCK]]
    if (at === undefined || value === undefined) return undefined
    return typeof value === 'string' ? { at, value } : { at, value: null, reason: value.reason }
  }

  /** How many are of this time or earlier. */
  countUntil(time: number): number {
    let [low, high] = [0, this.length]
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      if ((this.at(middle)?.at ?? time) <= time) low = middle + 1
      else high = middle
    }
    return low
  }

  *range(start: number, end = this.length): Generator<Value> {
    for (let index = Math.max(0, start); index < end; index++) {
      const value = this.at(index)
      if (value) yield value
    }
  }

  [Symbol.iterator](): Generator<Value> {
    return this.range(0)
  }

  /** Each piece begins with the last value of the one before. */
  *pieces(): Generator<Value[]> {
    for (let start = 0; start < this.length; start += PIECE_ROWS)
      yield [...this.range(start - 1, Math.min(this.length, start + PIECE_ROWS))]
  }
}
