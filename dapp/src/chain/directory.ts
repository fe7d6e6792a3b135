import type { Directory, DirectoryPage, MarketQuery, OfferSummary } from '@nexus/lib/directory/types'
import { loadPlaces } from '../index/places.ts'
import type { Suite } from './open.ts'

const opened = new WeakMap<Suite['base'], Directory>()

async function open({ base, manifest, config }: Suite): Promise<Directory> {
  const { createDirectory } = await import('@nexus/lib/directory/create')
  const directory =
    opened.get(base) ?? createDirectory(base, { manifest, subgraph: config.subgraph, splitsRanges: true })
  opened.set(base, directory)
  return directory
}

/** Pages name a feed by its nearest city, so cities are loaded before a row is searched or shown. */
async function withPlaces<Query extends MarketQuery<string>, Row>(
  list: (query: Query) => Promise<DirectoryPage<Row>>,
  query: Query,
  offerOf: (row: Row) => OfferSummary | null,
): Promise<DirectoryPage<Row>> {
  const keywords: Query['keywords'] = async offer => {
    await Promise.all(offer.feeds.map(loadPlaces))
    return query.keywords?.(offer) ?? ''
  }
  const page = await list(query.keywords ? { ...query, keywords } : query)
  const parts = page.rows.flatMap(row => offerOf(row)?.parts ?? [])
  await Promise.all(parts.map(({ untrusted }) => untrusted && loadPlaces(untrusted.feed)))
  return page
}

/** The lists of this site. All pages share one directory, whose code loads with the first list. */
export const directoryOf = (suite: Suite): Directory => ({
  offers: async (query = {}) => withPlaces((await open(suite)).offers, query, offer => offer),
  pools: async (query = {}) => withPlaces((await open(suite)).pools, query, pool => pool.firstOffer),
  holdings: async query => withPlaces((await open(suite)).holdings, query, holding => holding.offer),
  payouts: async (query = {}) => withPlaces((await open(suite)).payouts, query, payout => payout.offer),
  decisions: async query => (await open(suite)).decisions(query),
  rounds: async query => (await open(suite)).rounds(query),
})
