/** Tells the officers of payouts and refunds of covers that have no order yet. A keeper does that only for lists. */
import { type Asset, amountText, assetAt } from '@nexus/cover/onchain/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { maxOf } from '@nexus/cover/onchain/pools/shares'
import { tryAgainError } from '@nexus/kit/errors'
import { type Chain, headOf } from '@nexus/runtime/chain'
import { readMulticall } from '@nexus/runtime/multicall'
import { erc20Abi } from 'viem'
import { currencyDecimals } from '../currency.ts'
import { setAlarm } from '../fiat-bridge/alarms.ts'
import { ordersAt } from '../fiat-bridge/contract.ts'
import { dustAssets } from '../payouts/chain.ts'
import type { SellerDeps } from './deps.ts'
import { findSales, type Sale } from './sales.ts'

/** Longer than a season and the wait for its evidence. */
const WATCH_MS = 2 * 366 * 86_400_000
/** About five requests. Each step takes a new head, because full nodes forget the state of old ones. */
const READS_AT_ONCE = 400

async function readAll<T>(chain: Chain, calls: readonly object[]): Promise<T[]> {
  const results: T[] = []
  for (let first = 0; first < calls.length; first += READS_AT_ONCE)
    for (const result of await readMulticall<T>(
      chain,
      await headOf(chain),
      calls.slice(first, first + READS_AT_ONCE),
    )) {
      if (result === undefined) throw tryAgainError('chain-refused', 'what a buyer is owed cannot be read')
      results.push(result)
    }
  return results
}

/** Rounding can leave up to one unit of her currency, which goes with her next payout. */
function sumPayable(sales: readonly Sale[], amounts: readonly bigint[], asset: Asset): bigint {
  const dust = dustAssets(asset)
  return sales.reduce((sum, { sumAssets, sumAmount, currency }, n) => {
    const unit = (sumAssets * 10n ** BigInt(currencyDecimals(currency))) / sumAmount
    const assets = amounts[n] ?? 0n
    return assets > dust || assets > maxOf(unit, dust / 20n) ? sum + assets : sum
  }, 0n)
}

async function readDue({ chain, network }: SellerDeps, sales: readonly Sale[], asset: Asset) {
  const [pools, orders] = [coverPoolsOf(network.manifest), ordersAt(network.manifest)]
  const ids = [...new Set(sales.map(({ cover }) => cover))]
  const covers = await readAll<{ status: number; payoutWad: bigint }>(
    chain,
    ids.map(id => ({ ...pools, functionName: 'coverOf', args: [BigInt(id)] })),
  )
  const paying = new Set(
    covers.flatMap(({ status, payoutWad }, n) => (coverStatuses[status] !== 'open' || payoutWad > 0n ? ids[n] : [])),
  )
  const due = sales.filter(({ cover }) => paying.has(cover))
  const people = [...new Map(due.map(sale => [sale.holder, sale])).values()]
  const collectable = await readAll<bigint>(
    chain,
    due.map(({ cover, holder }) => ({ ...pools, functionName: 'collectable', args: [BigInt(cover), holder] })),
  )
  const held = await readAll<bigint>(
    chain,
    people.flatMap(({ holder, recipientId }) => [
      { address: asset.address, abi: erc20Abi, functionName: 'balanceOf', args: [holder] },
      { ...orders, functionName: 'owedOf', args: [recipientId, asset.address] },
    ]),
  )
  const owed = people.map((_, n) => (held[2 * n] ?? 0n) + (held[2 * n + 1] ?? 0n))
  return { inPools: sumPayable(due, collectable, asset), inAccounts: sumPayable(people, owed, asset) }
}

export function createPayoutWatch(deps: SellerDeps): () => Promise<void> {
  const { store, network, clock, config } = deps
  /** By token: what waited in the pools at the last look, and since when it has not fallen. */
  const waiting = new Map<string, { assets: bigint; sinceMs: number }>()
  return async () => {
    const nowMs = clock.nowMs()
    const sales = findSales(
      store,
      "state IN ('covered', 'unclear', 'closed') AND purchase <> '' AND sinceMs > ?",
      nowMs - WATCH_MS,
    )
    const problems: string[] = []
    for (const [address, group] of Map.groupBy(sales, sale => sale.asset)) {
      const asset = await assetAt(network, address)
      const { inPools, inAccounts } = await readDue(deps, group, asset)
      const last = waiting.get(address)
      const sinceMs = last?.assets && inPools >= last.assets ? last.sinceMs : nowMs
      waiting.set(address, { assets: inPools, sinceMs })
      if (nowMs - sinceMs >= config.lateMs)
        problems.push(`buyers can collect ${amountText(inPools, asset)}, and no keeper does it for them`)
      if (inAccounts > 0n)
        problems.push(
          `buyers are owed ${amountText(inAccounts, asset)}: ${config.initiator} runs nexus fiat order --approver ${config.approver}, who then runs nexus fiat approve`,
        )
    }
    setAlarm(deps, 'premium-payouts-due', problems.join('. ') || null)
  }
}
