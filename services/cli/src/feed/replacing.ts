import type { FeedSettings } from '@nexus/cover/onchain/feed-contract'
import { isRepeating, type Stated } from '@nexus/cover/onchain/feeds/weaknesses'
import { DAY } from '@nexus/kit/time'

export const USE_REPEATING_FEED =
  'Add the feed under "feeds" in the network file, so that operators sign only its periods (docs/how-to/oracle.md)'

const SWITCH = "Then put the new address in place of the old one, in its readers and in the keeper's chain.indexRounds."

/** Says how to replace a feed contract that can mislead its readers. */
export function describeReplacing(settings: FeedSettings, stated: Stated): string {
  const { feedId, maxAgeSeconds, minEql, acceptsProvisional } = settings
  const maxAgeDays = Number((maxAgeSeconds / DAY).toFixed(6))
  const command = `nexus feed open ${feedId} --max-age-days ${maxAgeDays} --min-eql ${minEql}${acceptsProvisional ? ' --provisional' : ''}`
  if (isRepeating(settings, stated)) return `Replace it with \`${command}\`. ${SWITCH}`
  return `${USE_REPEATING_FEED}. Or, if its readers take a window of one length whenever it starts, replace it with \`${command} --window LENGTH --any-start\`, where LENGTH is such as day or 90d. If the feed is not published, give its file in place of the ID. ${SWITCH}`
}
