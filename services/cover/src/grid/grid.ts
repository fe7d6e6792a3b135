/** A place on a map, in degrees. */
export interface Place {
  lat: number
  lon: number
}

/** Cells `[from, to)` in each direction, by row and column of the file. */
export interface Block {
  rows: readonly [number, number]
  columns: readonly [number, number]
}

/** One variable of a file with a value for each cell and time. */
export interface Grid {
  /** As the file has it, such as `precip`. */
  variable: string
  unit: string
  /** Unix milliseconds as the file states them; null where it states none. */
  times: readonly number[] | null
  steps: number
  rows: number
  columns: number
  /** Row and column of the cell that holds a place; null if it is outside of the grid. */
  cellAt(place: Place): readonly [row: number, column: number] | null
  /** The centre of a cell. */
  centreOf(row: number, column: number): Place
  /** Values of some steps in a block, one row of cells after the other, one step after the other. Missing values are NaN. */
  read(steps: readonly [number, number], block: Block): Promise<Float64Array>
  close(): void
  /** As `cellAt`, by the unrounded centres. Tables without a record of their cells were cut so. */
  cellAsStored?(place: Place): readonly [row: number, column: number] | null
  metadata?: GridMetadata
  /** The steps in which `read` has given a value that the publisher will replace. */
  preliminarySteps?: ReadonlySet<number>
}

/** A point, or an area with some cells: what becomes one row for each day. */
export interface Area {
  name: string
  /** Only for a point. */
  place?: Place
  /** Only for an area that a table or a feed names by its cells. */
  cells?: string
  /** Cells with their weights, which add up to 1. @throws NexusError `outside` */
  cellsIn(grid: Grid): readonly Cell[]
}

export interface Cell {
  row: number
  column: number
  weight: number
}

export type Attributes = Readonly<Record<string, string | number | undefined>>

/** What a file says about itself. */
export interface GridMetadata {
  file: Attributes
  variable: Attributes
  time: Attributes
  /** The start and end of each step in Unix milliseconds; null if the file has none. */
  bounds: readonly (readonly [number, number])[] | null
  /** Its years have no 29 February. */
  isNoLeap: boolean
}

const sizeOf = ([first = 0, second = first + 1]: readonly number[]): number => Math.abs(second - first) || 1

/** The same meridian on the turn of the globe that a grid uses. */
export function wrapLongitude(lon: number, centres: readonly number[]): number {
  const half = sizeOf(centres) / 2
  const [first = 0, last = first] = [centres[0], centres.at(-1)]
  const [west, east] = [Math.min(first, last) - half, Math.max(first, last) + half]
  return [0, 360, -360].map(turn => lon + turn).find(turned => turned >= west && turned <= east) ?? lon
}

/**
 * The nearest of evenly spaced centres, null if a place is beyond half a cell of the last. Round coordinates are often on the edge of two cells:
 * a cell has its northern and its western edge, as the pixels of a GeoTIFF do.
 * @param edge where the edge is that belongs to a cell: above its centre for latitudes, below it for longitudes
 */
export function nearestIndex(centres: readonly number[], at: number, edge: 'above' | 'below'): number | null {
  const size = sizeOf(centres)
  let [best, distance] = [-1, Infinity]
  centres.forEach((centre, n) => {
    const own = Math.abs(centre - at)
    const isTie = own === distance
    const known = centres[best] ?? 0
    if (isTie ? (edge === 'below' ? centre > known : centre < known) : own < distance) [best, distance] = [n, own]
  })
  return distance <= size * 0.5001 ? best : null
}

/** Less than any difference between rounded centres, and more than the error of arithmetic. */
const NUDGE = 1e-9
const CHIRPS_DEGREES = 0.05

/**
 * Finds cells on axes in degrees. Formats store the same centre with other errors: CHIRPS has 13.475 as 13.4750004 in NetCDF, and as 13.4749993
 * in GeoTIFF. So centres are rounded first, or a place on an edge would get another cell in each.
 *
 * Such a place gets the cell to its south and east, as GDAL gives it. With cells of 0.05° it gets the one to its north and west, which GDAL
 * gives on the GeoTIFFs of CHIRPS, and which covers on them have always had.
 */
export function degreeAxes(
  storedLats: readonly number[],
  storedLons: readonly number[],
): Required<Pick<Grid, 'cellAt' | 'cellAsStored' | 'centreOf'>> {
  const rounded = (centres: readonly number[]) => {
    const decimals = centreDecimals(sizeOf(centres))
    return centres.map(centre => Number(centre.toFixed(decimals)))
  }
  const [lats, lons] = [rounded(storedLats), rounded(storedLons)]
  const find = (ys: readonly number[], xs: readonly number[], { lat, lon }: Place) => {
    const row = nearestIndex(ys, lat, 'above')
    const column = nearestIndex(xs, wrapLongitude(lon, xs), 'below')
    return row === null || column === null ? null : ([row, column] as const)
  }
  const isChirps = Math.abs(sizeOf(lats.length > 1 ? lats : lons) - CHIRPS_DEGREES) < 2e-4
  const nudge = isChirps ? -NUDGE : NUDGE
  return {
    cellAt: ({ lat, lon }) => find(lats, lons, { lat: lat - nudge, lon: lon + nudge }),
    cellAsStored: place => find(storedLats, storedLons, place),
    centreOf: (row, column) => ({ lat: lats[row] ?? 0, lon: lons[column] ?? 0 }),
  }
}

/** 32-bit numbers hold four decimals of a longitude. Cells under 500 m need more. */
export const centreDecimals = (size: number): number => Math.min(9, Math.max(4, Math.ceil(-Math.log10(size * 2.1)) + 2))

/** The height of a cell in degrees; null for a grid of one cell. */
export function cellSize({ rows, columns, centreOf }: Grid): number | null {
  const first = centreOf(0, 0)
  if (rows > 1) return Math.abs(centreOf(rows - 1, 0).lat - first.lat) / (rows - 1)
  return columns > 1 ? Math.abs(centreOf(0, columns - 1).lon - first.lon) / (columns - 1) : null
}

/** The size of a cell as tables record it. */
export function sizeField(grid: Grid): { size?: string } {
  const size = cellSize(grid)
  return size === null ? {} : { size: `${Number(size.toPrecision(3))}` }
}

/** From -180 to 180. Grids also count from 0 to 360. */
export const signedLongitude = (lon: number): number =>
  Math.abs(lon) > 180 ? Number((lon - Math.sign(lon) * 360).toFixed(9)) : lon
