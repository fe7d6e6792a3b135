import type { FeedSpec } from '@nexus/kit/feed'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { useEvidenceWords } from './words.ts'

async function readTolerances(suite: Suite, feedId: Hex) {
  const { listStatedFeeds } = await import('@nexus/evidence/scope/feeds/stated')
  return (await listStatedFeeds(suite)).find(one => one.feedId === feedId)?.tolerances ?? []
}

/** Says how far a quorum can shift a value of a repeating feed unseen. Only such a feed has an edition like "each day". */
export const Tolerance = ({ feed, feedId }: { feed: FeedSpec; feedId: Hex }) =>
  feed.datasetVersion.startsWith('each ') ? <StatedTolerance feedId={feedId} /> : null

function StatedTolerance({ feedId }: { feedId: Hex }) {
  const { say, locale } = useEvidenceWords()
  const { data = [] } = useLive(`tolerance ${feedId}`, suite => readTolerances(suite, feedId))
  if (data.length === 0) return null
  const amounts = data.map(one => (one === null ? say('tolerance.default') : formats.number(locale, one)))
  return <p className="source">{say('tolerance', { amount: amounts.join(' / ') })}</p>
}
