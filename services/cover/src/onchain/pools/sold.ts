import { type Readable as Network, withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { poolIdOf } from './audit.ts'
import { readProductsOnFeed } from './products-on-feed.ts'

interface Readable {
  manifest: Network['manifest']
  client: Pick<Network['client'], 'getContractEvents' | 'readContract'>
}

/** A cover that somebody bought from a pool. */
export interface SoldCover {
  coverId: bigint
  /** The window, in unix seconds, half-open. */
  from: number
  to: number
}

const poolsOf = ({ manifest }: Readable) => {
  const address = manifest.contracts?.['CoverPools']
  return address && ({ address, abi: coverPoolsAbi } as const)
}

/** All covers that were ever bought and pay on a feed, oldest first. A basket has its whole period. */
export async function soldOn(network: Readable, feedId: Hex): Promise<SoldCover[]> {
  const { client, manifest } = network
  const pools = poolsOf(network)
  if (!pools) return []
  return withChainErrors(async () => {
    const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
    const products = await client.readContract({ ...pools, functionName: 'products' })
    const [ofFeed, sales] = await Promise.all([
      readProductsOnFeed(client, { products, fromBlock: manifest.deployedAtBlock, feedId }),
      readEvents(client, { ...range, ...pools, eventName: 'CoverBought' }),
    ])
    const covers = await Promise.all(
      [...new Set(sales.map(({ args }) => args.coverId))].map(async coverId => ({
        coverId,
        ...(await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })).offer,
      })),
    )
    return covers.flatMap(({ coverId, productId, from, to }) => (ofFeed.has(productId) ? [{ coverId, from, to }] : []))
  })
}

/** IDs of all covers that were ever bought, the newest first, with the transactions in which somebody was paid. */
export async function soldCovers(network: Readable): Promise<Map<bigint, Hex[]>> {
  const pools = poolsOf(network)
  if (!pools) return new Map()
  const range = { ...pools, fromBlock: BigInt(network.manifest.deployedAtBlock), strict: true } as const
  const [sales, payments] = await withChainErrors(() =>
    Promise.all([
      readEvents(network.client, { ...range, eventName: 'CoverBought' }),
      readEvents(network.client, { ...range, eventName: 'Collected' }),
    ]),
  )
  const sold = new Map(sales.reverse().map(({ args }) => [args.coverId, [] as Hex[]]))
  for (const { args, transactionHash } of payments) sold.get(args.id)?.push(transactionHash)
  return sold
}

/** The covers for which a settlement has made a payout due, collected or not. A refund of the premium is no payout. */
export async function readPayingCovers(network: Readable): Promise<Set<bigint>> {
  const pools = poolsOf(network)
  if (!pools) return new Set()
  const range = { ...pools, fromBlock: BigInt(network.manifest.deployedAtBlock), strict: true } as const
  const counted = await withChainErrors(() => readEvents(network.client, { ...range, eventName: 'ReadingCounted' }))
  return new Set(counted.filter(({ args }) => args.payoutWad > 0n).map(({ args }) => args.coverId))
}

/** The manager of the pool that sold a cover; null if no pool did. `readSeller` says whether it has consented. */
export async function managerOf(network: Readable, coverId: bigint): Promise<Address | null> {
  const pools = poolsOf(network)
  if (!pools) return null
  const { soldAssets } = await withChainErrors(() =>
    network.client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] }),
  )
  if (soldAssets === 0n) return null
  const args = [poolIdOf(coverId)] as const
  return (await withChainErrors(() => network.client.readContract({ ...pools, functionName: 'poolOf', args }))).manager
}
