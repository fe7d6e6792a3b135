import type { Coordinates } from '../terms/offer-document.ts'

/** More neighbours add little, and this bound keeps the work linear in the places. */
export const MAX_REGION = 20

interface Located {
  name: string
  coordinates: Coordinates | undefined
}

/** Halves the places across their longer side until each part is small. Without coordinates, names decide; the order of rows never does. */
export function splitRegions<Place extends Located>(places: readonly Place[]): Place[][] {
  const byName = places.toSorted((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0))
  if (places.length <= MAX_REGION) return [byName]
  const extent = (axis: keyof Coordinates) => {
    const degrees = places.flatMap(({ coordinates }) => coordinates?.[axis] ?? []).sort((a, b) => a - b)
    return (degrees.at(-1) ?? 0) - (degrees[0] ?? 0)
  }
  const axis = extent('latitude') > extent('longitude') ? 'latitude' : 'longitude'
  const sorted = byName.sort((a, b) => (a.coordinates?.[axis] ?? 360) - (b.coordinates?.[axis] ?? 360))
  const half = sorted.length >> 1
  return [...splitRegions(sorted.slice(0, half)), ...splitRegions(sorted.slice(half))]
}
