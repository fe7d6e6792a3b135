/** Tells the officers of payouts and refunds of covers that have no order yet. A keeper does that only for lists. */

import { amountText, assetAt } from '@nexus/actions/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { coverStatuses, type PoolCover } from '@nexus/cover/onchain/pools/settle'
import { setAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { moneyText } from '../../formats/currency.ts'
import { recipientIdOf } from '../../formats/orders/order.ts'
import { findPayees } from '../../people/register/payees.ts'
import type { Vault } from '../../people/vault/types.ts'
import { parseOrder } from '../../store/batches.ts'
import { countsOf, orderOf } from '../../store/orders.ts'
import { sumOf } from '../local-currency/amounts.ts'
import { findMinAmount } from '../local-currency/minimum.ts'
import type { PolicyKey } from '../local-currency/offer-rates.ts'
import { policyMoney } from '../local-currency/policy-money.ts'
import { listRests } from '../local-currency/rests.ts'
import { findOffer } from '../offers/records.ts'
import { readSingleOwed } from '../single-orders/single-owed.ts'
import { isBought } from '../status.ts'
import type { SellerDeps } from './deps.ts'
import { readGroupOwed } from './groups/owed.ts'
import { type Owed, readAll } from './owed.ts'
import { findSales, listSoldCovers } from './sales.ts'

type WatchDeps = Pick<SellerDeps, 'store' | 'chain' | 'network' | 'clock' | 'config' | 'account' | 'currency'>

/** Longer than a season and the wait for its evidence. */
const WATCH_MS = 2 * 366 * 86_400_000
const PAGE = 400
/** So many people are enough for an alarm. The others are looked at once these have their orders. */
const MAX_DUE = 1_000
const HELD = "state IN ('covered', 'unclear', 'closed') AND (purchase <> '' OR boughtMs IS NOT NULL) AND sinceMs > ?"

/** @returns for each sold cover that pays, a text that changes with its result. The book answers for a closed one */
async function readResults({ store, chain, network }: WatchDeps): Promise<Map<Hex, string>> {
  const offers = listSoldCovers(store).map(cover => ({ cover, offer: findOffer(store, cover) }))
  const open = offers.flatMap(({ cover, offer }) => (offer?.isClosed ? [] : cover))
  const pools = coverPoolsOf(network.manifest)
  const read = await readAll<PoolCover>(
    chain,
    open.map(id => ({ ...pools, functionName: 'coverOf', args: [BigInt(id)] })),
  )
  const results = new Map<Hex, string>()
  for (const { cover, offer } of offers) {
    const live = read[open.indexOf(cover)]
    const amounts = [
      offer?.payoutWad,
      offer?.refundAssets,
      offer?.compensationAssets,
      live?.payoutWad,
      live?.compensationAssets,
    ]
    if (amounts.some(Boolean) || (live && coverStatuses[live.status] !== 'open'))
      results.set(cover, [...amounts, live?.status, offer?.outcome].join())
  }
  return results
}

/** The people whose orders have come back, from this bridge or another provider. @param seen orders to leave out, which it adds to */
function findReturned(store: Store, seen: Set<Hex>): Hex[] {
  const rows = store.all<{ orderId: Hex; terms: string }>(
    `SELECT order_id AS orderId, '' AS terms FROM fiat_orders WHERE state = 'returned' UNION ALL
     SELECT orderId, terms FROM payments JOIN payout_orders ON paymentId = id
     WHERE state = 'refused' AND NOT EXISTS (SELECT 1 FROM fiat_orders WHERE order_id = orderId)`,
  )
  return rows.flatMap(({ orderId, terms }) => {
    if (seen.has(orderId)) return []
    seen.add(orderId)
    return (terms ? parseOrder(terms) : orderOf(store, orderId))?.order.recipientId ?? []
  })
}

/** No officer can order less than the provider's minimum until her cover pays more, or ends. */
function awaitsMore(store: Store, policy: PolicyKey): boolean {
  const minAmount = findMinAmount(store)
  if (minAmount === 0n || findOffer(store, policy.cover)?.outcome !== 'open') return false
  const { outstandingAmount, pendingAmount } = policyMoney(store, policy)
  return outstandingAmount > pendingAmount && outstandingAmount - pendingAmount < minAmount
}

async function readOwed(deps: WatchDeps, people: readonly Hex[], results: ReadonlyMap<Hex, string>): Promise<Owed[]> {
  const { store, network, clock } = deps
  const sales = people
    .flatMap(recipientId => findSales(store, `recipientId = ? AND ${HELD}`, recipientId, clock.nowMs() - WATCH_MS))
    .filter(sale => results.has(sale.cover) && (!sale.groupId || isBought(sale)))
  // A top-up is a further sale of the same policy.
  const policies = new Map(sales.map(sale => [sale.cover + sale.recipientId, sale]))
  const owed: Owed[] = []
  for (const [address, some] of Map.groupBy(policies.values(), sale => sale.asset)) {
    const asset = await assetAt(network, address)
    const { members = [], singles = [] } = Object.groupBy(some, sale => (sale.groupId ? 'members' : 'singles'))
    owed.push(
      ...(await readGroupOwed(
        deps,
        members.filter(sale => !awaitsMore(store, sale)),
        asset,
      )),
      ...(await readSingleOwed(deps, singles, asset)),
    )
  }
  return owed
}

/** No officer can order for a person who is held, dead or erased. Her money stays owed, and raises no alarm. */
async function keepPayable<T extends { recipientId: Hex }>(
  { store, config }: WatchDeps,
  openPeople: (() => Vault) | undefined,
  due: T[],
): Promise<T[]> {
  if (!openPeople || due.length === 0) return due
  const vault = openPeople()
  const ids = due
    .flatMap(({ recipientId }) => findSales(store, 'recipientId = ?', recipientId))
    .flatMap(({ payee }) => vault.get(payee) ?? [])
    .map(({ person }) => vault.recipientKey(person))
  const payees = await findPayees(store, vault, new Set(ids))
  const payable = new Set(payees.flatMap(({ id, held }) => (held ? [] : recipientIdOf({ ...config, id }))))
  return due.filter(({ recipientId }) => payable.has(recipientId))
}

/** It looks at a buyer when her cover's result changes or her order comes back, and then until she is owed nothing. */
function createOwedSearch(deps: WatchDeps, openPeople: (() => Vault) | undefined) {
  const { store, clock } = deps
  const watched = new Set<Hex>()
  const returned = new Set<Hex>()
  /** By cover whose buyers are being gone through: the last one. */
  const cursors = new Map<Hex, string>()
  let lastResults = new Map<Hex, string>()

  function nextBuyers(cover: Hex, after: string): Hex[] {
    const sql = `SELECT recipientId FROM sales WHERE cover = ? AND recipientId > ? AND ${HELD} ORDER BY recipientId LIMIT ${PAGE}`
    const people = store
      .all<{ recipientId: Hex }>(sql, cover, after, clock.nowMs() - WATCH_MS)
      .map(row => row.recipientId)
    const last = people[PAGE - 1]
    if (last) cursors.set(cover, last)
    else cursors.delete(cover)
    return [...new Set(people)]
  }

  return async () => {
    const results = await readResults(deps)
    for (const [cover, result] of results) if (lastResults.get(cover) !== result) cursors.set(cover, '')
    lastResults = results
    for (const person of findReturned(store, returned)) watched.add(person)
    const waiting = [...watched]
    const due: Owed[] = []
    while (due.length < MAX_DUE) {
      const [cursor] = cursors
      if (waiting.length === 0 && !cursor) break
      const people =
        waiting.length === 0 && cursor
          ? nextBuyers(...cursor).filter(one => !watched.has(one))
          : waiting.splice(0, PAGE)
      for (const person of people) watched.add(person) // a failed read forgets nobody
      const owed = await readOwed(deps, people, results)
      const stillOwed = new Set(owed.map(one => one.recipientId))
      for (const person of people) if (!stillOwed.has(person)) watched.delete(person)
      const { inPools = [], collected = [] } = Object.groupBy(owed, one => (one.isInPool ? 'inPools' : 'collected'))
      due.push(...inPools, ...(await keepPayable(deps, openPeople, collected)))
      await new Promise(setImmediate)
    }
    return { due, isComplete: waiting.length + cursors.size === 0 }
  }
}

export function createPayoutWatch(deps: WatchDeps, openPeople?: () => Vault): () => Promise<void> {
  const { store, clock, config } = deps
  const searchOwed = createOwedSearch(deps, openPeople)
  /** By token: what waited in the pools at the last look, and since when it has not fallen. */
  let waiting = new Map<string, { assets: bigint; sinceMs: number }>()
  let rests: { orders: string; list: ReturnType<typeof listRests> } | undefined
  return async () => {
    const { due, isComplete } = await searchOwed()
    const nowMs = clock.nowMs()
    const before = waiting
    waiting = new Map()
    const problems: string[] = []
    for (const [address, asset] of new Map(due.map(one => [one.asset.address, one.asset]))) {
      const sum = (isInPool: boolean) =>
        sumOf(
          due.filter(one => one.asset.address === address && one.isInPool === isInPool),
          'assets',
        )
      const text = (assets: bigint) => `${isComplete ? '' : 'at least '}${amountText(assets, asset)}`
      const [inPools, inAccounts] = [sum(true), sum(false)]
      const last = before.get(address)
      const sinceMs = last?.assets && inPools >= last.assets ? last.sinceMs : nowMs
      waiting.set(address, { assets: inPools, sinceMs })
      if (nowMs - sinceMs >= config.lateMs)
        problems.push(`buyers can collect ${text(inPools)}, and no keeper does it for them`)
      if (inAccounts > 0n)
        problems.push(
          `buyers are owed ${text(inAccounts)}: ${config.initiator} runs nexus fiat order for the approver ${config.approver}, who then runs nexus fiat approve`,
        )
    }
    const orders = JSON.stringify(countsOf(store))
    if (rests?.orders !== orders) rests = { orders, list: listRests(store) }
    const rest = sumOf(
      await keepPayable(
        deps,
        openPeople,
        rests.list.filter(one => one.restAmount >= findMinAmount(store) || !awaitsMore(store, one)),
      ),
      'restAmount',
    )
    if (rest > 0n)
      problems.push(
        `buyers got today's value, and are owed the rest of ${moneyText(rest, deps.currency)}: order it when you can pay it`,
      )
    setAlarm(deps, 'premium-payouts-due', problems.join('. ') || null)
  }
}
