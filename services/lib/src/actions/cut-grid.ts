import { parsePlace } from '@nexus/cover/grid/areas'
import { cutGrids } from '@nexus/cover/grid/cut'
import type { Meaning } from '@nexus/cover/grid/known-products'
import { cutTableText, tableNotes } from '@nexus/cover/grid/table'
import { inputError } from '@nexus/kit/errors'
import { throwForSdk } from '../remedies.ts'
import { requireParameters } from '../usage.ts'

export interface CutGridParameters {
  /** Paths of NetCDF or GeoTIFF files. They can have gigabytes, so only the cells of the places are read. */
  files: readonly string[]
  /** Latitude and longitude, with or without a name: "Niamey 13.5, 2.1". */
  places: readonly string[]
  /** Default: the rain, or the only variable. */
  variable?: string
  /** The first day of a GeoTIFF whose name does not say it. */
  from?: string
  /** Days from one band of a GeoTIFF to the next: 10 for dekads. Default: a day or a month, as its name says. */
  stepDays?: number
  /** What a value is, where the files do not say it. The error `which-values` lists the choices. */
  values?: Meaning
  /** Where the files state none: `mm`, `0.1 mm`, `K`. */
  unit?: string
  /** Name and version, where the files do not say them: `TAMSAT 3.1`. */
  product?: string
}

export interface CutGridReturnType {
  /** The table that `nexus grid cut` writes: CSV with a row for each place and time. */
  history: string
  /** What the user should know, such as days that were left out. */
  notes: readonly string[]
}

/** The usual codes. */
export type CutGridErrorCode =
  | 'bad-grid'
  | 'bad-place'
  | 'cannot-read'
  | 'mixed-grids'
  | 'outside'
  | 'unknown-unit'
  | 'usage'
  | 'which-period'
  | 'which-values'

/**
 * Cuts the history of some places out of gridded data, such as CHIRPS or ERA5.
 * @throws NexusError with a {@link CutGridErrorCode}
 * @example
 * const { history } = await cutGrid({ files: ['chirps-v3.0.2024.days_p05.nc'], places: ['Niamey 13.5, 2.1'] })
 */
export async function cutGrid(parameters: CutGridParameters): Promise<CutGridReturnType> {
  requireParameters(parameters, '{ files, places }')
  const { files, places, variable = null, from = null, stepDays = null } = parameters
  if (files.length === 0 || places.length === 0)
    throw inputError('usage', '`files` and `places` need at least one entry each')
  if (stepDays !== null && !(Number.isInteger(stepDays) && stepDays >= 1 && stepDays <= 99))
    throw inputError('usage', `invalid \`stepDays\` ${stepDays}: expected 1 to 99`)
  const { values = null, unit = null, product = null } = parameters
  const cut = await cutGrids({
    files,
    areas: places.map(parsePlace),
    variable,
    from,
    stepDays,
    values,
    unit,
    product,
  }).catch(throwForSdk)
  return { history: [...cutTableText(cut)].join(''), notes: tableNotes(cut) }
}
