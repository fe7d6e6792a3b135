import type { Asset } from '@nexus/actions/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readAccount } from '../../local-currency/account-orders.ts'
import { ROUNDING_ASSETS, sumOf } from '../../local-currency/amounts.ts'
import { dueAssets } from '../../offers/shares.ts'
import type { SellerDeps } from '../deps.ts'
import { maxLeftover, type Owed, readAll } from '../owed.ts'
import type { Sale } from '../sale-types.ts'

function unorderedAssets(store: Store, { recipientId, cover }: Sale): bigint {
  const { holdings, orders } = readAccount(store, recipientId)
  const { offer, sumAssets = 0n } = holdings.find(one => one.cover === cover) ?? {}
  if (!offer) return 0n // she is looked at again when it has been read
  const ordered = orders.flatMap(({ known, parts }) => (known.state === 'returned' ? [] : parts))
  return (
    dueAssets(offer, sumAssets).totalAssets -
    sumOf(
      ordered.filter(part => part.cover === cover),
      'assets',
    )
  )
}

/** The book has each member's part. The chain only says whether her group has collected it. @param sales one for each policy */
export async function readGroupOwed(
  { store, chain, network }: Pick<SellerDeps, 'store' | 'chain' | 'network'>,
  sales: readonly Sale[],
  asset: Asset,
): Promise<Owed[]> {
  const due = sales
    .map(sale => ({ sale, assets: unorderedAssets(store, sale) }))
    .filter(({ sale, assets }) => assets > maxLeftover([sale], asset))
  const groups = [...new Map(due.map(({ sale }) => [sale.holder, sale.cover]))]
  const pools = coverPoolsOf(network.manifest)
  const collectable = await readAll<bigint>(
    chain,
    groups.map(([holder, cover]) => ({ ...pools, functionName: 'collectable', args: [BigInt(cover), holder] })),
  )
  const uncollected = new Map(groups.map(([holder], n) => [holder, collectable[n] ?? 0n]))
  return due.map(({ sale: { recipientId, holder }, assets }) => {
    const isInPool = (uncollected.get(holder) ?? 0n) + ROUNDING_ASSETS >= assets
    return { recipientId, asset, assets, isInPool }
  })
}
