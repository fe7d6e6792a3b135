/** A rehearsal on a node. The seller's file stays with the seller: the node sends its indexes, and they are compared here. */
import { trimDecimal } from '@nexus/kit/decimal'
import { verificationError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { type Rehearsal, summarise, windowText } from '../rehearsal/result.ts'
import type { SoldFeed } from '../rehearsal/sold-feeds.ts'
import { askNodePatiently } from './client.ts'
import { MAX_FEEDS, MAX_SEASONS, type StudioAnswer } from './protocol.ts'

/** @returns one rehearsal for each offer @throws NexusError `other-feeds`, and as `askNode` */
export async function rehearseOnNode(nodeUrls: readonly string[], offers: SoldFeed[][]): Promise<Rehearsal[]> {
  // A request has room for a few feeds only, so each goes as an offer of its own.
  const singles = offers.flat().map(sold => [sold])
  const answers: StudioAnswer<'rehearsal'> = []
  for (let start = 0; start < singles.length; start += MAX_FEEDS)
    answers.push(
      ...(await askNodePatiently(nodeUrls, 'rehearsal', { offers: singles.slice(start, start + MAX_FEEDS) })),
    )
  return offers.map((parts, n) => {
    const feeds = answers.splice(0, parts.length).flatMap((results, part) => results.map(one => ({ ...one, part })))
    if (parts.every(({ feed }, part) => feeds.some(one => one.part === part && one.feedId === feedIdOf(feed))))
      return summarise(feeds)
    throw verificationError('other-feeds', `the node did not rehearse every feed of offer ${n}: use another node`)
  })
}

/** A season of the back-test, with its index as decimal text. */
export interface PricedSeason extends Window {
  value: string
}

/** A back-test has the value that a long table looks up, and not the share that its feed gives. */
function withoutTable(feed: FeedSpec): FeedSpec {
  const { table, tableDecimals, payout: _, ...params } = feed.params
  const decimals = Number(tableDecimals)
  return table ? { ...feed, decimals, params: { ...params, decimals, payout: table } } : feed
}

/** @returns how many seasons the node's source shares with the back-test @throws NexusError `history-differs` */
export async function compareSeasons(
  nodeUrls: readonly string[],
  feed: FeedSpec,
  priced: readonly PricedSeason[],
): Promise<number> {
  const seasons = priced.slice(-MAX_SEASONS)
  if (seasons.length === 0) return 0
  const values = await askNodePatiently(nodeUrls, 'seasons', {
    feed: withoutTable(feed),
    windows: seasons.map(({ from, to }) => ({ from, to })),
  })
  const shared = seasons.flatMap((season, n) => {
    const live = values[n]
    return live ? { ...season, live } : []
  })
  const differing = shared.filter(({ value, live }) => trimDecimal(value) !== trimDecimal(live))
  const last = differing.at(-1)
  if (last === undefined) return shared.length
  throw verificationError(
    'history-differs',
    `the operators' "${feed.source.dataset}" differs from your file in ${differing.length} of ${shared.length} seasons: ` +
      `for ${windowText(last.from, last.to)} it gives ${last.live}, and your file ${last.value}. Price the cover on the operators' data`,
  )
}
