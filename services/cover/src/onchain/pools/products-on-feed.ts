import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { type EventClient, readEvents } from '@nexus/runtime/events/read'
import { type Address, decodeAbiParameters, getAbiItem, type Hex } from 'viem'

const basketInputs = getAbiItem({ abi: coverProductsAbi, name: 'publishBasket' }).inputs

/** The IDs of the products that pay on a feed, and of the baskets that have one of them as a part. */
export async function readProductsOnFeed(
  client: EventClient,
  { products, fromBlock, feedId }: { products: Address; fromBlock: number; feedId: Hex },
): Promise<Set<Hex>> {
  const range = { address: products, abi: coverProductsAbi, fromBlock: BigInt(fromBlock), strict: true } as const
  const published = await readEvents(client, { ...range, eventName: 'ProductPublished', args: { feedId } })
  const ids = new Set(published.map(({ args }) => args.productId))
  if (ids.size === 0) return ids
  for (const { args } of await readEvents(client, { ...range, eventName: 'BasketPublished' })) {
    const [{ parts }] = decodeAbiParameters(basketInputs, args.basket)
    if (parts.some(({ productId }) => ids.has(productId))) ids.add(args.productId)
  }
  return ids
}
