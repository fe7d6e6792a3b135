/**
 * The wind at a place, from a storm's track: the profile of Willoughby, Darling and Rahn, "Parametric Representation of the Primary
 * Hurricane Vortex. Part II" (2006), over open water. `standards/series.md` defines each step. Lengths are in km, and speeds in m/s.
 */
import { exp, log } from '../../../../models/math/exponential.ts'
import { cosDegrees, sinDegrees } from '../../../../models/math/trigonometry.ts'
import type { Place } from '../../../../models/storm-pressure/v2/place.ts'
import { along, direction, distanceKm, lengthOf, minDistanceKm, type Vector } from './sphere.ts'
import { type Fix, type Passage, windBetween } from './track.ts'

/** A storm has no wind farther from its centre. */
export const REACH_KM = 500
/** A storm arrives with a wind of this force, that of a tropical storm. */
export const GALE_KNOTS = 34

const METRES_PER_SECOND_IN_KNOT = 1852 / 3600
const STEP_MS = 15 * 60_000
/** The wind at the surface is this share of the wind above the friction layer. */
const SURFACE_SHARE = 0.9
const FAST_DECAY_KM = 25
const MAX_TRANSITION_KM = 25
const BISECTIONS = 30

/** The shape of a vortex. The paper calls these R, X, n and A. */
interface Vortex {
  radiusKm: number
  slowDecayKm: number
  power: number
  fastShare: number
}

const vortexOf = (peak: number, latitude: number): Vortex => ({
  radiusKm: 46.4 * exp(-0.0155 * peak + 0.0169 * latitude),
  slowDecayKm: 317.1 - 2.026 * peak + 1.915 * latitude,
  power: 0.4067 + 0.0144 * peak - 0.0038 * latitude,
  fastShare: Math.max(0, 0.0696 + 0.0049 * peak - 0.0064 * latitude),
})

/** The highest wind above the friction layer, without the part that the storm's motion adds. */
const peakOf = (knots: number, speed: number): number =>
  Math.max(0, knots * METRES_PER_SECOND_IN_KNOT - speed / 2) / SURFACE_SHARE

function outerShare({ radiusKm, slowDecayKm, fastShare }: Vortex, km: number): number {
  const inwards = radiusKm - km
  return (1 - fastShare) * exp(inwards / slowDecayKm) + fastShare * exp(inwards / FAST_DECAY_KM)
}

function outerWeight(position: number): number {
  const x = Math.min(1, Math.max(0, position))
  const square = x * x
  return square * square * x * ((((70 * x - 315) * x + 540) * x - 420) * x + 126)
}

/** Where in the transition the radius of the highest wind lies, from 0 to 1, so that the profile peaks there. */
function peakPosition({ radiusKm, slowDecayKm, power, fastShare }: Vortex): number {
  const k = power * ((1 - fastShare) * slowDecayKm + FAST_DECAY_KM * fastShare)
  const weight = k / (k + radiusKm)
  let position = 0
  for (let [n, step] = [0, 0.5]; n < BISECTIONS; n++, step /= 2)
    if (outerWeight(position + step) < weight) position += step
  return position
}

/** The wind at a distance from the centre, as a share of the peak. */
function profile(vortex: Vortex, km: number): number {
  const { radiusKm, power } = vortex
  const transitionKm = radiusKm > 20 ? MAX_TRANSITION_KM : 15
  const outer = outerShare(vortex, km)
  if (km - radiusKm >= transitionKm) return outer
  const inner = km === 0 ? 0 : exp(power * log(km / radiusKm))
  const weight = outerWeight((km - radiusKm) / transitionKm + peakPosition(vortex))
  return (1 - weight) * inner + weight * outer
}

const surfaceShare = (km: number): number => SURFACE_SHARE - Math.max(0, km - 100) / 4000
/** @param radii the distance from the centre, in radii of the highest wind */
const motionShare = (radii: number): number => radii / (1 + radii * radii)

