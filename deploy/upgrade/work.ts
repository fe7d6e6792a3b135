/** What still needs the committee of an earlier generation. */

import { amountText, isListedAsset } from '@nexus/actions/asset'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { accountsAt, isSameOfficers } from '@nexus/cover/runs/groups'
import { isTaken, openAssetsOf } from '@nexus/cover/runs/late'
import { listAwards } from '@nexus/governance/commons/fund'
import { isProvider, type Payout, readPayouts, readUnordered } from '@nexus/payments/payouts/duties/owed'
import { readWithoutRun } from '@nexus/payments/payouts/duties/runs'
import { ordersAt, readEach } from '@nexus/payments/store/onchain/contract'
import { type KnownOrder, knownOrders } from '@nexus/payments/store/onchain/known-orders'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'
import { listOpenItems, type OpenItem } from './open-pools.ts'

export interface Work {
  text: string
  /** Unix seconds: when the last of it is due to end. That may have passed. */
  until: number
}

type Run = Awaited<ReturnType<typeof readRuns>>[number]

interface Payments {
  orders: readonly KnownOrder[]
  runs: readonly Run[]
}

const MAX_NAMED_POOLS = 5

const count = (name: string, ends: readonly number[]): Work[] =>
  ends.length === 0 ? [] : [{ text: `${name}: ${ends.length}`, until: ends.reduce((a, b) => Math.max(a, b)) }]

/**
 * Only the network's own tokens count: operators measure for no others.
 * @param otherPoolsUntil as for `listOpenItems`
 * @returns also, in words, what is open and does not count, since a stranger could put off the retirement with it
 */
export async function readWork(
  network: DeployedNetwork,
  now: number,
  otherPoolsUntil?: number,
): Promise<{ work: Work[]; ignored: string[] }> {
  const { manifest } = network
  const [items, orders, runs, payouts] = await Promise.all([
    listOpenItems(network, now, otherPoolsUntil),
    manifest.fiatOrders ? knownOrders(network) : [],
    readRuns(network),
    manifest.officers ? readPayouts(network, manifest.officers.provider) : [],
  ])
  const { own, others } = splitPayments(network, { orders, runs }, payouts)
  const [owed, payments, milestones, otherPayments] = await Promise.all([
    listOwed(network, orders, payouts, now),
    listPayments(network, own, now),
    listMilestones(network, now),
    listPayments(network, others, now),
  ])
  const endsOf = (kind: OpenItem['kind']) =>
    items.filter(one => one.isAwaited && one.kind === kind).map(one => one.endsAt)
  return {
    work: [
      ...count('pools that have not ended', endsOf('sales')),
      ...count('open covers', endsOf('cover')),
      ...owed,
      ...payments,
      ...milestones,
    ],
    ignored: [
      ...describePools(items.filter(one => !one.isAwaited)),
      ...otherPayments.map(({ text }) => `other people's ${text}`),
    ],
  }
}

export const listWork = async (network: DeployedNetwork, now: number, otherPoolsUntil?: number): Promise<Work[]> =>
  (await readWork(network, now, otherPoolsUntil)).work

/** The largest come first, so that a flood of small pools cannot hide a real one. */
function describePools(items: readonly OpenItem[]): string[] {
  const texts = [...Map.groupBy(items, one => one.pool)]
    .map(([pool, own]) => ({ pool, assets: own.reduce((sum, one) => sum + one.insuredAssets, 0n) }))
    .sort((a, b) => Number(b.assets - a.assets))
    .map(({ pool, assets }) => `pool ${pool.poolId}, which insures ${amountText(assets, pool.asset)}`)
  const rest = texts.length - MAX_NAMED_POOLS
  return rest > 0 ? [...texts.slice(0, MAX_NAMED_POOLS), `smaller pools: ${rest}`] : texts
}

/** A payment is the network's own if it pays its buyers, or its provider has taken it. Naming that provider is not enough: anyone can. */
function splitPayments(
  { manifest }: DeployedNetwork,
  { orders, runs }: Payments,
  payouts: readonly Payout[],
): Record<'own' | 'others', Payments> {
  const { officers } = manifest
  const inboxes = new Set(payouts.map(({ to }) => to))
  const isOwnProvider = (account: Address) => officers && isProvider(manifest, officers.provider, account)
  // An order in tokens is paid at once, without its provider, but it is never in flight and cannot be reversed.
  const isOwnOrder = ({ order, state }: KnownOrder) =>
    (state !== 'open' && isOwnProvider(order.provider)) ||
    inboxes.has(accountsAt(ordersAt(manifest).address)(order.recipientId))
  const isOwnRun = (one: Run) =>
    (isTaken(one) && isOwnProvider(one.run.provider)) || (officers && isSameOfficers(one.run, officers))
  return {
    own: { orders: orders.filter(isOwnOrder), runs: runs.filter(isOwnRun) },
    others: { orders: orders.filter(one => !isOwnOrder(one)), runs: runs.filter(one => !isOwnRun(one)) },
  }
}

async function listOwed(
  network: DeployedNetwork,
  orders: readonly KnownOrder[],
  payouts: readonly Payout[],
  now: number,
): Promise<Work[]> {
  const { officers } = network.manifest
  if (!officers) return []
  const { waiting, singles } = await readWithoutRun(network, officers, payouts)
  return [...waiting, ...(await readUnordered(network, singles, orders))].map(({ assets, asset }) => ({
    text: `owed and not ordered: ${amountText(assets, asset)}`,
    until: now,
  }))
}

async function listPayments(network: DeployedNetwork, { orders: known, runs }: Payments, now: number): Promise<Work[]> {
  const orders = known.filter(({ order }) => isListedAsset(network.manifest, order.asset))
  const paidIds = orders.filter(({ state }) => state === 'paid').map(one => one.orderId)
  const paid = paidIds.length > 0 ? await readEach(network, 'progressOf', paidIds) : []
  const answers = [
    ...orders.filter(({ state }) => state === 'open' || state === 'sent').map(one => one.order.answerBy),
    ...runs.filter(one => openAssetsOf(one) > 0n).map(one => one.run.answerBy),
  ]
  const releases = [...paid.map(([, , , releaseAt]) => releaseAt), ...runs.map(one => one.progress.releaseAt)]
  return [
    ...count('payments in flight', answers),
    ...count(
      'payments that can be reversed',
      releases.filter(at => now < at),
    ),
  ]
}

export async function readRuns({ client, manifest }: DeployedNetwork) {
  if (!manifest.payoutRuns) return []
  const contract = { address: manifest.payoutRuns, abi: payoutRunsAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const opened = await readEvents(client, { ...contract, eventName: 'RunOpened', fromBlock, strict: true })
  return Promise.all(
    opened
      .filter(({ args }) => isListedAsset(manifest, args.run.asset))
      .map(async ({ args: { runId, run } }) => ({
        runId,
        run,
        progress: await client.readContract({ ...contract, functionName: 'progressOf', args: [runId] }),
      })),
  )
}

/** The commons read only the first generation's registry. */
async function listMilestones(network: DeployedNetwork, now: number): Promise<Work[]> {
  const awards = network.manifest.earlier ? [] : await listAwards(network)
  return count(
    'milestones of the commons',
    awards.filter(one => one.isAwaiting && now < one.lapsesAt).map(one => one.lapsesAt),
  )
}
