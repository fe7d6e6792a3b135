/** What still needs the committee of an earlier generation. */

import { amountText, isListedAsset } from '@nexus/actions/asset'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { coverAt, openedPools, poolIdOf, tokenIdText, viewOfferPool } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { soldCovers } from '@nexus/cover/onchain/pools/sold'
import { openAssetsOf } from '@nexus/cover/runs/late'
import { listAwards } from '@nexus/governance/commons/fund'
import { readPayouts, readUnordered } from '@nexus/payments/payouts/duties/owed'
import { readWithoutRun } from '@nexus/payments/payouts/duties/runs'
import { readEach } from '@nexus/payments/store/onchain/contract'
import { type KnownOrder, knownOrders } from '@nexus/payments/store/onchain/known-orders'
import { readEvents } from '@nexus/runtime/events'
import type { Network } from '../network/network.ts'

export interface Work {
  text: string
  /** Unix seconds: when the last of it is due to end. That may have passed. */
  until: number
}

const count = (name: string, ends: readonly number[]): Work[] =>
  ends.length === 0 ? [] : [{ text: `${name}: ${ends.length}`, until: ends.reduce((a, b) => Math.max(a, b)) }]

/** Only the network's own tokens count: operators measure for no others. */
export async function listWork(network: Network, now: number): Promise<Work[]> {
  const orders = network.manifest.fiatOrders ? await knownOrders(network) : []
  const all = [
    listCovers(network, now),
    listOwed(network, orders, now),
    listPayments(network, orders, now),
    listMilestones(network, now),
  ]
  return (await Promise.all(all)).flat()
}

async function listCovers(network: Network, now: number): Promise<Work[]> {
  const poolIds = await openedPools(network, Object.values(network.manifest.assets))
  const pools = await Promise.all(poolIds.map(id => viewOfferPool(network, id)))
  const selling = pools.filter(pool => now < pool.endsAt && pool.juniorAssets + pool.seniorAssets > 0n)
  const sold = [...(await soldCovers(network)).keys()].map(tokenIdText).filter(id => poolIds.includes(poolIdOf(id)))
  const covers = await Promise.all(sold.map(id => coverAt(network, id)))
  const open = covers.filter(({ status, soldAssets }) => coverStatuses[status] === 'open' && soldAssets > 0n)
  return [
    ...count(
      'pools that have not ended',
      selling.map(pool => pool.endsAt),
    ),
    ...count(
      'open covers',
      open.map(cover => cover.offer.to),
    ),
  ]
}

async function listOwed(network: Network, orders: readonly KnownOrder[], now: number): Promise<Work[]> {
  const { officers } = network.manifest
  if (!officers) return []
  const { waiting, singles } = await readWithoutRun(network, officers, await readPayouts(network, officers.provider))
  return [...waiting, ...(await readUnordered(network, singles, orders))].map(({ assets, asset }) => ({
    text: `owed and not ordered: ${amountText(assets, asset)}`,
    until: now,
  }))
}

async function listPayments(network: Network, known: readonly KnownOrder[], now: number): Promise<Work[]> {
  const orders = known.filter(({ order }) => isListedAsset(network.manifest, order.asset))
  const paidIds = orders.filter(({ state }) => state === 'paid').map(one => one.orderId)
  const paid = paidIds.length > 0 ? await readEach(network, 'progressOf', paidIds) : []
  const runs = await readRuns(network)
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

export async function readRuns({ client, manifest }: Network) {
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
async function listMilestones(network: Network, now: number): Promise<Work[]> {
  const awards = network.manifest.earlier ? [] : await listAwards(network)
  return count(
    'milestones of the commons',
    awards.filter(one => one.isAwaiting && now < one.lapsesAt).map(one => one.lapsesAt),
  )
}
