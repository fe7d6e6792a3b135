/** The part of the map whose events count for one place. */
import { z } from 'zod'

export const MAX_POINTS = 16
export const EDGES = ['south', 'north', 'west', 'east'] as const

const latitude = z.number().min(-90).max(90)
const longitude = z.number().min(-180).max(360)

const DEGREES = String.raw`-?\d{1,3}(?:\.\d+)?`
const POINT = new RegExp(`^${DEGREES} +${DEGREES}$`)

function isPoint(text: string): boolean {
  const [lat, lon] = text.split(/ +/).map(Number)
  return POINT.test(text) && latitude.safeParse(lat).success && longitude.safeParse(lon).success
}

function arePoints(text: string): boolean {
  const points = text.split(',').map(point => point.trim())
  return points.length <= MAX_POINTS && points.every(isPoint)
}

/** What each kind of region needs, for the message that refuses one. */
export const REGION_FORMS = {
  box: 'south, north, west and east in decimal degrees, with south below north',
  circle: 'radiusKm as a number above 0',
  points: `up to ${MAX_POINTS} points in decimal degrees, such as "12.05 -61.75, 12.48 -61.46"`,
}

/** A box, a circle around the place's coordinates, or points. */
export const regionSchema = z.union(
  [
    z
      .strictObject({ south: latitude, north: latitude, west: longitude, east: longitude })
      .refine(({ south, north }) => south < north, REGION_FORMS.box),
    z.strictObject({ radiusKm: z.number().positive().max(20_100) }),
    z.strictObject({ points: z.string().refine(arePoints, REGION_FORMS.points) }),
  ],
  `one of: ${Object.values(REGION_FORMS).join('; ')}`,
)
export type Region = z.infer<typeof regionSchema>
