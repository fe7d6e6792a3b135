/**
 * The rests that a seller owes after payments of today's value. Their tokens are spent, so only the seller's published rates and its
 * orders and runs show them.
 */

import type { Readable } from '@nexus/actions/reading'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { perOwner } from '@nexus/cover/runs/cache'
import { accountsAt, isSameOfficers, type Officers } from '@nexus/cover/runs/groups'
import type { GroupRecord, RunRecord } from '@nexus/cover/runs/history'
import { readReference } from '@nexus/cover/runs/order'
import { runsOf } from '@nexus/cover/runs/reader'
import { isReturnedWhole, readLines, type StatedLine } from '@nexus/cover/runs/states'
import { fetchBlob, readLists } from '@nexus/cover/runs/stores'
import type { RunsView } from '@nexus/cover/runs/view'
import { max, sum } from '@nexus/kit/bigint'
import { tryAgainError } from '@nexus/kit/errors'
import type { Address, Hex } from 'viem'
import { currencyDecimals } from '../../formats/currency.ts'
import { currencyCode } from '../../formats/orders/order.ts'
import { orderableRest, roundingAmount, toAmount } from '../../policies/local-currency/amounts.ts'
import type { OfferRate } from '../../policies/local-currency/offer-rates.ts'
import { fetchRates, ratePath } from '../../policies/local-currency/rate-file.ts'
import { ordersAt } from '../../store/onchain/contract.ts'
import type { SenderNetwork } from '../../store/onchain/known-orders.ts'
import { knownOrders } from '../../store/onchain/known-orders.ts'
import { isProvider, listAccounts, readPayouts } from './owed.ts'

export interface Rest {
  currency: string
  /** In the currency's smallest unit. */
  amount: bigint
  people: number
  /** The last cover whose members are owed a part of it. */
  cover: Hex
}

const listStoresOf = ({ manifest }: Readable): string[] => [
  ...new Set([...(manifest.publicStores ?? []), ...(manifest.listStores ?? [])]),
]

/** Neither a stored rate nor a list ever changes, so a watcher downloads each once. */
const downloadsOf = perOwner((network: Readable) => ({
  rates: new Map<string, OfferRate>(),
  runs: runsOf(network, readLists({ publicStores: listStoresOf(network) })),
}))

/** Undefined for a cover that is paid at the day's rate. @throws NexusError `list-unread` if no store answers */
async function readRate(
  network: Readable,
  { seller, cover }: Pick<GroupRecord, 'seller' | 'cover'>,
): Promise<OfferRate | undefined> {
  const key = { seller, cover, chainId: network.manifest.chainId }
  const { rates } = downloadsOf(network)
  if (rates.has(ratePath(key))) return rates.get(ratePath(key))
  let isAnswered = false
  const [rate] = await fetchRates(listStoresOf(network), key, async url => {
    const bytes = await fetchBlob(url)
    isAnswered = true
    return bytes
  })
  if (!isAnswered) throw tryAgainError('list-unread', `no store answers for the rate of ${cover}`)
  if (rate) rates.set(ratePath(key), rate)
  return rate
}

const isAtRate = ({ asset, currency }: { asset: Address; currency: Hex }, rate: OfferRate): boolean =>
  asset.toLowerCase() === rate.asset && currencyCode(currency) === rate.currency

/** Judges by the totals on chain, so that the lines of a programme that pays in full are never downloaded. */
function mayBeShort(record: RunRecord, rates: ReadonlyMap<Hex, OfferRate>): boolean {
  const { run, sources } = record
  const own = sources.flatMap(({ id }) => rates.get(id) ?? []).filter(rate => isAtRate(run, rate))
  if (!own[0]) return false
  // Returned tokens can be of any of the run's groups.
  const promised = sources.map(({ id, assets }) =>
    own.reduce((top, rate) => max(top, toAmount(assets, rates.get(id) ?? rate)), 0n),
  )
  return sum(promised) - run.amount > roundingAmount(own[0]) * BigInt(run.count)
}

