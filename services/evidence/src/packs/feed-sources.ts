import type { FeedSpec } from '@nexus/kit/feed'
import { partsOf } from '../../../../oracles/shared/parts.ts'

/** The source that reads several others. */
export const PLAN = 'plan'

/** The dataset that stands in for the feed's own; null if the feed has none. */
export const fallbackOf = ({ source }: FeedSpec): string | null =>
  typeof source.options['fallback'] === 'string' ? source.options['fallback'] : null

/** The datasets that a feed reads, each with the address that the feed names for it. A plan's `source.dataset` is no dataset's name. */
export function datasetsOf(feed: FeedSpec): { name: string; address: unknown }[] {
  const { adapter, dataset, options } = feed.source
  if (adapter === PLAN) return [...partsOf(options)].map(([name, own]) => ({ name, address: own['address'] }))
  const fallback = fallbackOf(feed)
  return [{ name: dataset, address: options['address'] }, ...(fallback ? [{ name: fallback, address: null }] : [])]
}
