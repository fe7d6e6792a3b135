/** Whom age may erase. An erased person cannot be paid, so the chain must show that nothing can come to her. */

import { assetAt } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { coverAt, coverPoolsOf, isCoverId, poolHoldings, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { accountOf, isSameOfficers, sourceIdOf } from '@nexus/cover/runs/groups'
import { findGroup, listOrigins } from '@nexus/cover/runs/history'
import { unreadList } from '@nexus/cover/runs/list'
import { readOwed as readShares } from '@nexus/cover/runs/owed'
import type { RunsView } from '@nexus/cover/runs/view'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { recipientIdOf } from '../formats/orders/order.ts'
import { listMemberLists, readRuns } from '../payouts/runs/view.ts'
import type { KeptEntry, Vault } from '../people/vault/types.ts'
import { dustAssets, readOrders } from '../store/onchain/chain.ts'
import { readInbox, readOwed } from '../store/onchain/contract.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'
import { listAccountOwners } from './single-orders/owners.ts'

/** `untraced`: the chain has never seen her account under these officers, so it may be another. */
export type Retention = 'recent' | 'covered' | 'owed' | 'untraced'

export interface ExpiryRequest {
  /** Accounts that are owed the rest of a promise, which the chain does not fund. */
  owed?: ReadonlySet<Hex>
  /** With it, members of groups who have no account of their own cost no request. */
  store?: Store
  before: string
  initiator: Address
  approver: Address
  /** In lower case: the accounts on lists that can still pay. The chain has only the hash of a list. */
  listed: ReadonlySet<string>
}

/** So long after its end, a false "paid" or false evidence can still bring her money. */
const CORRECTION_SECONDS = 90 * DAY

/** The covers that each account has ever got. */
async function readReceived({ client, manifest }: SenderNetwork): Promise<Map<Address, Set<Hex>>> {
  const received = new Map<Address, Set<Hex>>()
  if (!manifest.contracts?.['CoverPools']) return received
  const range = { ...coverPoolsOf(manifest), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const transfers = await withChainErrors(() =>
    Promise.all([
      readEvents(client, { ...range, eventName: 'TransferSingle' }),
      readEvents(client, { ...range, eventName: 'TransferBatch' }),
    ]),
  )
  for (const { args } of transfers.flat())
    for (const id of ('ids' in args ? args.ids : [args.id]).filter(isCoverId))
      received.set(args.to, (received.get(args.to) ?? new Set<Hex>()).add(tokenIdText(id)))
  return received
}

function memoize<T>(read: (id: Hex) => Promise<T>): (id: Hex) => Promise<T> {
  const known = new Map<Hex, Promise<T>>()
  return id => {
    const value = known.get(id) ?? read(id)
    known.set(id, value)
    return value
  }
}

/** Why each member of the officers' groups must stay; null if her groups are done with her. @throws NexusError `list-unread` */
async function examineGroups(
  network: SenderNetwork,
  vault: Vault,
  view: RunsView,
  { initiator, approver, listed }: ExpiryRequest,
  endedBy: number,
) {
  const officers = { initiator, approver }
  const reasons = new Map<Hex, Retention | null>()
  for (const origin of [...listOrigins(view, officers), ...listMemberLists(vault, officers)]) {
    const group = findGroup(view, officers, origin.id)
    const cover = group && (await coverAt(network, group.cover))
    const account = accountOf(view.payoutRuns, { ...officers, id: sourceIdOf(origin) })
    const isCovered = cover ? coverStatuses[cover.status] === 'open' : listed.has(account.toLowerCase())
    const ordered = [...view.runs.values()].flatMap(({ run }) => (isSameOfficers(run, officers) ? run.asset : []))
    const assets = group
      ? [(await describePool(network, poolIdOf(group.cover))).asset.address]
      : new Set([...Object.values(network.manifest.assets), ...ordered])
    for (const asset of assets) {
      const dust = dustAssets(await assetAt(network, asset))
      const { members, unread, shortAssets } = await readShares(view, { ...officers, asset }, origin)
      if (unread[0]) throw unreadList(unread[0])
      for (const [id, { owedAssets, lines }] of members) {
        const isUnsettled = lines.some(({ state, isFunded }) => state !== 'paid' && !isFunded)
        if (isCovered) reasons.set(id, 'covered')
        else if (owedAssets > dust || shortAssets > 0n || isUnsettled) reasons.set(id, 'owed')
        else if ((cover && cover.offer.to >= endedBy) || lines.some(({ run }) => run.answerBy >= endedBy))
          reasons.set(id, reasons.get(id) ?? 'recent')
        else if (cover || lines.length > 0) reasons.set(id, reasons.get(id) ?? null)
      }
    }
  }
  return reasons
}

/** @returns the entries that may go, and how many people stay for each reason */
export async function findExpired(network: SenderNetwork, vault: Vault, request: ExpiryRequest) {
  const { before, initiator, approver, listed, owed, store } = request
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  const endedBy = Math.min(Date.parse(before) / 1_000, Number(timestamp) - CORRECTION_SECONDS)
  const byPayee = Map.groupBy((await readOrders(network)).values(), ({ order }) => order.payee)
  const received = await readReceived(network)
  const view = await readRuns(network)
  const inGroups = view && (await examineGroups(network, vault, view, request, endedBy))
  const owners = store && (await listAccountOwners({ store, vault, network }, view, request))
  const readCover = memoize(id => coverAt(network, id))
  const readPool = memoize(id => describePool(network, id))
  const readAsset = memoize(address => assetAt(network, address))

  async function examineAccount(recipientId: Hex, ordered: readonly Address[]): Promise<Retention | null> {
    if (owed?.has(recipientId)) return 'owed'
    const account = await readInbox(network, recipientId)
    if (listed.has(account.toLowerCase())) return 'covered'
    const assets = new Set([...Object.values(network.manifest.assets), ...ordered])
    for (const id of received.get(account) ?? []) {
      const { status, offer } = await readCover(id)
      if (coverStatuses[status] === 'open') return 'covered'
      const { asset } = await readPool(poolIdOf(id))
      const holdings = await poolHoldings(network, account, [id])
      if (holdings.some(({ collectableAssets }) => collectableAssets > dustAssets(asset))) return 'owed'
      if (offer.to >= endedBy) return 'recent'
      assets.add(asset.address)
    }
    for (const asset of assets)
      if ((await readOwed(network, recipientId, asset)) > dustAssets(await readAsset(asset))) return 'owed'
    return received.has(account) || ordered.length > 0 ? null : 'untraced'
  }

  async function examine(person: string, entries: readonly KeptEntry[]): Promise<Retention | null> {
    if (entries.some(({ at }) => at >= before)) return 'recent'
    const orders = entries.flatMap(({ payee }) => byPayee.get(payee) ?? [])
    if (orders.some(({ state }) => state === 'open')) return 'owed'
    const id = vault.recipientKey(person)
    const own = recipientIdOf({ initiator, approver, id })
    const inGroup = inGroups?.get(id)
    if (inGroup) return inGroup
    if (inGroup === null && owners?.has(id) === false && orders.length === 0) return owed?.has(own) ? 'owed' : null
    for (const recipientId of new Set([own, ...orders.map(({ order }) => order.recipientId)])) {
      const ordered = orders.flatMap(({ order }) => (order.recipientId === recipientId ? order.asset : []))
      const reason = await examineAccount(recipientId, ordered)
      if (reason && !(reason === 'untraced' && inGroup === null)) return reason
    }
    return orders.some(({ order }) => order.answerBy >= endedBy) ? 'recent' : null
  }

  const readPeople = () => Map.groupBy(vault.all(), ({ person }) => person)
  const reasons = new Map<string, Retention | null>()
  for (const [person, entries] of readPeople()) reasons.set(person, await examine(person, entries))
  const kept: Record<Retention, number> = { recent: 0, covered: 0, owed: 0, untraced: 0 }
  const expired: KeptEntry[] = []
  // She may have bought a cover while the chain was read.
  for (const [person, entries] of readPeople()) {
    const reason = entries.some(({ at }) => at >= before) ? 'recent' : reasons.get(person)
    if (reason === null) expired.push(...entries)
    else kept[reason ?? 'recent']++
  }
  return { expired, kept }
}
