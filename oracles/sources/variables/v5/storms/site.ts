/** Reads where a cover measures storms: in a region, in a circle, or at points. */
import type { Place } from '../../../../models/storm-pressure/v2/place.ts'
import { type Region, readRegion } from '../../../../models/storm-pressure/v2/region.ts'
import { isDecimal } from '../../../../shared/decimal.ts'
import { readParams } from '../../../../shared/params.ts'
import { excerpt, Refusal } from '../../../../shared/refusal.ts'
import type { Params } from '../../../../types.ts'
import { circleAround, passageInRegion } from './regions.ts'
import type { Fix, Passage } from './track.ts'
import { passageAtPoints } from './wind.ts'

export const MAX_POINTS = 16
const MAX_RADIUS_KM = 2000
const EDGES = ['south', 'north', 'west', 'east']
/** The options that say where storms are measured. */
export const SITE_OPTIONS = [...EDGES, 'area', 'gate', 'circle', 'points']

export type Site =
  | { kind: 'points'; points: readonly Place[] }
  | { kind: 'circle'; centre: Place; radiusKm: number; region: Region }
  | { kind: 'region'; region: Region }

const badParam = (param: string, what: string) => new Refusal('bad-param', what, { param })

/** @param options of the reader `storms`. Those that do not name the site are passed over. @throws Refusal `bad-param` */
export function readSite(options: Params): Site {
  const read = readParams(options, Object.keys(options))
  const given = SITE_OPTIONS.filter(name => read.text(name, '') !== '')
  const [way, ...others] = new Set(given.map(name => (EDGES.includes(name) ? 'box' : name)))
  if (way === undefined || others.length > 0)
    throw new Refusal(
      'bad-param',
      'say where storms are measured in one way: points; or circle; or south, north, west and east; or area; or gate',
    )
  if (way !== 'points' && way !== 'circle') return { kind: 'region', region: readRegion(options, read) }
  if (read.text('at', '') !== '') throw badParam('at', `at is for a box or an area: leave it out with ${way}`)
  return way === 'points' ? readPoints(read.text(way)) : readCircle(read.text(way))
}

/** The numbers of a text that begins with a latitude and a longitude, or null if it is anything else. */
function readNumbers(text: string, count: number): number[] | null {
  const words = text.trim().split(/\s+/)
  const [lat = 0, lon = 0, ...rest] = words.map(Number)
  const isPlace = words.length === count && words.every(isDecimal) && Math.abs(lat) <= 90 && Math.abs(lon) <= 360
  return isPlace ? [lat, lon, ...rest] : null
}

function readPoints(text: string): Site {
  const points = text.split(',').map(point => {
    const [lat, lon] = readNumbers(point, 2) ?? []
    if (lat !== undefined && lon !== undefined) return { lat, lon }
    throw badParam(
      'points',
      `points: "${excerpt(point.trim())}" is not a latitude and a longitude such as 12.05 -61.75`,
    )
  })
  if (points.length > MAX_POINTS) throw badParam('points', `points takes at most ${MAX_POINTS}, not ${points.length}`)
  return { kind: 'points', points }
}

function readCircle(text: string): Site {
  const [lat, lon, radiusKm = 0] = readNumbers(text, 3) ?? []
  if (lat === undefined || lon === undefined || radiusKm <= 0 || radiusKm > MAX_RADIUS_KM)
    throw badParam(
      'circle',
      `circle: "${excerpt(text)}" is not a latitude, a longitude and a radius of up to ${MAX_RADIUS_KM} km, such as 12.05 -61.75 50`,
    )
  return { kind: 'circle', centre: { lat, lon }, radiusKm, region: circleAround({ lat, lon }, radiusKm) }
}

/** What one storm did at a site, or null if it is no event there. */
export const findPassage = (fixes: readonly Fix[], site: Site): Passage | null =>
  site.kind === 'points' ? passageAtPoints(fixes, site.points) : passageInRegion(fixes, site.region)
