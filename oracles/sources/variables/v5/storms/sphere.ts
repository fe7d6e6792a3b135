import { centralAngle, EARTH_RADIUS_METRES } from '../../../../models/math/haversine.ts'
import { cosDegrees, sinDegrees } from '../../../../models/math/trigonometry.ts'
import { nearTo, type Place } from '../../../../models/storm-pressure/v2/place.ts'

/** A degree of latitude is a little shorter than this, and a little longer than `MIN_KM_PER_DEGREE`. */
const MAX_KM_PER_DEGREE = 111.2
const MIN_KM_PER_DEGREE = 111.1

export interface Vector {
  east: number
  north: number
}

export const lengthOf = ({ east, north }: Vector): number => Math.sqrt(east * east + north * north)

export const distanceKm = (a: Place, b: Place): number =>
  (EARTH_RADIUS_METRES / 1000) * centralAngle(a, { lat: b.lat, lon: nearTo(b.lon, a.lon) })

/** The unit vector in which the great circle to `to` leaves `from`. It is zero if they are one place. */
export function direction(from: Place, to: Place): Vector {
  const turn = nearTo(to.lon, from.lon) - from.lon
  const parallel = cosDegrees(to.lat)
  const east = parallel * sinDegrees(turn)
  const north = cosDegrees(from.lat) * sinDegrees(to.lat) - sinDegrees(from.lat) * parallel * cosDegrees(turn)
  const length = lengthOf({ east, north })
  return length === 0 ? { east: 0, north: 0 } : { east: east / length, north: north / length }
}

/** The place after a share of the way from `a` to `b`, which is straight in latitude and longitude. */
export const along = (a: Place, b: Place, share: number): Place => ({
  lat: a.lat + (b.lat - a.lat) * share,
  lon: a.lon + (nearTo(b.lon, a.lon) - a.lon) * share,
})

/** A distance in km that the way from `a` to `b` keeps from a place at least. Most ways that stay beyond `reachKm` cost no trigonometry. */
export function minDistanceKm(a: Place, b: Place, place: Place, reachKm: number): number {
  const byLatitude =
    MIN_KM_PER_DEGREE * Math.max(Math.min(a.lat, b.lat) - place.lat, place.lat - Math.max(a.lat, b.lat))
  if (byLatitude > reachKm) return byLatitude
  const turn = nearTo(b.lon, a.lon) - a.lon
  // Within 50° of the equator, places that are d ≤ 180 degrees of longitude apart are more than 40·d km apart.
  const isLow = Math.max(Math.abs(a.lat), Math.abs(b.lat), Math.abs(place.lat)) <= 50
  const byLongitude = isLow ? 40 * (Math.abs(nearTo(place.lon, a.lon) - a.lon) - Math.abs(turn)) : 0
  if (byLongitude > reachKm) return byLongitude
  const maxLength = MAX_KM_PER_DEGREE * lengthOf({ east: turn, north: b.lat - a.lat })
  return Math.max(0, byLatitude, (distanceKm(a, place) + distanceKm(b, place) - maxLength) / 2)
}
