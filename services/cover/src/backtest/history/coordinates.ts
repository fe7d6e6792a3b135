import { type Coordinates, coordinatesSchema } from '../../terms/offer-document.ts'

const LATITUDE = /^(?:cell[ _])?lat(?:itude)?(?: ?\([^)]*\))?$/
const LONGITUDE = /^(?:cell[ _])?(?:lon|long|lng|longitude)(?: ?\([^)]*\))?$/
const DEGREES = /^[+-]?\d{1,3}(?:[.,]\d+)?$/

/**
 * Reads where a station is from one of its rows, for the map. No payout depends on it, so a row without decimal degrees has no coordinates.
 * @param names the plain names of the columns
 */
export function coordinateColumns(names: readonly string[]): (fields: readonly string[]) => Coordinates | undefined {
  const columns = [LATITUDE, LONGITUDE].map(pattern => names.findIndex(name => pattern.test(name)))
  return fields => {
    const texts = columns.map(at => fields[at]?.trim() ?? '')
    if (!texts.every(text => DEGREES.test(text))) return undefined
    const [latitude, east = 0] = texts.map(text => Number(text.replace(',', '.')))
    // grids count longitudes up to 360
    const longitude = east > 180 && east <= 360 ? Number((east - 360).toFixed(6)) : east
    return coordinatesSchema.safeParse({ latitude, longitude }).data
  }
}
