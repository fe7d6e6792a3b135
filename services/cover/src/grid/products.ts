import type { GridProduct } from '@nexus/evidence/packs/grid-origin'
import { gridPublisher } from '@nexus/evidence/packs/grid-sources'
import { inputError } from '@nexus/kit/errors'

/** A grid that is cut where it is published: one GeoTIFF for each time, of which only the part with the places is fetched. */
export interface PublishedGrid {
  title: string
  /** Folder of all files. */
  url: string
  /** First year. */
  since: number
  column: string
  /** The columns that make up a time. */
  timeColumns: readonly string[]
  /** The times of a month, as tables write them. */
  timesIn(year: string, month: string): readonly string[]
  /** Below the folder. */
  fileOf(time: string): string
  /** As tables and feeds record it. */
  product?: Pick<GridProduct, 'product' | 'version' | 'variable' | 'step'>
}

const CHIRPS = 'https://data.chc.ucsb.edu/products/CHIRPS/v3.0/'
const rain = { since: 1981, column: 'rain (mm)' }
const chirps = (version: string, step: string) => ({ product: 'CHIRPS', version, variable: 'rain', step })
const daysIn = (year: string, month: string): number => new Date(Date.UTC(Number(year), Number(month), 0)).getUTCDate()
const dotted = (time: string): string => time.replaceAll('-', '.')

/** By the short names that people type. */
export const published: Readonly<Record<string, PublishedGrid>> = {
  'chirps-v3': {
    ...rain,
    title: 'CHIRPS 3, rain by pentad (six in a month), in which it is measured',
    url: `${CHIRPS}pentads/global/tifs/`,
    product: chirps('3.0', 'pentad'),
    timeColumns: ['year', 'month', 'pentad'],
    timesIn: (year, month) => Array.from({ length: 6 }, (_, n) => `${year}-${month}-${n + 1}`),
    fileOf: time => `chirps-v3.0.${dotted(time)}.tif`,
  },
  'chirps-v3-daily': {
    ...rain,
    title: 'CHIRPS 3, rain by day, in which ERA5 divides the pentads',
    url: `${CHIRPS}daily/final/rnl/`,
    product: chirps('3.0-rnl', 'day'),
    timeColumns: ['date'],
    timesIn: (year, month) =>
      Array.from({ length: daysIn(year, month) }, (_, n) => `${year}-${month}-${`${n + 1}`.padStart(2, '0')}`),
    fileOf: time => `${time.slice(0, 4)}/chirps-v3.0.rnl.${dotted(time)}.tif`,
  },
  'chirps-v3-monthly': {
    ...rain,
    title: 'CHIRPS 3, rain by month',
    url: `${CHIRPS}monthly/global/tifs/`,
    product: chirps('3.0', 'month'),
    timeColumns: ['date'],
    timesIn: (year, month) => [`${year}-${month}`],
    fileOf: time => `chirps-v3.0.${dotted(time)}.tif`,
  },
}

/** The Climate Data Store cuts ERA5 on request, so it has no files. */
export const ERA5 = 'era5'

/** Each name that `--source` takes for a grid, with its title. */
export const gridSources: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.entries(published).map(([name, { title }]) => [name, title])),
  [ERA5]: 'ERA5, rain or temperature by UTC day',
}

/** The source that publishes a product; null if only its files can be cut. */
export function sourceOfProduct(named: GridProduct): string | null {
  if (gridPublisher(named) === ERA5) return ERA5
  const { product, version, step } = named
  const isOwn = ({ product: own }: PublishedGrid) =>
    own?.product === product && own.version === version && own.step === step
  return Object.entries(published).find(([, grid]) => isOwn(grid))?.[0] ?? null
}

export const publishedNamed = (name: string): PublishedGrid => {
  const grid = Object.hasOwn(published, name) ? published[name] : undefined
  if (grid !== undefined) return grid
  throw inputError('unknown-source', `unknown source "${name}"; use one of: ${Object.keys(gridSources).join(', ')}`)
}
