/**
 * The faults of the readers before `variables` 2.0.0, for those who sell on them. They are not a pack's `mistake`: that keeps evidence
 * provisional, and would take from buyers even what these readers do pay.
 */
import type { FeedSpec } from '@nexus/kit/feed'
import { unitNamed } from '../../../../oracles/shared/guards/units.ts'
import { FALLBACK } from '../../../../oracles/sources/variables/names.ts'
import type { Catalogue } from './create-catalogue.ts'
import { type FeedDataset, listDatasets, VARIABLES } from './feed-sources.ts'

export const isExactReader = ({ adapter, version }: { adapter: string; version: string }): boolean =>
  adapter === VARIABLES && !version.startsWith('1.')

/** Each continues "The reader …". */
export const READER_FAULTS = {
  rounding: 'rounds °F and K to hundredths of °C, so a day on the threshold can be lost',
  minusZero: 'takes rain of -0.0 for impossible',
  saturation: 'takes humidity just above 100 % for a gap',
  unit: 'assumes a unit where the file states none',
} as const

/** Those that can change what this feed pays, depending on its data. */
export function listReaderFaults(catalogue: Catalogue, feed: FeedSpec): string[] {
  const source = catalogue.sources().find(({ codeHash }) => codeHash === feed.source.codeHash)
  if (source === undefined || isExactReader(source)) return []
  return [...new Set(listDatasets(feed).flatMap(dataset => findFaults(dataset, feed)))]
}

function findFaults({ adapter, options, part }: FeedDataset, { params }: FeedSpec): string[] {
  const { rounding, minusZero, saturation, unit } = READER_FAULTS
  const unstated = options['unit'] ? [] : [unit]
  if (adapter === 'csv' || adapter === 'csv-or-fallback') return [minusZero]
  if (adapter === 'temperature-csv') return `${options['unit']}`.endsWith('C') ? [] : [rounding, ...unstated]
  if (adapter === 'river-csv') return unstated
  if (adapter !== 'series' || part === undefined) return []
  const name = part.replace(FALLBACK, '')
  if ((params[`${name}.quantity`] ?? name) === 'humidity') return [saturation]
  return unitNamed(`${options['unit']}`) && !(options['sourceUnit'] || options['factor'] || options['address'])
    ? [unit]
    : []
}
