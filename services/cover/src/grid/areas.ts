import { basename } from 'node:path'
import { readInputFile } from '@nexus/evidence/packs/input-file'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import { type ColumnPatterns, readColumns } from '../../../../oracles/shared/intake/columns.ts'
import type { Grid, Place } from './grid.ts'

/** A point, or an area with some cells: what becomes one row for each day. */
export interface Area {
  name: string
  /** Only for a point. */
  place?: Place
  /** Cells with their weights, which add up to 1. @throws NexusError `outside` */
  cellsIn(grid: Grid): readonly Cell[]
}

export interface Cell {
  row: number
  column: number
  weight: number
}

export function pointArea(name: string, place: Place): Area {
  return {
    name,
    place,
    cellsIn(grid) {
      const cell = grid.cellAt(place)
      if (cell === null) throw inputError('outside', `${name} (${place.lat}, ${place.lon}) is outside of this grid`)
      return [{ row: cell[0], column: cell[1], weight: 1 }]
    },
  }
}

/** `13.5, 2.1`, with or without a name before it: `Niamey 13.5, 2.1`. @throws NexusError `bad-place` */
export function parsePlace(text: string): Area {
  const [, name = '', lat = '', lon = ''] =
    /^(.*?)[ :=]*(-?\d{1,2}(?:\.\d+)?) *[, ] *(-?\d{1,3}(?:\.\d+)?)$/.exec(text.trim()) ?? []
  if (lat === '' || Math.abs(Number(lat)) > 90 || Math.abs(Number(lon)) > 360)
    throw inputError(
      'bad-place',
      `invalid place "${text}": expected latitude and longitude, such as "13.5, 2.1" or "Niamey 13.5, 2.1"`,
    )
  return pointArea(name.trim() || `${lat} ${lon}`, { lat: Number(lat), lon: Number(lon) })
}

const COLUMNS = {
  needed: { lat: /^lat(?:itude)?$/, lon: /^(?:lon|long|lng|longitude)$/ },
  optional: { name: /^(?:name|place|village|town|station|district|site|id)$/ },
  example: 'place,lat,lon',
} satisfies ColumnPatterns<string, string>

/** Places of a table, or the areas of a GeoJSON file. */
export async function readAreas(file: string): Promise<readonly Area[]> {
  const bytes = await readInputFile(file)
  if (/\.(?:geo)?json$/i.test(file)) return geoJsonAreas(file, new TextDecoder().decode(bytes))
  try {
    return readColumns(bytes, COLUMNS).rows.map(({ cells, line }) => {
      try {
        return parsePlace(`${cells.name || `place ${line}`}: ${cells.lat}, ${cells.lon}`)
      } catch (cause) {
        throw inputError('bad-place', `${file}, line ${line}: ${(cause as Error).message}`, { file, line }, cause)
      }
    })
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}

type Ring = readonly (readonly [lon: number, lat: number])[]

interface Feature {
  properties?: Record<string, unknown> | null
  geometry?: { type?: string; coordinates?: unknown } | null
}

function geoJsonAreas(file: string, text: string): readonly Area[] {
  const bad = (what: string) => inputError('bad-area', `${file}: ${what}`, { file })
  let json: { type?: string; features?: Feature[] } & Feature
  try {
    json = JSON.parse(text)
  } catch (cause) {
    throw inputError('bad-area', `${file} is not JSON: ${(cause as Error).message}`, { file }, cause)
  }
  const features =
    json.features ?? (json.type === 'Feature' ? [json] : [{ geometry: (json as Feature['geometry']) ?? null }])
  if (features.length === 0) throw bad('it has no areas')
  return features.map(({ properties, geometry }, n): Area => {
    const named = Object.entries(properties ?? {}).find(
      ([key, value]) => /name|^id$|district/i.test(key) && typeof value === 'string',
    )
    const name = String(
      named?.[1] ?? (features.length === 1 ? basename(file).replace(/\.[^.]*$/, '') : `area ${n + 1}`),
    )
    const { type, coordinates } = geometry ?? {}
    if (type === 'Point') {
      const [lon = Number.NaN, lat = Number.NaN] = coordinates as number[]
      return pointArea(name, { lat, lon })
    }
    const polygons =
      type === 'Polygon' ? [coordinates as Ring[]] : type === 'MultiPolygon' ? (coordinates as Ring[][]) : null
    if (polygons === null) throw bad(`${name} is a ${type ?? 'nothing'}, expected a Point, Polygon or MultiPolygon`)
    return { name, cellsIn: grid => cellsInside(name, polygons, grid) }
  })
}

/** The cells whose centre is inside, by their size on the globe. An area smaller than a cell has the one of its middle. */
function cellsInside(name: string, polygons: readonly (readonly Ring[])[], grid: Grid): readonly Cell[] {
  const points = polygons.flatMap(rings => rings[0] ?? [])
  const lons = points.map(([lon]) => lon)
  const lats = points.map(([, lat]) => lat)
  const [west, east] = [Math.min(...lons), Math.max(...lons)]
  const [south, north] = [Math.min(...lats), Math.max(...lats)]
  const corners = [south, north].flatMap(lat => [west, east].map(lon => grid.cellAt({ lat, lon })))
  const middle = { lat: (south + north) / 2, lon: (west + east) / 2 }
  if (corners.some(corner => corner === null)) throw inputError('outside', `${name} reaches beyond this grid`)
  const [rows, columns] = [0, 1].map(n => corners.map(corner => corner?.[n] ?? 0))
  const cells: Cell[] = []
  for (let row = Math.min(...(rows ?? [])); row <= Math.max(...(rows ?? [])); row++)
    for (let column = Math.min(...(columns ?? [])); column <= Math.max(...(columns ?? [])); column++) {
      const { lat, lon } = grid.centreOf(row, column)
      const turned = lon > east + 180 ? lon - 360 : lon < west - 180 ? lon + 360 : lon
      const crossed = polygons.flat().filter(ring => holds(ring, turned, lat)).length
      if (crossed % 2 === 1) cells.push({ row, column, weight: Math.cos((lat * Math.PI) / 180) })
    }
  if (cells.length === 0) return pointArea(name, middle).cellsIn(grid)
  const sum = cells.reduce((total, { weight }) => total + weight, 0)
  return cells.map(cell => ({ ...cell, weight: cell.weight / sum }))
}

/** Even-odd rule: holes are rings inside of others. */
function holds(ring: Ring, lon: number, lat: number): boolean {
  let inside = false
  ring.forEach(([x, y], n) => {
    const [px, py] = ring.at(n - 1) ?? [x, y]
    if (y > lat !== py > lat && lon < x + ((lat - y) / (py - y)) * (px - x)) inside = !inside
  })
  return inside
}
