/** The table of a download. It is saved as it grows, so that the next run continues after any end of this one. */

import { findPlace, type GridProduct, originConflict } from '@nexus/evidence/packs/grid-origin'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError, type NexusError } from '@nexus/kit/errors'
import { tooEarly } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import type { Area } from './areas.ts'
import { asCutBefore } from './cells.ts'
import { type Cut, valuesFor } from './cut.ts'
import { signedLongitude } from './grid.ts'
import { cutTableText, extendCut, readCut, requireSameCells } from './table.ts'

const SAVE_EVERY_MS = 15_000
/** A large table is saved less often: writing takes at most one part in so many of the time. */
const SAVE_SHARE = 20
/** A place without a value in so many times is not in the product. */
const MAX_EMPTY_TIMES = 3

export class GrowingTable {
  /** With the cells that they have in this table. */
  readonly areas: readonly Area[]
  readonly #file: string
  #cut: Cut | null
  #isChanged = false
  #saveAtMs = 0
  /** Places that have had no value yet, and in how many times. */
  #empty: readonly string[]
  #timesAdded = 0

  private constructor(file: string, cut: Cut | null, areas: readonly Area[]) {
    this.#file = file
    this.#cut = cut
    this.areas = cut !== null && cut.origin === undefined ? areas.map(asCutBefore) : areas
    this.#empty = valuesFor(areas).places.filter(name => !cut?.values.places.includes(name))
  }

  /** @throws NexusError `exists`, `same-name` */
  static async open(file: string, areas: readonly Area[]): Promise<GrowingTable> {
    return new GrowingTable(file, await readCut(file), areas)
  }

  has(time: string): boolean {
    return this.areas.every(({ name }) => this.#cut?.values.has(name, time))
  }

  hasLaterThan(time: string): boolean {
    return (this.#cut?.values.times.at(-1) ?? '') > time
  }

  /**
   * A time to fetch again, so that `add` sees whether the table is of these places. Null if its record already says so.
   * @throws NexusError `mixed-grids` if it is of another product
   */
  timeToCompare(product: GridProduct | undefined): string | null {
    if (this.#cut === null) return null
    const { origin, values, placesHash } = this.#cut
    const conflict = origin && product ? originConflict(origin, { ...product, places: [] }) : null
    if (conflict !== null) throw inputError('mixed-grids', `${this.#file} ${conflict}: write to another table`)
    const isRecorded = ({ name, place, cells }: Area) => {
      const known = origin && findPlace(origin, name)
      if (known === undefined || known.name !== name) return false
      if (cells !== undefined) return cells === known.cells
      return place !== undefined && known.latitude === place.lat && known.longitude === signedLongitude(place.lon)
    }
    const { times } = values
    const doubtful = this.areas.find(area => values.places.includes(area.name) && !isRecorded(area))
    if (doubtful === undefined) return placesHash === undefined ? null : (times.at(-1) ?? null)
    // on a dry day, all places have the same value
    const rows = [...values.rowsOf(doubtful.name, times)]
    return (rows.findLast(([, value]) => Number(value) > 0) ?? rows.at(-1))?.[0] ?? null
  }

  /** Checks the product and the cells of what is still to be fetched. @throws NexusError `mixed-grids` */
  requireFit(cut: Cut): void {
    if (this.#cut === null) return
    if (this.#cut.origin === undefined)
      throw inputError('mixed-grids', `${this.#file} does not record its product and cells: write to another table`)
    requireSameCells(this.#file, this.#cut, cut)
  }

  /** @throws NexusError `mixed-grids`, `no-data` */
  async add(cut: Cut): Promise<void> {
    this.#cut = extendCut(this.#file, this.#cut, cut)
    this.#isChanged = true
    const { times } = cut.values
    this.#timesAdded += times.length
    this.#empty = this.#empty.filter(name => [...cut.values.rowsOf(name, times)].every(([, value]) => value === ''))
    if (this.#timesAdded >= MAX_EMPTY_TIMES) this.#requireValues()
    if (Date.now() >= this.#saveAtMs) await this.save()
  }

  /** A place that may be in the sea is not saved, or its name could not be given to the place beside it. */
  async save(): Promise<void> {
    if (this.#cut === null || !this.#isChanged || this.#empty.length > 0) return
    const startMs = Date.now()
    await writeFileDurably(this.#file, cutTableText(this.#cut))
    this.#isChanged = false
    this.#saveAtMs = Date.now() + Math.max(SAVE_EVERY_MS, SAVE_SHARE * (Date.now() - startMs))
  }

  /** @throws NexusError `no-data` */
  finish(asked: readonly string[]): Cut {
    if (this.#timesAdded > 0) this.#requireValues()
    if (this.#cut !== null && this.#empty.length === 0) return this.#cut
    throw inputError('no-data', `nothing is published yet from ${asked[0]?.slice(0, 7)} on: begin earlier`, {
      isEarly: true,
    })
  }

  #requireValues(): void {
    const [name] = this.#empty
    if (name !== undefined)
      throw inputError('no-data', `there is no data for ${name}, such as over the sea. Name a place beside it`)
  }
}

const MAX_GAPS_SHOWN = 3

export function gapError(source: string, gaps: readonly string[], out: string): NexusError {
  const more = gaps.length > MAX_GAPS_SHOWN ? ', and more' : ''
  return tooEarly(
    'source-gap',
    `${source} lacks ${gaps.slice(0, MAX_GAPS_SHOWN).join(', ')}${more}, which should be there. What was fetched is in ${out}. Run the command again later`,
    { gaps },
    [orByInput('choose other months with', ['from', 'to'])],
  )
}

/** Months such as `1981-01`, within those that a source can have. @throws NexusError `usage` */
export function monthsBetween(since: string, from: string | null, to: string | null, nowMs: number): readonly string[] {
  const indexOf = (text: string) => {
    const [, year = '', month = ''] = /^(\d{4})-(0[1-9]|1[0-2])(?:-\d{2})?$/.exec(text) ?? []
    if (year === '') throw inputError('usage', `invalid month "${text}": expected one such as 1981-01`)
    return 12 * Number(year) + Number(month) - 1
  }
  const now = new Date(nowMs).toISOString().slice(0, 7)
  const [first, last] = [indexOf(from ?? since), Math.min(indexOf(to ?? now), indexOf(now))]
  if (first < indexOf(since)) throw inputError('usage', `the source begins with ${since}, not with ${from}`)
  if (last < first) throw inputError('usage', `${from ?? since} is after ${last === indexOf(now) ? 'this month' : to}`)
  return Array.from({ length: last - first + 1 }, (_, n) => {
    const month = first + n
    return `${Math.floor(month / 12)}-${`${(month % 12) + 1}`.padStart(2, '0')}`
  })
}
