import type { Readable } from '@nexus/actions/reading'
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { isAddressEqual } from 'viem'
import { type IndexPin, readIndexPin } from './pin.ts'

/** Null for a feed that is no valid index of this network. Strangers write feeds, and could name any contract as their EAS. */
export function findOwnPin({ manifest }: Pick<Readable, 'manifest'>, feed: FeedSpec): IndexPin | null {
  try {
    const pin = readIndexPin(feed)
    const service = manifest.funding?.attestations
    return pin?.chainId === manifest.chainId && service && isAddressEqual(service, pin.attestations) ? pin : null
  } catch (error) {
    if (error instanceof NexusError && error.code === 'bad-index') return null
    throw error
  }
}
