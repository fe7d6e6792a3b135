import { createDownloader, type Downloader } from '@nexus/evidence/packs/downloader'
import { type GridOrigin, UNNAMED_PRODUCT } from '@nexus/evidence/packs/grid-origin'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import type { Area, Cell } from './areas.ts'
import { recordPlace } from './cells.ts'
import { boundingBox, type Cut, cellFinder, readSeries, valuesFor } from './cut.ts'
import { HttpError, openGeoTiff } from './geotiff.ts'
import { sizeField } from './grid.ts'
import { GrowingTable, gapError, monthsBetween } from './growing-table.ts'
import { PartialMeans } from './partial-means.ts'
import type { PublishedGrid } from './products.ts'

export interface PublishedOptions {
  grid: PublishedGrid
  areas: readonly Area[]
  /** First and last month, such as `1981-01`. Null: all of the grid. */
  from: string | null
  to: string | null
  /** Another place with the same files; null for the publisher's. */
  mirror: string | null
  /** Default: one request a second. */
  downloader?: Pick<Downloader, 'get'>
  /** The maps of a month are out at the latest so many days after its end. */
  delayDays?: number
  nowMs?: number
}

export type OnFile = (file: string, n: number, all: number) => void

/** So many absent maps in a row are the end of what a server has. */
const MAX_ABSENT = 7
const USUAL_DELAY_DAYS = 55

/**
 * Writes or extends a table with the cells of some places, map by map. What it has already is not fetched again. A map may be absent only if
 * it is not due yet, and no later one is there.
 * @throws NexusError `source-unavailable`, `source-gap`, `mixed-grids`, `no-data`
 */
export async function writePublished(out: string, options: PublishedOptions, onFile: OnFile = () => {}): Promise<Cut> {
  const { grid, from, to, mirror, delayDays = USUAL_DELAY_DAYS, nowMs = Date.now() } = options
  const { downloader = createDownloader({ rules: { requestsPerSecond: 1 } }) } = options
  const folder = mirror === null ? grid.url : mirror.replace(/\/?$/, '/')
  const table = await GrowingTable.open(out, options.areas)
  const { areas } = table
  const asked = monthsBetween(`${grid.since}-01`, from, to, nowMs).flatMap(month =>
    grid.timesIn(month.slice(0, 4), month.slice(5)),
  )
  const proof = table.timeToCompare(grid.product)
  const times = [...(proof === null ? [] : [proof]), ...asked.filter(time => !table.has(time))]
  const isDue = (time: string) =>
    Date.UTC(Number(time.slice(0, 4)), Number(time.slice(5, 7))) + delayDays * DAY_MS < nowMs
  const cellsIn = cellFinder(areas)
  const partial = new PartialMeans()
  const gaps: string[] = []
  let absent: string[] = []
  try {
    for (const [n, time] of times.entries()) {
      const file = grid.fileOf(time)
      onFile(file, n, times.length)
      const map = await readMap(new URL(file, folder).href, downloader, areas, cellsIn, (name, share) =>
        partial.add(name, time, share),
      )
      if (map === null) {
        if (time === proof) throw gapError(folder, [file], out)
        absent.push(time)
        if (absent.length >= (isDue(time) ? MAX_ABSENT : 2)) break
        continue
      }
      gaps.push(...absent)
      absent = []
      const values = valuesFor(areas)
      for (const [place, { name }] of areas.entries()) values.set(name, time, map.values[place] ?? Number.NaN)
      const { column, timeColumns } = grid
      const product = grid.product ?? { product: UNNAMED_PRODUCT, variable: column, step: timeColumns.at(-1) ?? '' }
      const origin = { ...product, ...map.record }
      await table.add({ column, timeColumns, values, origin, sources: [{ file: folder, sha256: '' }] })
    }
  } finally {
    await table.save()
  }
  gaps.push(...absent.filter(time => isDue(time) || table.hasLaterThan(time)))
  if (gaps.length > 0) throw gapError(folder, gaps.map(grid.fileOf), out)
  const cut = table.finish(asked)
  return { ...cut, notes: [...(cut.notes ?? []), ...partial.notes] }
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

/** One value for each area, and its cells. Null if there is no such file. */
async function readMap(
  url: string,
  downloader: Pick<Downloader, 'get'>,
  areas: readonly Area[],
  cellsIn: ReturnType<typeof cellFinder>,
  onPartial: (name: string, share: number) => void,
): Promise<{ values: readonly number[]; record: Pick<GridOrigin, 'size' | 'places'> } | null> {
  try {
    const grid = await openGeoTiff(url, 'rain', downloader)
    try {
      const cells = cellsIn(grid)
      const values: number[] = []
      for (const group of near(cells)) {
        const series = await readSeries(
          grid,
          group.map(place => cells[place] ?? []),
          (n, _, share) => onPartial(areas[group[n] ?? 0]?.name ?? '', share),
        )
        for (const [n, place] of group.entries()) values[place] = series[n]?.[0] ?? Number.NaN
      }
      const places = areas.map((area, place) => recordPlace(grid, area, cells[place] ?? []))
      return { values, record: { ...sizeField(grid), places } }
    } finally {
      grid.close()
    }
  } catch (cause) {
    if (cause instanceof HttpError && cause.status === 404) return null
    if (cause instanceof NexusError) throw cause
    if (cause instanceof HttpError && cause.status === 200) throw inputError('source-refused', cause.message, { url })
    const isBlocked = cause instanceof HttpError && cause.status === 403
    const advice = isBlocked ? ' The publisher blocks addresses that ask too often, so wait some hours.' : ''
    const problem = cause instanceof HttpError ? cause.message : `${url} is damaged: ${(cause as Error).message}`
    throw tryAgainError(
      'source-unavailable',
      `cannot fetch: ${problem}.${advice} The same command continues from there`,
      { url },
      cause,
    )
  }
}
