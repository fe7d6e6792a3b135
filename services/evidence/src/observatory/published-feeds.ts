import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { fromHex, type Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf, feedSpecSchema } from '@nexus/kit/feed'
import { type Chain, readChain } from '@nexus/runtime/chain'
import { readEvents } from '@nexus/runtime/events'

/** Null: the published bytes are no feed specification. Anyone can publish any bytes. @throws NexusError retryable */
export type ReadFeed = (feedId: Hex) => Promise<FeedSpec | null>

function parseFeed(feedId: Hex, specification: Hex): FeedSpec | null {
  try {
    const spec = feedSpecSchema.parse(JSON.parse(new TextDecoder().decode(fromHex(specification))))
    return feedIdOf(spec) === feedId ? spec : null // a pack names its feed by the hash of the canonical form
  } catch {
    return null
  }
}

/** Reads the specifications of feeds from the terms store behind `coverPools`, each once. */
export function publishedFeeds(chain: Chain, coverPools: Hex): ReadFeed {
  const { client } = chain
  return storedFeeds(chain, async () =>
    client.readContract({
      address: await client.readContract({ address: coverPools, abi: coverPoolsAbi, functionName: 'products' }),
      abi: coverProductsAbi,
      functionName: 'termsStore',
    }),
  )
}

/** The same for a terms store that is found in another way. */
export function storedFeeds({ client }: Chain, findStore: () => Promise<Hex>): ReadFeed {
  const cache = new Map<Hex, FeedSpec | null>()
  let termsStore: Hex | undefined

  /** Feeds are often published together, so it keeps all that the block has. */
  async function readBlockOf(feedId: Hex): Promise<void> {
    termsStore ??= await findStore()
    const store = { address: termsStore, abi: termsStoreAbi }
    const block = await client.readContract({ ...store, functionName: 'feedPublishedIn', args: [feedId] })
    const events = await readEvents(client, {
      ...store,
      eventName: 'FeedPublished',
      fromBlock: block,
      toBlock: block,
      strict: true,
    })
    for (const { args } of events) cache.set(args.feedId, parseFeed(args.feedId, args.specification))
  }

  return async feedId => {
    if (!cache.has(feedId)) await readChain(() => readBlockOf(feedId))
    const spec = cache.get(feedId)
    if (spec === undefined)
      throw tryAgainError('feed-unavailable', `the endpoint does not give the event that published feed ${feedId}`)
    return spec
  }
}
