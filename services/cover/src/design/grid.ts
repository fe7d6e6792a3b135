/** The product and the cells behind a cover whose history was cut from a grid. */

import {
  describeCells,
  describeProduct,
  editionWithGrids,
  findPlace,
  type GridOrigin,
  gridOfTable,
  originConflict,
} from '@nexus/evidence/packs/grid-origin'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Report } from '../backtest/report.ts'
import type { Design } from './design.ts'
import { requireSource } from './sale.ts'

/** A study whose design has the grid of its history. @throws NexusError `other-grid` if the design names another */
export function withGrid<T extends { design: Design; file: string; bytes: Uint8Array }>(study: T): T {
  const { design, file, bytes } = study
  if (bytes.length === 0) return study // each place has its own file
  const found = gridOfTable(bytes, file)
  const { grid: named } = design.written
  if (named === undefined) return found === null ? study : { ...study, design: { ...design, grid: found } }
  // a table of very many places does not list them
  const isListed = found !== null && found.places.length > 0
  const absent = isListed && design.station !== null && named.places.find(({ name }) => !findPlace(found, name))
  const problem =
    found === null
      ? 'does not say which grid it is cut from'
      : absent
        ? `has no place "${absent.name}"`
        : originConflict(found, named)
  if (problem !== null)
    throw refusal('other-grid', `${file} ${problem}: remove "grid" from the design`, { file }, [
      { name: 'cutGrid', value: `${design.file}`, isAlternative: true },
    ])
  return { ...study, design: { ...design, grid: isListed ? found : named } }
}

/** A grid with only the place of this name, or with its only place. It has none if that is not known. */
export function narrowGrid(grid: GridOrigin, name: unknown): GridOrigin {
  const [only, second] = grid.places
  const place = typeof name === 'string' && name !== '' ? findPlace(grid, name) : second === undefined && only
  return { ...grid, places: place ? [place] : [] }
}

/** What a back-test says of the data that it has read. */
type Measured = Pick<Report, 'design' | 'source' | 'station' | 'fallback'> & { code: Pick<Report['code'], 'options'> }

/** The grid of a back-test, with its one place. Null if operators measure with something else. */
export function gridOfReport({ design, station, code: { options } }: Measured): GridOrigin | null {
  if (design.grid === undefined || design.gauges !== null || design.written.feed !== undefined) return null
  const inCondition = /(?:^|;) *place *= *([^;]+)/i.exec(`${options['where']}`)?.[1]
  return narrowGrid(design.grid, station ?? (options['station'] || inCondition))
}

/** The `datasetVersion` of a cover's feed: the edition, and the cells of its history and of its fallback. @throws NexusError `no-cells`, `source-ends` */
export function editionOfReport(report: Measured, { edition, year }: { edition: string; year: number }): string {
  const { design, source, fallback } = report
  const own = gridOfReport(report)
  const other = design.fallback && fallback?.grid ? fallback.grid : null
  for (const [grid, file] of [
    [own, source],
    [other, design.fallback?.history],
  ] as const) {
    if (grid === null) continue
    requireSource({ source: `${grid.product} ${grid.version ?? ''}`, station: null, fallback: null }, year)
    if (grid.places.length !== 1)
      throw inputError(
        'no-cells',
        `${file} does not list the cells of this place, so nobody could derive the cover again: cut the places that you sell into a table of their own`,
      )
  }
  return editionWithGrids(edition, own, other)
}

/** For the wording: `CHIRPS 3.0, rain by pentad, cells of 0.05°. Niamey (13.5, 2.1) has the cell with its centre at 13.525, 2.075`. */
export function describeGrid(grid: GridOrigin): string {
  const places = grid.places.map(place => {
    const at = place.latitude === undefined ? '' : ` (${place.latitude}, ${place.longitude})`
    return `${place.name}${at} has ${describeCells(place)}`
  })
  return [describeProduct(grid), ...places].join('. ')
}

/** Tables that are read as one history must be of the same cells. @throws NexusError `mixed-grids` */
export function requireOneGrid(tables: readonly { file: string; bytes: Uint8Array }[]): void {
  const origins = tables.map(({ file, bytes }) => ({ file, origin: gridOfTable(bytes, file) }))
  for (const [n, { file, origin }] of origins.entries())
    for (const earlier of origins.slice(0, n)) {
      const conflict = origin && earlier.origin && originConflict(origin, earlier.origin)
      if (conflict)
        throw inputError('mixed-grids', `${file} is not of one history with ${earlier.file}: it ${conflict}`)
    }
}
