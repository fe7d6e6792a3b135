import { withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { CoverWindow } from '@nexus/evidence/scope/rules'
import { type EventClient, readEvents } from '@nexus/runtime/events/read'
import type { Hex, PublicClient } from 'viem'
import type { Windows } from './basket.ts'
import { readCoverPartsAt } from './parts.ts'
import { decodePoolTerms } from './pool-terms.ts'
import { readProductsOnFeed } from './products-on-feed.ts'
import { coverIdOf, tokenIdText } from './read.ts'

const OPEN = 0

export interface OfferOnFeed extends CoverWindow {
  coverId: Hex
  soldAssets: bigint
  /** Those of an any-reading product. Pools of the first version state none. */
  windows?: Windows
}

export interface OffersOnFeedQuery {
  coverPools: Hex
  fromBlock: number
  feedId: Hex
}

/** The open covers of a feed that are sold, or can still be sold. They decide which windows operators may sign. A basket is listed once for each part on the feed. */
export function offersOnFeed(
  client: EventClient & Pick<PublicClient, 'readContract' | 'getBlock'>,
  { coverPools, fromBlock, feedId }: OffersOnFeedQuery,
): Promise<OfferOnFeed[]> {
  const pools = { address: coverPools, abi: coverPoolsAbi } as const
  const range = { fromBlock: BigInt(fromBlock), strict: true } as const
  return withChainErrors(async () => {
    const products = await client.readContract({ ...pools, functionName: 'products' })
    const [productIds, opened, { timestamp }] = await Promise.all([
      readProductsOnFeed(client, { products, fromBlock, feedId }),
      readEvents(client, { ...pools, ...range, eventName: 'PoolOpened' }),
      client.getBlock(),
    ])
    const found: OfferOnFeed[] = []
    for (const { args, blockNumber } of opened) {
      const pool = {
        id: tokenIdText(args.poolId),
        asset: args.asset.toLowerCase() as Hex,
        openedInBlock: Number(blockNumber),
      }
      for (const [index, offer] of decodePoolTerms(args.terms).offers.entries()) {
        if (!productIds.has(offer.productId)) continue
        const coverId = coverIdOf(pool.id, index)
        const { status, soldAssets } = await client.readContract({
          ...pools,
          functionName: 'coverOf',
          args: [BigInt(coverId)],
        })
        if (status !== OPEN || (soldAssets === 0n && offer.from - offer.waitingSeconds <= timestamp)) continue
        const { parts } = await readCoverPartsAt(client, coverPools, offer, { products })
        for (const { from, to, product, windows } of parts.filter(part => part.product.feedId === feedId)) {
          const { paysAnyReading } = product
          found.push({ coverId, feedId, from, to, paysAnyReading, pool, soldAssets, ...(windows && { windows }) })
        }
      }
    }
    return found
  })
}
