import path from 'node:path'
import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { deposit, openPool, settleCover } from '@nexus/lib/actions'
import { anchorReading, mintTokens, skipTo, skipToFinality } from '@nexus/lib/testing'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { type Abi, type Address, erc20Abi, type Hex } from 'viem'
import { mnemonicToAccount } from 'viem/accounts'
import { writeContract } from 'viem/actions'
import { readCommitteeVersion, signAnchorCall } from '../../../../services/lib/src/testing/committee.ts'
import {
  type OrderCallName,
  type PayDeps,
  payOrders,
} from '../../../../services/payments/src/bridge/single-orders/pay.ts'
import { proverOf, reportOf } from '../../../../services/payments/src/formats/orders/answers.ts'
import { feedOf, recipientIdOf } from '../../../../services/payments/src/formats/orders/order.ts'
import { openBook } from '../../../../services/payments/src/people/vault/set-up-book.ts'
import { createPublisher } from '../../../../services/payments/src/policies/local-currency/publish.ts'
import { recordAccepts } from '../../../../services/payments/src/policies/local-currency/rate-rule.ts'
import { toOfferRecord } from '../../../../services/payments/src/policies/offers/describe.ts'
import { saveOffer } from '../../../../services/payments/src/policies/offers/records.ts'
import { quote } from '../../../../services/payments/src/policies/premiums/price.ts'
import type { Sale } from '../../../../services/payments/src/policies/premiums/sale-types.ts'
import { addSale } from '../../../../services/payments/src/policies/premiums/sales.ts'
import { openStorage } from '../../../../services/payments/src/store/journal/storage.ts'
import { openLedger } from '../../../../services/payments/src/store/ledger.ts'
import { readOrders } from '../../../../services/payments/src/store/onchain/chain.ts'
import { ordersAt } from '../../../../services/payments/src/store/onchain/contract.ts'
import { addOrder, applyEvent, type OpenedOrder } from '../../../../services/payments/src/store/orders.ts'
import { railOf } from '../../../../services/payments/src/transfers/rail/files.ts'
import type { Rail } from '../../../../services/payments/src/transfers/rail/rail.ts'
import { droughtTerms } from '../../lib/pool-fixtures.ts'
import { startPayouts } from '../payouts-world.ts'

export const testAccount = (addressIndex: number) => mnemonicToAccount(`${'test '.repeat(11)}junk`, { addressIndex })

