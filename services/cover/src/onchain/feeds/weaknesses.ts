/** How a deployed feed contract can mislead its readers, and how to replace it. */
import type { StatedFeed } from '@nexus/evidence/scope/feeds/stated'
import { describeWindowLimits } from '@nexus/evidence/scope/feeds/window-limits'
import { DAY } from '@nexus/kit/time'
import type { FeedSettings } from '../feed-contract.ts'
import { LIMITS_VERSION } from './rounds.ts'

export interface FeedWeakness {
  risk: string
  remedy: string
}

type Stated = readonly Pick<StatedFeed, 'feedId' | 'periods'>[]

export const USE_REPEATING_FEED =
  'Add the feed under "feeds" in the network file, so that operators sign only its periods (docs/how-to/oracle.md)'

const SWITCH = "Then put the new address in place of the old one, in its readers and in the keeper's chain.indexRounds."

/** Whether no quorum signs the feed for other windows than its periods. */
export const isRepeating = ({ feedId }: Pick<FeedSettings, 'feedId'>, stated: Stated): boolean =>
  stated.some(one => one.feedId === feedId && one.periods.length > 0)

function describeReplacing(settings: FeedSettings, stated: Stated): string {
  const { feedId, maxAgeSeconds, minEql, acceptsProvisional } = settings
  const maxAgeDays = Number((maxAgeSeconds / DAY).toFixed(6))
  const command = `nexus feed open ${feedId} --max-age-days ${maxAgeDays} --min-eql ${minEql}${acceptsProvisional ? ' --provisional' : ''}`
  if (isRepeating(settings, stated)) return `Replace it with \`${command}\`. ${SWITCH}`
  return `${USE_REPEATING_FEED}. Or, if its readers take a window of one length whenever it starts, replace it with \`${command} --window LENGTH --any-start\`, where LENGTH is such as day or 90d. If the feed is not published, give its file in place of the ID. ${SWITCH}`
}

/** @returns null if the feed repeats, or the contract takes windows of one length only */
export function describeOtherLengths(settings: FeedSettings, stated: Stated): FeedWeakness | null {
  const { address, windowLimits: limits } = settings
  if (isRepeating(settings, stated) || (limits && limits.minWindowSeconds === limits.maxWindowSeconds)) return null
  return {
    risk: `the feed contract ${address} answers with ${limits ? `any window of ${describeWindowLimits(limits)}` : 'a window of any length'}, and too few operators state that its feed repeats. If somebody sells a cover on its feed, its readers can get that season's value as the latest`,
    remedy: describeReplacing(settings, stated),
  }
}

/** @returns null if the contract's round IDs are too far apart for that */
export const describeCountingDown = (settings: FeedSettings, stated: Stated): FeedWeakness | null =>
  settings.version >= LIMITS_VERSION
    ? null
    : {
        risk: 'a reader that counts the round IDs of this contract down can get a period twice, once a value was revised',
        remedy: describeReplacing(settings, stated),
      }

/** Says for which windows a contract answers that has no other lengths. */
export const describeWindows = (settings: FeedSettings, stated: Stated): string =>
  settings.windowLimits && !isRepeating(settings, stated)
    ? `any window of ${describeWindowLimits(settings.windowLimits)}, whenever it starts`
    : 'only the periods of its feed'
