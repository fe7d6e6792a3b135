import type { FeedSpec } from '@nexus/kit/feed'

/** The source that reads several others. */
export const PLAN = 'plan'

/** The dataset that stands in for the feed's own; null if the feed has none. */
export const fallbackOf = ({ source }: FeedSpec): string | null =>
  typeof source.options['fallback'] === 'string' ? source.options['fallback'] : null
