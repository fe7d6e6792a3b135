/** Names cells by their centres, so that anyone finds them in any file of the product. */
import { describeCells, type GridPlace } from '@nexus/evidence/packs/grid-origin'
import { inputError } from '@nexus/kit/errors'
import { type Area, type Cell, cellSize, centreDecimals, type Grid, signedLongitude } from './grid.ts'

type Position = Pick<Cell, 'row' | 'column'>

/** From north to south and from west to east, whatever the order of the file. */
function withCentres(grid: Grid, cells: readonly Position[]) {
  const decimals = centreDecimals(cellSize(grid) ?? 1)
  const rounded = (degrees: number) => Number(degrees.toFixed(decimals))
  return cells
    .map(({ row, column }) => {
      const { lat, lon } = grid.centreOf(row, column)
      return { row, column, lat: rounded(lat), lon: rounded(signedLongitude(lon)) }
    })
    .sort((a, b) => b.lat - a.lat || a.lon - b.lon)
}

/** Weighs cells by their size on the globe. */
export function weighCells(grid: Grid, positions: readonly Position[]): readonly Cell[] {
  const cells = withCentres(grid, positions).map(({ row, column, lat }) => ({
    row,
    column,
    weight: Math.cos((lat * Math.PI) / 180),
  }))
  const sum = cells.reduce((total, { weight }) => total + weight, 0)
  return cells.map(cell => ({ ...cell, weight: cell.weight / sum }))
}

/** The last column of a global grid is followed by its first. */
function eastOf({ columns, centreOf }: Grid, column: number): number {
  const step = columns > 1 && centreOf(0, 1).lon < centreOf(0, 0).lon ? -1 : 1
  return (column + step + columns) % columns
}

function cellsText(grid: Grid, cells: readonly Position[]): string {
  const runs: { row: number; column: number; lat: number; from: number; to: number }[] = []
  for (const { row, column, lat, lon } of withCentres(grid, cells)) {
    const run = runs.at(-1)
    if (run?.row === row && eastOf(grid, run.column) === column) Object.assign(run, { column, to: lon })
    else runs.push({ row, column, lat, from: lon, to: lon })
  }
  return runs.map(({ lat, from, to }) => `${lat},${from}${to === from ? '' : `..${to}`}`).join('/')
}

export const recordPlace = (grid: Grid, { name, place }: Area, cells: readonly Cell[]): GridPlace => ({
  name,
  ...(place && { latitude: place.lat, longitude: signedLongitude(place.lon) }),
  cells: cellsText(grid, cells),
})

/** The area of exactly the cells that a table or a feed names. */
export function recordedArea(recorded: GridPlace): Area {
  const { name, latitude, longitude, cells } = recorded
  return {
    name,
    cells,
    ...(latitude !== undefined && longitude !== undefined && { place: { lat: latitude, lon: longitude } }),
    cellsIn(grid) {
      const found = cells.split('/').flatMap(run => {
        const [lat = 0, from = 0, to = from] = run.split(/,|\.\./).map(Number)
        const [first, last] = [grid.cellAt({ lat, lon: from }), grid.cellAt({ lat, lon: to })]
        if (first === null || last === null) throw inputError('outside', `${name} is outside of this grid`)
        const columns = [first[1]]
        for (let column = first[1]; column !== last[1]; columns.push(column)) column = eastOf(grid, column)
        return columns.map(column => ({ row: first[0], column }))
      })
      if (cellsText(grid, found) === cells) return weighCells(grid, found)
      throw inputError('other-grid', `this grid has other cells: ${name} is ${describeCells(recorded)}`)
    },
  }
}

/** An area in the cells that it has in a table from before tables recorded them. They differ for places on an edge. */
export const asCutBefore = (area: Area): Area => ({
  ...area,
  cellsIn: grid => area.cellsIn({ ...grid, cellAt: grid.cellAsStored ?? grid.cellAt }),
})
