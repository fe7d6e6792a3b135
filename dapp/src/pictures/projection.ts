import { geoEqualEarthRaw } from 'd3-geo'
import { type Point, radians } from './geometry.ts'

export { kmFrom, type Point, percent, TILE_DEGREES, tilesAround, UNITS_PER_DEGREE } from './geometry.ts'

/** The map of the world, without Antarctica, in a projection that keeps areas. `x` and `y` are where 0°, 0° lies. */
export const WORLD = { width: 800, height: 376, scale: 156, x: 385, y: 208 }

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
