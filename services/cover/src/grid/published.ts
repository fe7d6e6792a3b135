import { setTimeout as sleep } from 'node:timers/promises'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import type { Area, Cell } from './areas.ts'
import { boundingBox, type Cut, cellFinder, readSeries } from './cut.ts'
import { HttpError, openGeoTiff } from './geotiff.ts'
import type { PublishedGrid } from './products.ts'
import { cutTableText, extendCut, readCut } from './table.ts'
import { PlaceValues } from './values.ts'

export interface PublishedOptions {
  grid: PublishedGrid
  areas: readonly Area[]
  /** First and last month, such as `1981-01`. Null: all of the grid. */
  from: string | null
  to: string | null
  /** Another place with the same files; null for the publisher's. */
  mirror: string | null
}

type OnFile = (file: string, n: number, all: number) => void

/** Writes or extends a table with the cells of some places. What it has already is not fetched again. @throws NexusError `source-unavailable` */
export async function writePublished(out: string, options: PublishedOptions, onFile: OnFile = () => {}): Promise<Cut> {
  const before = await readCut(out)
  const hasAll = options.areas.every(({ name }) => before?.values.places.includes(name))
  const { cut, error } = await cutPublished({ ...options, known: new Set(hasAll ? before?.values.times : []) }, onFile)
  const table = extendCut(out, before, cut)
  if (cut.values.times.length > 0) await writeFileDurably(out, cutTableText(table))
  if (error !== null) throw error
  if (table.values.times.length === 0)
    throw inputError('no-data', `nothing is published for the months from ${options.from} to ${options.to}`)
  return table
}

/** A publisher's server is asked for so many files at once. */
const AT_ONCE = 8
const TRIES = 4
const FIRST_WAIT_MS = 250

/**
 * Fetches the cells of some places, time by time, until the newest that is published. What was fetched before an error is given with it, so that
 * the next run goes on from there.
 */
async function cutPublished(
  { grid, areas, from, to, mirror, known }: PublishedOptions & { known: ReadonlySet<string> },
  onFile: OnFile,
): Promise<{ cut: Cut; error: unknown }> {
  const values = new PlaceValues()
  for (const { name } of areas) values.addPlace(name)
  if (values.places.length < areas.length)
    throw inputError('same-name', 'two places have the same name: give them different ones')
  const folder = mirror === null ? grid.url : mirror.replace(/\/?$/, '/')
  const times = monthsFrom(from ?? `${grid.since}-01`, to ?? new Date().toISOString().slice(0, 7))
    .flatMap(([year, month]) => grid.timesIn(year, month))
    .filter(time => !known.has(time))
  const cellsIn = cellFinder(areas)
  const found: (readonly number[] | undefined)[] = []
  // null until the first time that is not published, after which no other is
  let [next, end, error]: [number, number, unknown] = [0, times.length, null]
  const work = async () => {
    for (let n = next++; n < end; n = next++) {
      const file = grid.fileOf(times[n] ?? '')
      onFile(file, n, times.length)
      try {
        const values = await valuesIn(new URL(file, folder).href, cellsIn)
        if (values === null) end = Math.min(end, n)
        else found[n] = values
      } catch (cause) {
        if (n < end) [end, error] = [n, cause]
      }
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work))
  for (const [n, time] of times.slice(0, end).entries())
    for (const [place, { name }] of areas.entries()) values.set(name, time, found[n]?.[place] ?? Number.NaN)
  for (const { name } of areas)
    if (end > 0 && error === null && times.length > 0 && [...values.rowsOf(name)].every(([, value]) => value === ''))
      throw inputError('no-data', `there is no data for ${name}, such as over the sea. Name a place beside it`)
  const cut = { column: grid.column, timeColumns: grid.timeColumns, values, sources: [{ file: folder, sha256: '' }] }
  return { cut, error }
}

function monthsFrom(from: string, to: string): readonly (readonly [year: string, month: string])[] {
  const indexOf = (text: string) => {
    const [, year = '', month = ''] = /^(\d{4})-(0[1-9]|1[0-2])(?:-\d{2})?$/.exec(text) ?? []
    if (year === '') throw inputError('usage', `invalid month "${text}": expected one such as 1981-01`)
    return 12 * Number(year) + Number(month) - 1
  }
  const [first, last] = [indexOf(from), indexOf(to)]
  if (last < first) throw inputError('usage', `${from} is after ${to}`)
  return Array.from({ length: last - first + 1 }, (_, n) => {
    const month = first + n
    return [`${Math.floor(month / 12)}`, `${(month % 12) + 1}`.padStart(2, '0')] as const
  })
}

/** Of a map, a block of so many cells is fetched at once. */
const MAX_CELLS = 100_000

/** Areas in groups that are near to each other: between two continents, nothing is fetched. */
function near(areas: readonly (readonly Cell[])[], places = areas.map((_, place) => place)): readonly number[][] {
  const { rows, columns } = boundingBox(places.flatMap(place => areas[place] ?? []))
  const [height, width] = [rows[1] - rows[0], columns[1] - columns[0]]
  if (places.length < 2 || height * width <= MAX_CELLS) return [places]
  const at = (place: number) => areas[place]?.[0]?.[height > width ? 'row' : 'column'] ?? 0
  const inOrder = [...places].sort((a, b) => at(a) - at(b))
  const half = Math.ceil(inOrder.length / 2)
  return [inOrder.slice(0, half), inOrder.slice(half)].flatMap(part => near(areas, part))
}

/** One value for each area; null if there is no such file. */
async function valuesIn(url: string, cellsIn: ReturnType<typeof cellFinder>): Promise<readonly number[] | null> {
  for (let attempt = 1; ; attempt++) {
    try {
      const grid = await openGeoTiff(url)
      try {
        const cells = cellsIn(grid)
        const values: number[] = []
        for (const group of near(cells)) {
          const series = await readSeries(
            grid,
            group.map(place => cells[place] ?? []),
          )
          for (const [n, place] of group.entries()) values[place] = series[n]?.[0] ?? Number.NaN
        }
        return values
      } finally {
        grid.close()
      }
    } catch (cause) {
      if (cause instanceof HttpError && cause.status === 404) return null
      if (cause instanceof NexusError) throw cause
      const isFinal = attempt === TRIES || (cause instanceof HttpError && cause.status < 500 && cause.status !== 429)
      if (isFinal)
        throw tryAgainError('source-unavailable', `cannot fetch: ${(cause as Error).message}`, { url }, cause)
      await sleep(FIRST_WAIT_MS * 2 ** attempt)
    }
  }
}
