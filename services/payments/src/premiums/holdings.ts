import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { reading } from '@nexus/cover/onchain/reading'
import type { Store } from '@nexus/runtime/sqlite'
import type { Hex } from 'viem'
import { isBought } from '../policies/status.ts'
import type { SellerDeps } from './deps.ts'
import type { Sale } from './sale-types.ts'
import { findSales, total } from './sales.ts'

const MAX_BALANCES = 500

/** What her account holds once this sale is bought. The cover that she had before says nothing about a top-up. */
export function assetsAfter(store: Store, { id, recipientId, cover, sumAssets }: Sale): bigint {
  const others = findSales(store, 'recipientId = ? AND cover = ? AND id <> ?', recipientId, cover, id)
  return total(others.filter(isBought), 'sumAssets') + sumAssets
}

/** The sales whose buyers hold their covers. A database that was restored from a backup does not know its last purchases. */
export async function findInsured(
  { store, network }: SellerDeps,
  cover: Hex,
  sales: readonly Sale[],
): Promise<Set<Sale>> {
  const insured = new Set<Sale>()
  for (let first = 0; first < sales.length; first += MAX_BALANCES) {
    const some = sales.slice(first, first + MAX_BALANCES)
    const held = await reading(() =>
      network.client.readContract({
        ...coverPoolsOf(network.manifest),
        functionName: 'balanceOfBatch',
        args: [some.map(({ holder }) => holder), some.map(() => BigInt(cover))],
      }),
    )
    for (const [n, sale] of some.entries()) if ((held[n] ?? 0n) >= assetsAfter(store, sale)) insured.add(sale)
  }
  return insured
}
