/** How a deployed feed contract can mislead its readers. */
import type { StatedFeed } from '@nexus/evidence/scope/feeds/stated'
import { describeWindowLimits } from '@nexus/evidence/scope/feeds/window-limits'
import type { FeedSettings } from '../feed-contract.ts'
import { LIMITS_VERSION } from './rounds.ts'

export type Stated = readonly Pick<StatedFeed, 'feedId' | 'periods'>[]

/** Whether no quorum signs the feed for other windows than its periods. */
export const isRepeating = ({ feedId }: Pick<FeedSettings, 'feedId'>, stated: Stated): boolean =>
  stated.some(one => one.feedId === feedId && one.periods.length > 0)

/** @returns null if the feed repeats, or the contract takes windows of one length only */
export function describeOtherLengths(settings: FeedSettings, stated: Stated): string | null {
  const { address, windowLimits: limits } = settings
  if (isRepeating(settings, stated) || (limits && limits.minWindowSeconds === limits.maxWindowSeconds)) return null
  return `the feed contract ${address} answers with ${limits ? `any window of ${describeWindowLimits(limits)}` : 'a window of any length'}, and too few operators state that its feed repeats. If somebody sells a cover on its feed, its readers can get that season's value as the latest`
}

/** @returns null if the contract's round IDs are too far apart for that */
export const describeCountingDown = (settings: FeedSettings): string | null =>
  settings.version >= LIMITS_VERSION
    ? null
    : 'a reader that counts the round IDs of this contract down can get a period twice, once a value was revised'

/** Says for which windows a contract answers that has no other lengths. */
export const describeWindows = (settings: FeedSettings, stated: Stated): string =>
  settings.windowLimits && !isRepeating(settings, stated)
    ? `any window of ${describeWindowLimits(settings.windowLimits)}, whenever it starts`
    : 'only the periods of its feed'
