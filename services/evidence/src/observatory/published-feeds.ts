import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { fromHex, type Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf, feedSpecSchema } from '@nexus/kit/feed'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import { queues } from '@nexus/runtime/service/queues'
import { readFeedEvents } from '../onchain/feed-events.ts'
import { readTermsStore } from '../onchain/terms-store.ts'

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
export const publishedFeeds = (chain: Chain, coverPools: Hex): ReadFeed =>
  storedFeeds(chain, () => readTermsStore(chain, coverPools))

/** The same for a terms store that is found in another way. */
export function storedFeeds({ client, config }: Chain, findStore: () => Promise<Hex>): ReadFeed {
  const cache = new Map<Hex, FeedSpec | null>()
  const inTurn = queues()
  let termsStore: Hex | undefined
  const firstBlock = BigInt('fromBlock' in config ? Number(config.fromBlock) : 0) // each service that reads feeds has this setting
  /** All feeds before this block are in the cache, on a chain where they are searched for. */
  let fromBlock = firstBlock

  /** Feeds are often published together, so it keeps all that it comes across. */
  async function readBlocksOf(feedId: Hex): Promise<void> {
    if (cache.has(feedId)) return
    termsStore ??= await findStore()
    const store = { address: termsStore, abi: termsStoreAbi }
    const block = await client.readContract({ ...store, functionName: 'feedPublishedIn', args: [feedId] })
    const search = { client, chainId: config.chainId, termsStore, fromBlock, wantsOthers: true }
    const events = await readFeedEvents(search, feedId, block)
    for (const { args } of events) cache.set(args.feedId, parseFeed(args.feedId, args.specification))
    fromBlock = (cache.has(feedId) && events.at(-1)?.blockNumber) || firstBlock
  }

  return async feedId => {
    if (!cache.has(feedId)) await inTurn('', () => readChain(() => readBlocksOf(feedId)))
    const spec = cache.get(feedId)
    if (spec === undefined)
      throw tryAgainError('feed-unavailable', `the endpoint does not give the event that published feed ${feedId}`)
    return spec
  }
}
