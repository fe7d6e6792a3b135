import { geoEqualEarthRaw } from 'd3-geo'

export interface Point {
  lat: number
  lon: number
}

/** The map of the world, without Antarctica, in a projection that keeps areas. `x` and `y` are where 0°, 0° lies. */
export const WORLD = { width: 800, height: 376, scale: 156, x: 385, y: 208 }

/** Coasts and cities come in square tiles of latitude and longitude. */
export const TILE_DEGREES = 30
export const UNITS_PER_DEGREE = 100
const KM_PER_DEGREE = 111.2

const radians = (degrees: number) => (degrees * Math.PI) / 180

/** From the left and from the top, each from 0 to 1. */
export function onWorld({ lat, lon }: Point): { x: number; y: number } {
  const [east, north] = geoEqualEarthRaw(radians(lon), radians(lat))
  return { x: (WORLD.x + east * WORLD.scale) / WORLD.width, y: (WORLD.y - north * WORLD.scale) / WORLD.height }
}

/** The inverse of `onWorld`. It uses the raw projection, since d3's full one would add to the first page. */
export function fromWorld(x: number, y: number): Point {
  const east = (x * WORLD.width - WORLD.x) / WORLD.scale
  const north = (WORLD.y - y * WORLD.height) / WORLD.scale
  const [lon, lat] = geoEqualEarthRaw.invert?.(east, north) ?? [Number.NaN, Number.NaN]
  return { lat: lat / radians(1), lon: ((lon / radians(1) + 540) % 360) - 180 }
}

/** How far a point lies from a centre, for maps of some hundred kilometres. */
export const kmFrom = (centre: Point, { lat, lon }: Point): { east: number; north: number } => ({
  east: (((lon - centre.lon + 540) % 360) - 180) * Math.cos(radians(centre.lat)) * KM_PER_DEGREE,
  north: (lat - centre.lat) * KM_PER_DEGREE,
})

/**
 * The tiles within some kilometres of a point, named by column and row from 180° west and the north pole.
 * `turns` is 1 or -1 for those beyond the date line.
 */
export function tilesAround({ lat, lon }: Point, eastKm: number, northKm = eastKm): { name: string; turns: number }[] {
  const columns = 360 / TILE_DEGREES
  const east = Math.min(180, eastKm / Math.abs(Math.cos(radians(lat))) / KM_PER_DEGREE)
  const north = Math.min(90, northKm / KM_PER_DEGREE)
  const tileOf = (degrees: number) => Math.floor(degrees / TILE_DEGREES)
  const found = []
  for (let column = tileOf(180 + lon - east); column <= tileOf(180 + lon + east); column++)
    for (let row = tileOf(90 - lat - north); row <= tileOf(90 - lat + north); row++) {
      const turns = Math.floor(column / columns)
      found.push({ name: `${column - turns * columns}-${row}`, turns })
    }
  return found
}

/** A place in a drawing of any size, so that its texts keep their own size. */
export const percent = (part: number): string => `${(part * 100).toFixed(2)}%`
