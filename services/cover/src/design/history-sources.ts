import { SIGNED_SOURCE } from '@nexus/evidence/aep/eql'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { fileName } from '../backtest/history/file-name.ts'
import { defaultAccess, listDatasets } from '../rehearsal/access.ts'
import { parseTerms } from '../terms/terms.ts'
import type { Design } from './design.ts'
import type { Offer } from './offers.ts'
import { slug } from './slug.ts'

/**
 * The design's files that stand in for the operators' files in a rehearsal, by the name of their dataset. A dataset that operators fetch
 * from a known address has none: it is rehearsed on that service.
 */
export function listHistorySources(
  catalogue: Catalogue,
  design: Design,
  offers: readonly Offer[],
): Map<string, string> {
  const { station, places, fallback } = design
  const histories = station === null ? places.map(place => place.station) : [station]
  const files = new Map(histories.map(file => [slug(fileName(file).replace(/\.[^.]*$/, '')), file]))
  if (fallback?.history) files.set(slug(fallback.source), fallback.history)
  const datasets = offers
    .flatMap<{ terms: unknown }>(offer => offer.parts ?? [offer])
    .flatMap(({ terms }) => parseTerms(terms).feed ?? [])
    .flatMap(listDatasets)
    .filter(one => one.adapter !== SIGNED_SOURCE && defaultAccess(catalogue, one)?.kind !== 'http')
  return new Map([...files].filter(([name]) => datasets.some(({ dataset }) => dataset === name)))
}
