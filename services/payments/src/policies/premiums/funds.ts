import { withChainErrors } from '@nexus/actions/reading'
import { approveCall, nextApproval } from '@nexus/chain/token'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { type Address, encodeFunctionData, erc20Abi, maxUint256 } from 'viem'
import type { SellerDeps } from './deps.ts'
import type { Sale } from './sale-types.ts'
import { findSales } from './sales.ts'

/** More than any pool can take. Some tokens keep allowances in 96 bits. */
const UNLIMITED = 2n ** 95n

/** The sales whose transaction has not taken its tokens and its part of the offer yet. */
export const findUnminedSales = ({ store, calls }: Pick<SellerDeps, 'store' | 'calls'>): Sale[] =>
  store
    .all<{ purchase: string }>("SELECT DISTINCT purchase FROM sales WHERE state = 'buying'")
    .filter(({ purchase }) => calls.get(purchase)?.success !== true)
    .flatMap(({ purchase }) => findSales(store, 'purchase = ?', purchase))
    .filter(({ state }) => state === 'buying')

/** Whether the pools can take the account's tokens. If not, it has that approved. They take only from whoever calls them. */
export async function ensureAllowance({ network, account, sender }: SellerDeps, asset: Address): Promise<boolean> {
  const pools = coverPoolsOf(network.manifest).address
  const allowance = await withChainErrors(() =>
    network.client.readContract({ address: asset, abi: erc20Abi, functionName: 'allowance', args: [account, pools] }),
  )
  if (allowance >= UNLIMITED) return true
  const assets = nextApproval(allowance, maxUint256)
  sender.submit({
    key: `approve-pools:${asset}:${assets > 0n ? 'all' : 'none'}`,
    to: asset,
    data: encodeFunctionData(approveCall(asset, pools, assets)),
  })
  return false
}

/** What some sales of one cover will take. */
export interface Reserved extends Pick<Sale, 'cover' | 'asset' | 'groupId' | 'sumAssets' | 'priceAssets'> {
  count: number
}

/** For all who were asked or have paid, and whose purchase is not mined. */
export function listReserved(deps: Pick<SellerDeps, 'store' | 'calls'>): Reserved[] {
  const fields = 'cover, asset, groupId, sumAssets, priceAssets'
  const waiting = deps.store
    .all<Omit<Reserved, 'sumAssets' | 'priceAssets'> & Record<'sumAssets' | 'priceAssets', string>>(
      `SELECT ${fields}, count(*) AS count FROM sales WHERE id IN (SELECT id FROM sales WHERE state IN ('asked', 'paid')) GROUP BY ${fields}`,
    )
    .map(row => ({
      ...row,
      sumAssets: BigInt(row.sumAssets) * BigInt(row.count),
      priceAssets: BigInt(row.priceAssets) * BigInt(row.count),
    }))
  return [...waiting, ...findUnminedSales(deps).map(sale => ({ ...sale, count: 1 }))]
}