/** The wind in knots at a place, while a storm of `knots` has its centre at `centre` and moves by `motion`. */
export function windAt(place: Place, centre: Place, knots: number, motion: Vector): number {
  const km = distanceKm(centre, place)
  if (km > REACH_KM) return 0
  const peak = peakOf(knots, lengthOf(motion))
  const vortex = vortexOf(peak, Math.abs(centre.lat))
  const speed = peak * profile(vortex, km) * surfaceShare(km)
  const radii = km / vortex.radiusKm
  const inflow = radii < 1 ? 10 + 10 * radii : Math.min(25, 20 + 25 * (radii - 1))
  const outward = direction(centre, place)
  const around = centre.lat < 0 ? -cosDegrees(inflow) : cosDegrees(inflow)
  const inward = sinDegrees(inflow)
  const carried = motionShare(radii)
  const wind = {
    east: speed * (-around * outward.north - inward * outward.east) + carried * motion.east,
    north: speed * (around * outward.east - inward * outward.north) + carried * motion.north,
  }
  return lengthOf(wind) / METRES_PER_SECOND_IN_KNOT
}

function motionBetween(a: Fix, b: Fix): Vector {
  if (a.ms === b.ms) return { east: 0, north: 0 }
  const speed = (distanceKm(a, b) * 1000) / ((b.ms - a.ms) / 1000)
  const { east, north } = direction(a, b)
  return { east: east * speed, north: north * speed }
}

/**
 * An upper bound in knots for the wind at `km` or farther, between two fixes. The widest vortex is that of the weakest wind at the
 * highest latitude, and beyond the transition the wind only falls with the distance.
 */
function maxWindBeyond(km: number, a: Fix, b: Fix, motion: Vector): number {
  if (a.wind === null || b.wind === null) return Infinity
  const speed = lengthOf(motion)
  const widest = vortexOf(peakOf(Math.min(a.wind, b.wind), speed), Math.max(Math.abs(a.lat), Math.abs(b.lat)))
  if (km < widest.radiusKm + MAX_TRANSITION_KM) return Infinity
  const turning = peakOf(Math.max(a.wind, b.wind), speed) * outerShare(widest, km) * surfaceShare(km)
  return (turning + speed * motionShare(km / widest.radiusKm)) / METRES_PER_SECOND_IN_KNOT
}

/** The highest modelled wind of one storm at any of the points. It is null if none of them gets a gale. */
export function passageAtPoints(fixes: readonly Fix[], points: readonly Place[]): Passage | null {
  const passage = { arrivalMs: Infinity, wind: 0, unknownMs: Infinity }
  for (let n = 0; n < Math.max(1, fixes.length - 1); n++) {
    const a = fixes[n]
    if (a === undefined) break
    for (const point of points) addWay(passage, a, fixes[n + 1] ?? a, point)
  }
  // A missing wind must not move a known gale into another season.
  const arrivalMs = passage.arrivalMs === Infinity ? passage.unknownMs : passage.arrivalMs
  return arrivalMs === Infinity ? null : { arrivalMs, wind: passage.wind, isKnown: passage.unknownMs === Infinity }
}

function addWay(passage: Record<'arrivalMs' | 'wind' | 'unknownMs', number>, a: Fix, b: Fix, point: Place): void {
  const minKm = minDistanceKm(a, b, point, REACH_KM)
  if (minKm > REACH_KM) return
  const motion = motionBetween(a, b)
  const decidingKnots = passage.arrivalMs <= a.ms ? Math.max(GALE_KNOTS, passage.wind) : GALE_KNOTS
  if (maxWindBeyond(minKm, a, b, motion) < decidingKnots) return
  for (let ms = a.ms; ; ms = Math.min(b.ms, ms + STEP_MS)) {
    const share = ms === b.ms ? 1 : (ms - a.ms) / (b.ms - a.ms)
    const centre = along(a, b, share)
    const knots = windBetween(a, b, share)
    if (knots !== null) {
      const wind = windAt(point, centre, knots, motion)
      if (wind >= GALE_KNOTS) {
        passage.arrivalMs = Math.min(passage.arrivalMs, ms)
        passage.wind = Math.max(passage.wind, wind)
      }
    } else if (distanceKm(centre, point) <= REACH_KM) {
      passage.unknownMs = Math.min(passage.unknownMs, ms)
    }
    if (ms === b.ms) return
  }
}