/** A seller's book beside real pools and orders. Maize has three equal phases and beans have one; both cost 6 %. */
export async function startPromises(rows: readonly string[], isOnBook = false) {
  const world = await startPayouts('2017-12-01T00:00:00Z')
  const { client, manifest, network, terms } = world
  const { asset, provider } = terms
  const programme = world.newProgramme()
  const store = isOnBook
    ? openBook({ vault: programme.own.files, book: path.join(programme.folder, 'book') })
    : openLedger(null)
  const { people } = await programme.register(rows)
  const vault = programme.own.open()
  for (const entry of vault.all()) await vault.add({ ...entry, saleRate: '125 KES' })
  const [pools, orders] = [coverPoolsOf(manifest), ordersAt(manifest)]
  const send = (
    to: { address: Address; abi: Abi },
    functionName: string,
    args: readonly unknown[],
    account = client.account.address,
  ) => writeContract(client, { address: to.address, abi: to.abi, functionName, args, account, gas: 3_000_000n })

  const phase = (month: string) => droughtTerms(`2018-${month}-01`, `2018-${month}-11`)
  const price = { premiumPercent: 6, maxPercent: 50, reportDays: 30 }
  const parts = ['02', '03', '05'].map(month => ({ terms: phase(month), limit: 1 }))
  const { poolId, coverIds } = await openPool(client, {
    manifest,
    allowUnmeasured: true,
    pool: {
      sources: { kisumu: null },
      asset: 'nxUSD',
      startsAt: seconds('2018-01-01'),
      complaintBond: 0n,
      offers: [
        { parts, combine: 'sum', limit: 3, ...price },
        { terms: phase('04'), ...price },
      ],
    },
  })
  const [maize = '0x', beans = '0x'] = coverIds
  await deposit(client, { manifest, poolId, assets: 2_000n * USD })
  for (const { address } of [pools, orders]) await send({ ...asset, abi: erc20Abi }, 'approve', [address, 2_000n * USD])
  await send(orders, 'deposit', [asset.address, provider, 2_000n * USD])
  await skipTo(client, { time: '2018-01-02' })

  const accepts = [{ asset: asset.address, decimals: 6, rate: '120' }]
  recordAccepts(store, provider, accepts)
  const openRates = (id = 'rates') =>
    createPublisher({
      store,
      account: testAccount(3),
      chainId: manifest.chainId,
      currency: 'KES',
      copies: openStorage(path.join(programme.folder, 'journal'), id),
      clock: systemClock,
      log: silentLog,
    })
  const rates = openRates()
  const recipientOf = (person: string) => recipientIdOf({ ...terms, id: vault.recipientKey(person) })
  const holderOf = (person: string) => people.find(one => one.person === person)?.account ?? '0x'
  let count = 0

  /** @param buy in place of a purchase for her own account */
  async function sell(
    person: string,
    cover: Hex,
    shillings: number,
    rate: string,
    buy?: (assets: bigint) => Promise<Partial<Sale>>,
  ) {
    const [sumAmount, holder] = [BigInt(shillings * 100), holderOf(person)]
    const priced = quote({ premiumPpm: 60_000, subsidy: null }, sumAmount, {
      currency: 'KES',
      rate,
      assetDecimals: 6,
      step: 100n,
    })
    if (!buy) await send(pools, 'buyMany', [BigInt(cover), [priced.sumAssets], [holder]])
    addSale(store, {
      ...priced,
      id: `S${++count}`,
      cover,
      holder,
      recipientId: recipientOf(person),
      attempt: count,
      payee: vault.all().find(entry => entry.person === person)?.payee ?? '0x',
      phoneKey: '0x',
      network: '',
      name: 'Crop',
      currency: 'KES',
      asset: asset.address,
      sumAmount,
      paidAmount: priced.priceAmount,
      state: 'covered',
      reason: '',
      sinceMs: Date.now(),
      dueMs: null,
      heard: '',
      purchase: 'bought',
      failedPurchases: 0,
      failedRefunds: 0,
      told: '',
      ...(await buy?.(priced.sumAssets)),
    })
  }

  /** As the keeper does, and as the bridge then reads it. */
  async function collect(cover: Hex) {
    for (const { holder } of store.all<{ holder: Hex }>('SELECT DISTINCT holder FROM sales WHERE cover = ?', cover))
      await send(pools, 'collect', [BigInt(cover), holder, holder])
    saveOffer(store, toOfferRecord(await describeCover(network, cover)), Date.now())
  }

  const readNow = async () => Number((await network.client.getBlock()).timestamp)
  /** Only the decision to take an order is asked of the bridge. */
  const rail: Rail = {
    name: railOf(terms.template),
    currency: 'KES',
    check: () => null,
    send: async () => {},
    refresh: () => 0,
    ask: () => ({ kind: 'unknown' }),
  }

  async function askBridge(opened: readonly OpenedOrder[], more: Partial<PayDeps> = {}): Promise<OrderCallName[]> {
    const since = await readNow()
    for (const one of opened) addOrder(store, { ...one, paymentId: one.orderId, since })
    const steps: OrderCallName[] = []
    await payOrders({
      ...more,
      store,
      vault,
      rail,
      accepts,
      rates,
      log: silentLog,
      nowSeconds: () => since,
      call: step => steps.push(step),
    })
    return steps
  }

  /** The provider pays the orders, and the committee confirms that. */
  async function confirm(opened: readonly OpenedOrder[]) {
    for (const { order } of opened) await send(orders, 'markSent', [order], provider)
    const to = await readNow()
    const answers = {
      feedId: feedOf(manifest.chainId, orders.address, provider),
      sequence: ++count,
      from: to - 1,
      to,
      answers: opened.map(({ orderId }) => ({ orderId, isPaid: true })),
    }
    const report = reportOf(answers, await readCommitteeVersion(network))
    const anchor = await signAnchorCall(network, report)
    await send(anchor, anchor.functionName, anchor.args)
    await skipToFinality(client, { manifest, aepId: report.aepRoot })
    for (const { orderId, order } of opened) {
      await send(orders, 'answer', [order, proverOf(answers)(orderId)])
      applyEvent(store, 'OrderPaid', orderId, to)
    }
  }

  return {
    ...world,
    settings: programme.settings,
    programme,
    send,
    store,
    vault,
    maize,
    beans,
    accepts,
    rates,
    openRates,
    recipientOf,
    sell,
    askBridge,
    confirm,
    listOpen: async () => [...(await readOrders(network)).values()].filter(({ state }) => state === 'open'),
    give: (person: string, assets: bigint) => mintTokens(client, { manifest, to: holderOf(person), assets }),
    async giveBack({ orderId, order }: OpenedOrder) {
      await send(orders, 'giveBack', [order], provider)
      applyEvent(store, 'OrderReturned', orderId, await readNow())
    },
    async measure(coverId: Hex, millimetres: string, part?: number) {
      await anchorReading(client, { manifest, coverId, value: millimetres, part })
      await settleCover(client, { manifest, coverId })
      await collect(coverId)
    },
    async close(coverId: Hex, compensationPercent: bigint) {
      await skipTo(client, { time: '2018-09-01' })
      await settleCover(client, { manifest, coverId })
      const { soldAssets } = await network.client.readContract({
        ...pools,
        functionName: 'coverOf',
        args: [BigInt(coverId)],
      })
      await send(pools, 'compensate', [BigInt(coverId), (soldAssets * compensationPercent) / 100n])
      await collect(coverId)
    },
  }
}
