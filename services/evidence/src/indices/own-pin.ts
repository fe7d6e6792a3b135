import type { Readable } from '@nexus/actions/reading'
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { isAddressEqual } from 'viem'
import { type IndexPin, readIndexPin } from './pin.ts'

/** Null for a feed that is no valid index of this network. Strangers write feeds, and could name contracts whose answers they control. */
export function findOwnPin({ manifest }: Pick<Readable, 'manifest'>, feed: FeedSpec): IndexPin | null {
  try {
    const pin = readIndexPin(feed)
    const service = manifest.funding?.attestations
    if (pin?.chainId !== manifest.chainId || !service) return null
    const isOwn =
      isAddressEqual(service, pin.attestations) &&
      isAddressEqual(manifest.registry, pin.registry) &&
      isAddressEqual(manifest.termsStore, pin.termsStore)
    return isOwn ? pin : null
  } catch (error) {
    if (error instanceof NexusError && error.code === 'bad-index') return null
    throw error
  }
}