/** One amount for each member. */
async function readMemberRests(view: RunsView, runs: readonly RunRecord[], id: Hex, rate: OfferRate) {
  const lines: StatedLine[][] = []
  for (const record of runs.filter(one => isAtRate(one.run, rate) && one.sources.some(source => source.id === id)))
    for await (const some of readLines(view, record.runId, id)) lines.push(some)
  const promised = lines.flat().filter(({ reference }) => reference === rate.reference)
  return [...Map.groupBy(promised, ({ member }) => member).values()].map(own => {
    const { paid = [], open = [] } = Object.groupBy(own, ({ state }) => state)
    return orderableRest(paid, open, rate)
  })
}

/** What each person is owed of one offer. */
interface OfferRests {
  rate: OfferRate
  amounts: bigint[]
}

async function readGroupRests(network: Readable, officers: Officers & { provider: Address }): Promise<OfferRests[]> {
  if (!network.manifest.payoutRuns) return []
  const view = await downloadsOf(network).runs.read()
  const runs = [...view.runs.values()].filter(one => isSameOfficers(one.run, officers) && !isReturnedWhole(one))
  const listSources = (some: readonly RunRecord[]) =>
    new Set(some.flatMap(({ sources }) => sources.map(({ id }) => id)))
  const drawn = listSources(runs.filter(({ paidAssets }) => paidAssets > 0n))
  const groups = [...view.groups.values()].filter(
    one =>
      drawn.has(one.id) && isSameOfficers(one, officers) && isProvider(network.manifest, officers.provider, one.seller),
  )
  const found = await Promise.all(groups.map(async group => [group.id, await readRate(network, group)] as const))
  const rates = new Map(found.flatMap(([id, rate]) => (rate ? [[id, rate] as const] : [])))
  const doubtful = listSources(runs.filter(one => mayBeShort(one, rates)))
  const rests: OfferRests[] = []
  for (const [id, rate] of rates)
    if (doubtful.has(id)) rests.push({ rate, amounts: await readMemberRests(view, runs, id, rate) })
  return rests
}

/** A single order names its offer only by a reference, so the offers are those that have paid its recipient. */
async function readSingleRests(network: SenderNetwork, provider: Address): Promise<OfferRests[]> {
  const { manifest } = network
  const inboxOf = accountsAt(ordersAt(manifest).address)
  const orders = (await knownOrders(network)).filter(
    ({ order, state }) => state !== 'returned' && readReference(order) !== 0,
  )
  if (!orders.some(({ state }) => state === 'paid')) return []
  const byInbox = Map.groupBy(orders, ({ order }) => inboxOf(order.recipientId))
  const payouts = (await readPayouts(network, provider)).filter(({ to }) => byInbox.has(to))
  const rests: OfferRests[] = []
  for (const [id, ofCover] of Map.groupBy(payouts, ({ id }) => id))
    for (const seller of listAccounts(manifest, provider)) {
      const rate = await readRate(network, { seller, cover: tokenIdText(id) })
      if (!rate) continue
      const amounts = [...new Set(ofCover.map(({ to }) => to))].map(inbox => {
        const own = (byInbox.get(inbox) ?? []).filter(
          ({ order }) => readReference(order) === rate.reference && isAtRate(order, rate),
        )
        const { paid = [], open = [] } = Object.groupBy(own, ({ state }) => (state === 'paid' ? state : 'open'))
        return orderableRest(
          paid.map(({ order }) => order),
          open.map(({ order }) => order),
          rate,
        )
      })
      rests.push({ rate, amounts })
    }
  return rests
}

/** One entry for each currency. Less than one unit of it is no rest. @throws NexusError `list-unread` */
export async function readRests(network: SenderNetwork, officers: Officers & { provider: Address }): Promise<Rest[]> {
  if (listStoresOf(network).length === 0) return []
  const found = await Promise.all([readGroupRests(network, officers), readSingleRests(network, officers.provider)])
  const rests = new Map<string, Rest>()
  for (const { rate, amounts: all } of found.flat()) {
    const { currency, cover } = rate
    const amounts = all.filter(amount => amount >= 10n ** BigInt(currencyDecimals(currency)))
    if (amounts.length === 0) continue
    const { amount = 0n, people = 0 } = rests.get(currency) ?? {}
    rests.set(currency, { currency, cover, amount: amount + sum(amounts), people: people + amounts.length })
  }
  return [...rests.values()]
}
