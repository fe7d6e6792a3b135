import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { fromHex } from '@nexus/kit/canonical'
import { NexusError, verificationError } from '@nexus/kit/errors'
import { type FeedSpec, feedSpecSchema } from '@nexus/kit/feed'
import type { Hex } from 'viem'
import { readFeedEvents } from './feed-events.ts'

export interface PublishedFeed {
  feedId: Hex
  /** The bytes whose hash is the ID. */
  specification: Hex
  spec: FeedSpec
}

/**
 * A feed as the terms store published it; null if nobody did.
 * @throws NexusError `bad-feed`: anybody can publish any bytes
 */
export async function publishedFeed({ client, manifest }: Readable, feedId: Hex): Promise<PublishedFeed | null> {
  const store = { address: manifest.termsStore, abi: termsStoreAbi } as const
  const block = await unlessRefused(() =>
    client.readContract({ ...store, functionName: 'feedPublishedIn', args: [feedId] }),
  )
  if ('refusal' in block) return null
  const { chainId, termsStore, deployedAtBlock } = manifest
  const [event] = await withChainErrors(() =>
    readFeedEvents({ client, chainId, termsStore, fromBlock: BigInt(deployedAtBlock) }, feedId, block.value),
  )
  if (!event) return null
  const { specification } = event.args
  return { feedId, specification, spec: feedSpecOf(feedId, fromHex(specification)) }
}

/** @throws NexusError `bad-feed` */
export function feedSpecOf(feedId: Hex, specification: Uint8Array): FeedSpec {
  try {
    return feedSpecSchema.parse(JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(specification)))
  } catch (cause) {
    throw verificationError('bad-feed', `the specification that was published as feed ${feedId} cannot be read`, {
      reason: (cause as Error).message,
    })
  }
}

/** For lists: one feed that nobody can read must not hide the others. */
export function unlessUnreadable(error: unknown): null {
  if (error instanceof NexusError && error.code === 'bad-feed') return null
  throw error
}

/** Null for a feed that is not published, or unreadable. */
export const readFeed = async (network: Readable, feedId: Hex): Promise<FeedSpec | null> =>
  (await publishedFeed(network, feedId).catch(unlessUnreadable))?.spec ?? null

export function cachedFeedReader(network: Readable): (feedId: Hex) => Promise<FeedSpec | null> {
  const feeds = new Map<Hex, Promise<FeedSpec | null>>()
  return feedId => {
    const feed = feeds.get(feedId) ?? readFeed(network, feedId)
    feeds.set(feedId, feed)
    return feed
  }
}
