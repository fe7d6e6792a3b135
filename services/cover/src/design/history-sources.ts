import { SIGNED_SOURCE } from '@nexus/evidence/aep/eql'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import { TRACKS } from '@nexus/evidence/packs/named-sources'
import { defaultAccess, type FeedDataset } from '../rehearsal/access.ts'
import type { PricedHistory } from '../rehearsal/result.ts'
import { parseTerms } from '../terms/terms.ts'
import type { Design } from './design.ts'
import type { DesignOffers, Offer } from './offers.ts'
import { datasetOfFile, slug } from './slug.ts'

/**
 * The design's files that stand in for the operators' files in a rehearsal, by the name of their dataset. A dataset that operators fetch
 * from a known address has none: it is rehearsed on that service.
 */
export function listHistorySources(
  catalogue: Catalogue,
  design: Design,
  offers: readonly Offer[],
): Map<string, string> {
  const datasets = listTables(offers).filter(one => defaultAccess(catalogue, one)?.kind !== 'http')
  return filesFor(design, datasets)
}

/** The files that were priced, with their paths as `data`. Field stations have none: their price rests on another station's past. */
export function listPricedHistories(
  design: Design,
  { offers, basis, readers }: Pick<DesignOffers, 'offers' | 'basis' | 'readers'>,
): (PricedHistory & { data: string })[] {
  const listFiles = (datasets: readonly FeedDataset[]) =>
    [...filesFor(design, datasets)].map(([dataset, data]) => ({ dataset, data }))
  if (readers.length === 0) return listFiles(listTables(offers))
  const hasOwnTable = ({ part = '' }: FeedDataset) => Object.hasOwn(design.written.tables ?? {}, part)
  const ofFeed = basis.flatMap(({ place, phases }, n) => {
    const data = design.station ?? design.places.find(({ name }) => name === place)?.station
    const { adapter, dataset } = listTables(offers.slice(n, n + 1)).find(one => !hasOwnTable(one)) ?? {}
    // A publisher's provisional tracks differ from an archive's, and a place can have no storm in the years that both have.
    if (adapter === TRACKS) return []
    const feedIds = [...new Set(phases.map(({ feedId }) => feedId))]
    return data === undefined || dataset === undefined ? [] : { dataset, data, feedIds, reader: readers[n] }
  })
  return [...ofFeed, ...listFiles(listTables(offers).filter(hasOwnTable))]
}

export const listOfferDatasets = (offers: readonly Offer[]): FeedDataset[] =>
  offers
    .flatMap<{ terms: unknown }>(offer => offer.parts ?? [offer])
    .flatMap(({ terms }) => parseTerms(terms).feed ?? [])
    .flatMap(listDatasets)

const listTables = (offers: readonly Offer[]): FeedDataset[] =>
  listOfferDatasets(offers).filter(({ adapter }) => adapter !== SIGNED_SOURCE)

function filesFor(
  { station, places, fallback, written }: Design,
  datasets: readonly FeedDataset[],
): Map<string, string> {
  const histories = station === null ? places.map(place => place.station) : [station]
  const files = new Map(histories.map(file => [datasetOfFile(file), file]))
  if (written.pack?.dataset && station !== null) files.set(written.pack.dataset, station)
  for (const { history } of Object.values(written.tables ?? {})) files.set(datasetOfFile(`${history}`), `${history}`)
  if (fallback?.history) files.set(slug(fallback.source), fallback.history)
  return new Map([...files].filter(([name]) => datasets.some(({ dataset }) => dataset === name)))
}
