import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { CoverWindow } from '@nexus/evidence/scope/rules'
import { type EventClient, readEvents } from '@nexus/runtime/events'
import { decodeAbiParameters, getAbiItem, type Hex, type PublicClient } from 'viem'
import { reading } from '../reading.ts'
import { coverIdOf, tokenIdText } from './read.ts'

const OPEN = 0
const [poolTerms] = getAbiItem({ abi: coverPoolsAbi, name: 'open' }).inputs

export interface OfferOnFeed extends CoverWindow {
  coverId: Hex
  soldAssets: bigint
}

export interface OffersOnFeedQuery {
  coverPools: Hex
  fromBlock: number
  feedId: Hex
}

/** The open covers of a feed that are sold, or can still be sold. They decide which windows operators may sign. */
export function offersOnFeed(
  client: EventClient & Pick<PublicClient, 'readContract' | 'getBlock'>,
  { coverPools, fromBlock, feedId }: OffersOnFeedQuery,
): Promise<OfferOnFeed[]> {
  const pools = { address: coverPools, abi: coverPoolsAbi } as const
  const range = { fromBlock: BigInt(fromBlock), strict: true } as const
  return reading(async () => {
    const products = {
      address: await client.readContract({ ...pools, functionName: 'products' }),
      abi: coverProductsAbi,
    } as const
    const [published, opened, { timestamp }] = await Promise.all([
      readEvents(client, { ...products, ...range, eventName: 'ProductPublished', args: { feedId } }),
      readEvents(client, { ...pools, ...range, eventName: 'PoolOpened' }),
      client.getBlock(),
    ])
    const productIds = new Set(published.map(({ args }) => args.productId))
    const found: OfferOnFeed[] = []
    for (const { args, blockNumber } of opened) {
      const pool = {
        id: tokenIdText(args.poolId),
        asset: args.asset.toLowerCase() as Hex,
        openedInBlock: Number(blockNumber),
      }
      const [{ offers }] = decodeAbiParameters([poolTerms], args.terms)
      for (const [index, { productId, from, to, waitingSeconds }] of offers.entries()) {
        if (!productIds.has(productId)) continue
        const coverId = coverIdOf(pool.id, index)
        const { status, soldAssets } = await client.readContract({
          ...pools,
          functionName: 'coverOf',
          args: [BigInt(coverId)],
        })
        if (status !== OPEN || (soldAssets === 0n && from - waitingSeconds <= timestamp)) continue
        const { paysAnyReading } = await client.readContract({
          ...products,
          functionName: 'productOf',
          args: [productId],
        })
        found.push({ coverId, feedId, from, to, paysAnyReading, pool, soldAssets })
      }
    }
    return found
  })
}
