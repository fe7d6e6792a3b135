/** Feed contracts of earlier releases answer with a window of any length. */
import type { StatedFeed } from '@nexus/evidence/scope/feeds/stated'
import { DAY } from '@nexus/kit/time'
import type { FeedSettings } from '../feed-contract.ts'

/**
 * Says why a contract can answer for another window than its readers expect, and how to replace it.
 * @param repeating the feeds that operators sign only for their periods
 * @returns null if the contract has limits, or its feed repeats
 */
export function describeAnyWindow(
  { address, feedId, windowLimits, maxAgeSeconds, minEql, acceptsProvisional }: FeedSettings,
  repeating: readonly Pick<StatedFeed, 'feedId'>[],
): { risk: string; remedy: string } | null {
  if (windowLimits || repeating.some(one => one.feedId === feedId)) return null
  const maxAgeDays = Number((maxAgeSeconds / DAY).toFixed(6))
  const command = `nexus feed open ${feedId} --window LENGTH --max-age-days ${maxAgeDays} --min-eql ${minEql}${acceptsProvisional ? ' --provisional' : ''}`
  return {
    risk: `the feed contract ${address} answers with a window of any length. If somebody sells a cover on its feed, its readers get that season's value as the latest`,
    remedy: `Replace it with \`${command}\`, where LENGTH is the window that they expect, such as day or 90d. If the feed is not published, give its file in place of the ID. Then put the new address in place of the old one, in its readers and in the keeper's chain.indexRounds.`,
  }
}
