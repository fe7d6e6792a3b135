import { inputError } from '@nexus/kit/errors'
import { weighCells } from './cells.ts'
import type { Cell, Grid } from './grid.ts'

type Ring = readonly (readonly [lon: number, lat: number])[]
/** Its outline, then its holes. */
export type Polygon = readonly Ring[]

/** The cells whose centre is inside. An area smaller than a cell has the one of its middle. @throws NexusError `outside` */
export function cellsInside(name: string, polygons: readonly Polygon[], grid: Grid): readonly Cell[] {
  let [west, east, south, north] = [Infinity, -Infinity, Infinity, -Infinity]
  for (const [lon, lat] of polygons.flatMap(rings => rings[0] ?? [])) {
    ;[west, east] = [Math.min(west, lon), Math.max(east, lon)]
    ;[south, north] = [Math.min(south, lat), Math.max(north, lat)]
  }
  const cellAt = (lat: number, lon: number) => {
    const cell = grid.cellAt({ lat, lon })
    if (cell === null) throw inputError('outside', `${name} reaches beyond this grid`)
    return cell
  }
  const rows = [south, north].flatMap(lat => [west, east].map(lon => cellAt(lat, lon)[0]))
  const found: { row: number; column: number }[] = []
  for (let row = Math.min(...rows); row <= Math.max(...rows); row++) {
    const crossings = crossingsAt(polygons.flat(), grid.centreOf(row, 0).lat)
    // all columns, since an area can lie at both ends of a global grid
    for (let column = 0; column < grid.columns; column++) {
      const { lon } = grid.centreOf(row, column)
      const turned = lon > east ? lon - 360 : lon < west ? lon + 360 : lon
      if (turned < west || turned > east) continue
      // even-odd rule: holes are rings inside of others
      if (crossings.filter(at => turned < at).length % 2 === 1) found.push({ row, column })
    }
  }
  if (found.length > 0) return weighCells(grid, found)
  const [row, column] = cellAt((south + north) / 2, (west + east) / 2)
  return [{ row, column, weight: 1 }]
}

/** The longitudes at which the rings cross a latitude. */
function crossingsAt(rings: readonly Ring[], lat: number): readonly number[] {
  const found: number[] = []
  for (const ring of rings)
    ring.forEach(([x, y], n) => {
      const [px, py] = ring.at(n - 1) ?? [x, y]
      if (y > lat !== py > lat) found.push(x + ((lat - y) / (py - y)) * (px - x))
    })
  return found
}
