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
}

const CHIRPS = 'https://data.chc.ucsb.edu/products/CHIRPS/v3.0/'
const rain = { since: 1981, column: 'rain (mm)' }
const daysIn = (year: string, month: string): number => new Date(Date.UTC(Number(year), Number(month), 0)).getUTCDate()
const dotted = (time: string): string => time.replaceAll('-', '.')

/** By the short names that people type. */
export const published: Readonly<Record<string, PublishedGrid>> = {
  'chirps-v3': {
    ...rain,
    title: 'CHIRPS 3, rain by pentad (six in a month), in which it is measured',
    url: `${CHIRPS}pentads/global/tifs/`,
    timeColumns: ['year', 'month', 'pentad'],
    timesIn: (year, month) => Array.from({ length: 6 }, (_, n) => `${year}-${month}-${n + 1}`),
    fileOf: time => `chirps-v3.0.${dotted(time)}.tif`,
  },
  'chirps-v3-daily': {
    ...rain,
    title: 'CHIRPS 3, rain by day, in which ERA5 divides the pentads',
    url: `${CHIRPS}daily/final/rnl/`,
    timeColumns: ['date'],
    timesIn: (year, month) =>
      Array.from({ length: daysIn(year, month) }, (_, n) => `${year}-${month}-${`${n + 1}`.padStart(2, '0')}`),
    fileOf: time => `${time.slice(0, 4)}/chirps-v3.0.rnl.${dotted(time)}.tif`,
  },
}

export const publishedNamed = (name: string): PublishedGrid => {
  const grid = Object.hasOwn(published, name) ? published[name] : undefined
  if (grid !== undefined) return grid
  throw inputError('unknown-source', `unknown source "${name}"; use one of: ${Object.keys(published).join(', ')}`)
}
