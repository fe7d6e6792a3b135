import { readInputFile } from '@nexus/evidence/packs/input-file'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import { tableText } from '@nexus/kit/tables/table-text'
import { readFeatures } from './geojson.ts'
import type { Area, Place } from './grid.ts'
import { readPlaceList } from './place-list.ts'
import { cellsInside } from './polygons.ts'

export type { Area, Cell } from './grid.ts'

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
    /^(.*?)[ :=]*(?<![\d.])(-?\d{1,2}(?:\.\d+)?) *[, ] *(-?\d{1,3}(?:\.\d+)?)$/.exec(text.trim()) ?? []
  // of "13,51 2,11" or "13,5 2", the last two numbers are not the place
  const hasDecimalCommas = /\d,(?:\d+[ ,;]*)?$/.test(name) && !`${lat}${lon}`.includes('.')
  if (lat === '' || hasDecimalCommas || Math.abs(Number(lat)) > 90 || Math.abs(Number(lon)) > 360)
    throw inputError(
      'bad-place',
      `invalid place "${text}": expected latitude and longitude, such as "13.5, 2.1" or "Niamey 13.5, 2.1"`,
    )
  return pointArea(name.trim() || `${lat} ${lon}`, { lat: Number(lat), lon: Number(lon) })
}

/**
 * Places of a table, or the areas of a GeoJSON file.
 * @param nameField the column or property with their names
 * @throws NexusError `bad-place`, `bad-area`, `which-name`
 */
export async function readAreas(
  file: string,
  nameField: string | null = null,
  encoding?: string,
): Promise<readonly Area[]> {
  const bytes = await readInputFile(file)
  try {
    const text = tableText(bytes, encoding)
    if (!/\.(?:geo)?json$/i.test(file) && !/^\s*\{/.test(text))
      return readPlaceList(text, file, nameField).map(({ name, place }) => pointArea(name, place))
    return readFeatures(text, file, nameField).map(({ name, shape }): Area => {
      if (!Array.isArray(shape)) return pointArea(name, shape)
      return { name, cellsIn: grid => cellsInside(name, shape, grid) }
    })
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}
