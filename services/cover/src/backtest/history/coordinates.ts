import { plainNumber } from '@nexus/kit/tables/numbers'
import { type Coordinates, coordinatesSchema } from '../../terms/offer-document.ts'

const LATITUDE = /^(?:cell[ _])?lat(?:itude)?(?: ?\([^)]*\))?$/
const LONGITUDE = /^(?:cell[ _])?(?:lon|long|lng|longitude)(?: ?\([^)]*\))?$/

/**
 * Reads where a station is from one of its rows, for the map. No payout depends on it, so a row without decimal degrees has no coordinates.
 * @param names the plain names of the columns
 */
export function coordinateColumns(names: readonly string[]): (fields: readonly string[]) => Coordinates | undefined {
  const columns = [LATITUDE, LONGITUDE].map(pattern => names.findIndex(name => pattern.test(name)))
  return fields => {
    const [latitude, east = Number.NaN] = columns.map(at =>
      Number(plainNumber((fields[at] ?? '').trim().replace(',', '.'), '.') ?? Number.NaN),
    )
    // grids count longitudes up to 360
    const longitude = east > 180 && east <= 360 ? Number((east - 360).toFixed(6)) : east
    return coordinatesSchema.safeParse({ latitude, longitude }).data
  }
}
