/** Tells the officers of payouts and refunds of covers that have no order yet. A keeper does that only for lists. */

import { type Asset, amountText, assetAt } from '@nexus/cover/onchain/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { maxOf, minOf } from '@nexus/cover/onchain/pools/shares'
import { tryAgainError } from '@nexus/kit/errors'
import { type Chain, headOf } from '@nexus/runtime/chain'
import { readMulticall } from '@nexus/runtime/multicall'
import { erc20Abi, type Hex } from 'viem'
import { currencyDecimals, moneyText } from '../currency.ts'
import { setAlarm } from '../fiat-bridge/alarms.ts'
import { ordersAt } from '../fiat-bridge/contract.ts'
import { recipientIdOf } from '../fiat-bridge/order.ts'
import type { Vault } from '../fiat-bridge/vault-types.ts'
import { dustAssets } from '../payouts/chain.ts'
import { findPayees, listRecipientKeys } from '../register/payees.ts'
import { sumOf } from '../shillings/amounts.ts'
import { listRests } from '../shillings/rests.ts'
import type { SellerDeps } from './deps.ts'
import type { Sale } from './sale-types.ts'
import { findSales } from './sales.ts'

type WatchDeps = Pick<SellerDeps, 'store' | 'chain' | 'network' | 'clock' | 'config' | 'account' | 'currency'>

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

/** Rounding can leave up to one unit of her currency for each offer. @param sales one for each of her offers */
const maxLeftover = (sales: readonly Sale[], asset: Asset): bigint =>
  sales.reduce((sum, { sumAssets, sumAmount, currency }) => {
    const unit = (sumAssets * 10n ** BigInt(currencyDecimals(currency))) / sumAmount
    return sum + minOf(dustAssets(asset), maxOf(unit, dustAssets(asset) / 20n))
  }, 0n)

async function readDue({ chain, network }: WatchDeps, sales: readonly Sale[], asset: Asset) {
  const [pools, orders] = [coverPoolsOf(network.manifest), ordersAt(network.manifest)]
  const ids = [...new Set(sales.map(({ cover }) => cover))]
  const covers = await readAll<{ status: number; payoutWad: bigint }>(
    chain,
    ids.map(id => ({ ...pools, functionName: 'coverOf', args: [BigInt(id)] })),
  )
  const paying = new Set(
    covers.flatMap(({ status, payoutWad }, n) => (coverStatuses[status] !== 'open' || payoutWad > 0n ? ids[n] : [])),
  )
  // A top-up is a further sale of the same policy.
  const policies = new Map(sales.map(sale => [sale.cover + sale.holder, sale]))
  const due = [...policies.values()].filter(({ cover }) => paying.has(cover))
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
  const offers = Map.groupBy(due, ({ holder }) => holder)
  const inPools = due.map((sale, n) => ({ own: [sale], assets: collectable[n] ?? 0n }))
  const accounts = people.map(({ holder, recipientId }, n) => ({
    recipientId,
    own: offers.get(holder) ?? [],
    assets: (held[2 * n] ?? 0n) + (held[2 * n + 1] ?? 0n),
  }))
  const isDue = ({ own, assets }: (typeof inPools)[number]) => assets > maxLeftover(own, asset)
  return { inPools: sumOf(inPools.filter(isDue), 'assets'), accounts: accounts.filter(isDue) }
}

/** No officer can order for a person who is held, dead or erased. Her money stays owed, and raises no alarm. */
async function keepPayable<T extends { recipientId: Hex }>(
  { store, config }: WatchDeps,
  openPeople: (() => Vault) | undefined,
  due: T[],
): Promise<T[]> {
  if (!openPeople || due.length === 0) return due
  const vault = openPeople()
  const toRecipient = (id: Hex) => recipientIdOf({ ...config, id })
  const wanted = new Set(due.map(({ recipientId }) => recipientId))
  const ids = new Set(listRecipientKeys(store, vault).filter(id => wanted.has(toRecipient(id))))
  const payable = new Set(
    (await findPayees(store, vault, ids)).flatMap(({ id, held }) => (held ? [] : toRecipient(id))),
  )
  return due.filter(({ recipientId }) => payable.has(recipientId))
}

export function createPayoutWatch(deps: WatchDeps, openPeople?: () => Vault): () => Promise<void> {
  const { store, network, clock, config } = deps
  /** By token: what waited in the pools at the last look, and since when it has not fallen. */
  const waiting = new Map<string, { assets: bigint; sinceMs: number }>()
  return async () => {
    const nowMs = clock.nowMs()
    const sales = findSales(
      store,
      "state IN ('covered', 'unclear', 'closed') AND (purchase <> '' OR boughtMs IS NOT NULL) AND sinceMs > ?",
      nowMs - WATCH_MS,
    )
    const problems: string[] = []
    for (const [address, group] of Map.groupBy(sales, sale => sale.asset)) {
      const asset = await assetAt(network, address)
      const { inPools, accounts } = await readDue(deps, group, asset)
      const inAccounts = sumOf(await keepPayable(deps, openPeople, accounts), 'assets')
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
    const rest = sumOf(await keepPayable(deps, openPeople, listRests(store)), 'restAmount')
    if (rest > 0n)
      problems.push(
        `buyers got today's value, and are owed the rest of ${moneyText(rest, deps.currency)}: order it when you can pay it`,
      )
    setAlarm(deps, 'premium-payouts-due', problems.join('. ') || null)
  }
}
