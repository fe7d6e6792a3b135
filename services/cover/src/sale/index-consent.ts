/** A cover on an index over rails is sold only when no member can leave it any more. */
import type { Readable } from '@nexus/actions/reading'
import { hasConsent, readConsents } from '@nexus/evidence/indices/consent'
import { findOwnPin } from '@nexus/evidence/indices/own-pin'
import type { IndexMember, IndexPin } from '@nexus/evidence/indices/pin'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { IndexStop } from './check-index.ts'

/** A revocation from this time on comes too late for a window that begins at `from`. */
export const earliestSaleAt = (from: number, { noticeDays }: Pick<IndexPin, 'noticeDays'>): number =>
  from - noticeDays * DAY

/** The members that would not count for a window that begins at `from`, as things stand. */
export async function listAbsentMembers(
  { client, manifest }: Readable,
  feed: FeedSpec,
  { attestations, noticeDays, members }: IndexPin,
  from: number,
): Promise<IndexMember[]> {
  const query = { attestations, indexFeedId: feedIdOf(feed), fromBlock: BigInt(manifest.deployedAtBlock) }
  const consents = await Promise.all(members.map(({ rail }) => readConsents(client, { ...query, rail })))
  return members.filter((_, n) => !hasConsent(consents[n] ?? [], { from }, noticeDays))
}

/** @param from when the last window on this feed begins @param saleAt the time of the sale */
export async function findConsentStop(
  network: Readable,
  feed: FeedSpec,
  { from, saleAt }: { from: number; saleAt: number },
): Promise<IndexStop | null> {
  const pin = findOwnPin(network, feed)
  if (!pin) return { code: 'member-absent', remedy: 'Its index names no members of this network: choose another offer' }
  const absent = await listAbsentMembers(network, feed, pin, from)
  if (absent.length > 0) {
    const names = absent.map(({ variable, rail }) => `${variable} (the rail with the timelock ${rail})`).join(', ')
    const remedy = `It waits for ${names}. A rail has joined once its proposal \`nexus rail join-index ${feedIdOf(feed)}\` is executed, which needs its vote and the seats' consent`
    return { code: 'member-absent', remedy }
  }
  const earliest = earliestSaleAt(from, pin)
  return saleAt < earliest ? { code: 'before-notice', remedy: `Buy it from ${formatUtcSeconds(earliest)}` } : null
}
