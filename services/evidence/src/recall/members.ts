import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { type IndexMember, readIndexPin } from '../indices/pin.ts'

/** Lists the feeds whose evidence an index over rails needs. Any other feed has none, and neither has an index that nobody can measure. */
export function listMemberFeeds(feed: FeedSpec): readonly IndexMember[] {
  try {
    return readIndexPin(feed)?.members ?? []
  } catch (error) {
    if (error instanceof NexusError && error.code === 'bad-index') return []
    throw error
  }
}
