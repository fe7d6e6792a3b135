import type { Asset } from '@nexus/actions/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { erc20Abi } from 'viem'
import { ordersAt } from '../../store/onchain/contract.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { maxLeftover, type Owed, readAll } from '../premiums/owed.ts'
import type { Sale } from '../premiums/sale-types.ts'

/** What waits for buyers with accounts of their own. @param sales one for each policy */
export async function readSingleOwed(
  { chain, network }: Pick<SellerDeps, 'chain' | 'network'>,
  sales: readonly Sale[],
  asset: Asset,
): Promise<Owed[]> {
  const [pools, orders] = [coverPoolsOf(network.manifest), ordersAt(network.manifest)]
  const people = [...new Map(sales.map(sale => [sale.holder, sale])).values()]
  const collectable = await readAll<bigint>(
    chain,
    sales.map(({ cover, holder }) => ({ ...pools, functionName: 'collectable', args: [BigInt(cover), holder] })),
  )
  const held = await readAll<bigint>(
    chain,
    people.flatMap(({ holder, recipientId }) => [
      { address: asset.address, abi: erc20Abi, functionName: 'balanceOf', args: [holder] },
      { ...orders, functionName: 'owedOf', args: [recipientId, asset.address] },
    ]),
  )
  const offers = Map.groupBy(sales, ({ holder }) => holder)
  const inPools = sales.flatMap((sale, n) => {
    const assets = collectable[n] ?? 0n
    return assets > maxLeftover([sale], asset) ? { recipientId: sale.recipientId, asset, assets, isInPool: true } : []
  })
  const inAccounts = people.flatMap(({ holder, recipientId }, n) => {
    const assets = (held[2 * n] ?? 0n) + (held[2 * n + 1] ?? 0n)
    return assets > maxLeftover(offers.get(holder) ?? [], asset) ? { recipientId, asset, assets, isInPool: false } : []
  })
  return [...inPools, ...inAccounts]
}
