/** Buys a cover for each buyer's own account of FiatOrders, as sellers without PayoutRuns do. */

import { withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { encodeFunctionData, type Hex } from 'viem'
import type { SellerDeps } from '../premiums/deps.ts'
import type { Sale } from '../premiums/sale-types.ts'
import { findSales, total } from '../premiums/sales.ts'
import { submitPurchase } from '../premiums/submit.ts'
import { isBought } from '../status.ts'

const MAX_BATCH = 50
const MAX_GATHER_MS = 60_000
const MAX_BALANCES = 500

/** People enter their PINs one by one. While others are being asked, a purchase waits for them: by default for a minute. */
export function takeSingleSales({ store, clock, config }: SellerDeps, cover: Hex): Sale[] {
  const paid = findSales(store, "state = 'paid' AND cover = ? ORDER BY sinceMs, id", cover)
  const waitedMs = Math.abs(clock.nowMs() - (paid[0]?.sinceMs ?? 0))
  if (paid.length >= MAX_BATCH || waitedMs >= Math.min(6 * config.confirmMs, MAX_GATHER_MS)) return paid
  return findSales(store, "state = 'asked' AND cover = ? LIMIT 1", cover).length > 0 ? [] : paid
}

export function buySingleCovers(deps: SellerDeps, cover: Hex, sales: readonly Sale[]): void {
  for (let n = 0; n < sales.length; n += MAX_BATCH) {
    const batch = sales.slice(n, n + MAX_BATCH)
    const args = [BigInt(cover), batch.map(({ sumAssets }) => sumAssets), batch.map(({ holder }) => holder)] as const
    submitPurchase(deps, batch, encodeFunctionData({ abi: coverPoolsAbi, functionName: 'buyMany', args }))
  }
}

/** What her account holds once this sale is bought. The cover that she had before says nothing about a top-up. */
function assetsAfter(store: Store, { id, recipientId, cover, sumAssets }: Sale): bigint {
  const others = findSales(store, 'recipientId = ? AND cover = ? AND id <> ?', recipientId, cover, id)
  return total(others.filter(isBought), 'sumAssets') + sumAssets
}

/** The sales whose buyers hold their covers. */
export async function findSingleHolders(
  { store, network }: SellerDeps,
  cover: Hex,
  sales: readonly Sale[],
): Promise<Set<Sale>> {
  const insured = new Set<Sale>()
  for (let first = 0; first < sales.length; first += MAX_BALANCES) {
    const some = sales.slice(first, first + MAX_BALANCES)
    const held = await withChainErrors(() =>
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

export async function holdsSingleCover(
  { store, chain, network }: SellerDeps,
  sale: Sale,
  blockNumber: bigint,
): Promise<boolean> {
  const args = [sale.holder, BigInt(sale.cover)] as const
  const held = await readChain(() =>
    chain.client.readContract({ ...coverPoolsOf(network.manifest), functionName: 'balanceOf', args, blockNumber }),
  )
  return held >= assetsAfter(store, sale)
}
