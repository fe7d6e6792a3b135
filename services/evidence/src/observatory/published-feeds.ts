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
export function publishedFeeds({ client }: Chain, coverPools: Hex): ReadFeed {
  const cache = new Map<Hex, FeedSpec | null>()
  let termsStore: Hex | undefined

  async function read(feedId: Hex): Promise<Hex | undefined> {
    termsStore ??= await client.readContract({
      address: await client.readContract({ address: coverPools, abi: coverPoolsAbi, functionName: 'products' }),
      abi: coverProductsAbi,
      functionName: 'termsStore',
    })
    const store = { address: termsStore, abi: termsStoreAbi }
    const block = await client.readContract({ ...store, functionName: 'feedPublishedIn', args: [feedId] })
    const [event] = await readEvents(client, {
      ...store,
      eventName: 'FeedPublished',
      args: { feedId },
      fromBlock: block,
      toBlock: block,
      strict: true,
    })
    return event?.args.specification
  }

  return async feedId => {
    const cached = cache.get(feedId)
    if (cached !== undefined) return cached
    const specification = await readChain(() => read(feedId))
    if (!specification)
      throw tryAgainError('feed-unavailable', `the endpoint does not give the event that published feed ${feedId}`)
    const spec = parseFeed(feedId, specification)
    cache.set(feedId, spec)
    return spec
  }
}
