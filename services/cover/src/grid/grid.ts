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
