/** An encrypted book and pawaPay's sandbox, filled as a bridge would fill them, without a chain. Amounts are in whole shillings. */
import { hash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { type Hex, zeroHash } from 'viem'
import { depositIdOf, refundIdOf } from '../../../services/payments/providers/pawapay/deposits.ts'
import { payoutIdOf } from '../../../services/payments/providers/pawapay/payout-id.ts'
import { readBridgeConfig } from '../../../services/payments/src/formats/config/bridge.ts'
import { currencyHex, railHex } from '../../../services/payments/src/formats/orders/order.ts'
import { recordBatch } from '../../../services/payments/src/payouts/record.ts'
import { bookVault } from '../../../services/payments/src/people/vault/book-vault.ts'
import { openBook } from '../../../services/payments/src/people/vault/set-up-book.ts'
import { createVaultKey } from '../../../services/payments/src/people/vault/vault.ts'
import { newPolicy } from '../../../services/payments/src/policies/adopt.ts'
import { recordDayRate } from '../../../services/payments/src/policies/local-currency/day-rate.ts'
import { hashExceptions, saveOfferRate } from '../../../services/payments/src/policies/local-currency/offer-rates.ts'
import { saveOffer } from '../../../services/payments/src/policies/offers/records.ts'
import { addPolicy, derivePolicyNumber, getPolicy } from '../../../services/payments/src/policies/policies.ts'
import type { Sale } from '../../../services/payments/src/policies/premiums/sale-types.ts'
import { addSale } from '../../../services/payments/src/policies/premiums/sales.ts'
import { noteChainTime } from '../../../services/payments/src/store/calendar.ts'
import { hear } from '../../../services/payments/src/store/heard.ts'
import { addOrder, applyEvent } from '../../../services/payments/src/store/orders.ts'
import { offerRecord } from './premiums/offer-record.ts'

const RATE = 125
const DAY_SECONDS = 86_400
const hex = (text: string, bytes = 32): Hex => `0x${hash('sha256', text).slice(0, 2 * bytes)}`
const noon = (day: string) => Date.parse(`${day}T12:00Z`)
const cents = (shillings: number) => BigInt(Math.round(shillings * 100))
const tokens = (shillings: number) => BigInt((shillings * 1e6) / RATE)

export const farmerId = (farmer: number): string => `hill::${farmer}`
export const farmerPhone = (farmer: number): string => `+2547${10_000_000 + farmer}`

interface Selling extends Partial<Pick<Sale, 'payer' | 'attempt' | 'totalAmount'>> {
  name?: string
  isRefunded?: boolean
  /** When pawaPay dates her payment. */
  statedDay?: string
}

interface Paying {
  sale: Sale
  shillings: number
  /** What its tokens were promised at, if it pays less or more. */
  promised?: number
  isRefused?: boolean
}

/** The premium is 10 %, of which a sponsor pays half. The wallet opens with 50,000. */
export async function openSeasonBook(folder: string, book = 'book') {
  const clock = { ms: noon('2027-02-01') }
  const pawapay = await servePawaPay('secret', 0, undefined, { balance: '50000', fees: true, now: () => clock.ms })
  const write = (name: string, content: string | object) =>
    writeFileSync(path.join(folder, name), typeof content === 'string' ? content : JSON.stringify(content), {
      mode: 0o600,
    })
  const { cover, asset } = offerRecord()
  const [seller, contract] = [hex('seller', 20), hex('contract', 20)]
  const officers = { initiator: hex('initiator', 20), approver: hex('approver', 20) }
  write('pawapay.token', 'secret')
  write('pawapay.json', { url: pawapay.url, tokenFile: 'pawapay.token', pawapay: {} })
  write('bridge.json', {
    account: { keystoreFile: 'key.json', passphraseFile: 'pass' },
    chain: { chainId: 31_337, rpcUrls: [pawapay.url], fiatOrders: contract, registry: contract },
    listen: { port: 0 },
    databaseFile: 'bridge.db',
    payments: { template: 'pawapay', folder: 'payments', connection: 'pawapay.json' },
    vault: { folder: 'payees', keyFile: 'payees.key' },
    book,
    purpose: 'Cover payout',
    accepts: [{ asset, decimals: 6, rate: `${RATE}` }],
    members: [pawapay.url],
    premiums: {
      ...officers,
      manifest: 'manifest.json',
      tokenFile: 'sales.token',
      offers: [],
      sms: { gateway: 'gateway.json', seller: 'Shamba Cover', ask: '0800 720 600' },
    },
  })
  const configFile = path.join(folder, 'bridge.json')
  const bridge = readBridgeConfig(configFile)
  createVaultKey(bridge.vault.keyFile)
  const store = openBook(bridge)
  const vault = bookVault(store, bridge.vault)
  saveOffer(store, offerRecord(), clock.ms)
  const token = { symbol: 'USDC', decimals: 6 }
  saveOfferRate(store, {
    ...token,
    chainId: 31_337,
    cover,
    asset,
    currency: 'KES',
    rate: `${RATE}`,
    reference: 1,
    fixedAt: '2027-02-01',
    exceptions: hashExceptions([]),
    seller,
    signature: '0x',
  })

  const move = (
    kind: 'deposit' | 'refund' | 'payout',
    id: string,
    shillings: number,
    day: string,
    isCompleted = true,
  ) =>
    pawapay.wallet.settle({
      kind,
      id,
      phone: '',
      cents: Number(cents(shillings)),
      network: 'MPESA_KEN',
      created: `${day}T12:00:00Z`,
      isCompleted,
    })

  function sell(farmer: number, sum: number, day: string, selling: Selling = {}) {
    const {
      name = `Farmer ${farmer}`,
      payer = '',
      attempt = 0,
      isRefunded,
      statedDay = day,
      totalAmount = cents(sum),
    } = selling
    const [person, atMs, price] = [farmerId(farmer), noon(day), sum / 20]
    const entry = {
      person,
      name,
      to: farmerPhone(farmer),
      bank: '',
      town: '',
      country: 'KE',
      consent: 'forms',
      by: 'agent',
      at: new Date(atMs).toISOString(),
    }
    const key = { cover, recipientId: hex(person) }
    const policy = derivePolicyNumber(store, vault, key)
    const id = `S${hash('sha256', `${person} ${attempt}`).slice(0, 19).toUpperCase()}`
    const sale: Sale & { policy: string } = {
      ...key,
      id,
      policy,
      attempt,
      payer,
      asset,
      totalAmount,
      holder: hex(person, 20),
      payee: vault.addSync(entry),
      phoneKey: hex(entry.to),
      network: 'MPESA_KEN',
      name: 'Maize, drought',
      currency: 'KES',
      sumAmount: cents(sum),
      sumAssets: tokens(sum),
      grossAmount: cents(2 * price),
      subsidyAmount: cents(price),
      priceAmount: cents(price),
      priceAssets: tokens(price),
      paidAmount: payer ? 0n : cents(price),
      state: isRefunded ? 'refunded' : 'covered',
      reason: '',
      sinceMs: atMs,
      dueMs: null,
      heard: '',
      purchase: '',
      failedPurchases: 0,
      failedRefunds: 0,
      told: '',
      createdMs: atMs,
      paidMs: payer ? null : atMs,
      boughtMs: isRefunded ? null : atMs,
      refundedMs: isRefunded ? atMs : null,
      receipt: payer ? '' : `RC${farmer}`,
    }
    if (!getPolicy(store, policy))
      addPolicy(store, { ...newPolicy(policy, person, sale, atMs), place: 'Siaya', rate: `${RATE}` })
    addSale(store, sale)
    if (!payer) move('deposit', depositIdOf(id), price, statedDay)
    if (isRefunded) move('refund', refundIdOf(id, 0), -price, statedDay)
    return sale
  }

  /** @returns the IDs of the payments */
  function pay(day: string, dayRate: string | undefined, payouts: readonly Paying[]): string[] {
    const [since, at] = [noon(day) / 1_000, new Date(noon(day)).toISOString()]
    const orders = payouts.map(({ sale: { id, recipientId, payee }, shillings, promised = shillings }) => ({
      orderId: hex(`${id} ${day}`),
      recipient: { ...officers, id: zeroHash },
      order: {
        recipientId,
        payee,
        asset,
        assets: tokens(promised) || 1n,
        amount: cents(shillings),
        currency: currencyHex('KES'),
        rail: railHex('spreadsheet'),
        provider: seller,
        sendBy: since,
        answerBy: since + 21 * DAY_SECONDS - 1,
        replaces: zeroHash,
      },
    }))
    return store.atomically(() => {
      const number = recordBatch(store, vault, {
        orders,
        by: 'officer',
        at,
        chainId: 31_337,
        contract,
        asset: { ...token, address: asset },
        signsOnce: true,
      })
      store.run(
        "UPDATE imports SET approvedBy = 'manager', approvedAt = ?, sentAt = ? WHERE number = ?",
        at,
        at,
        number,
      )
      recordDayRate(store, orders, dayRate)
      return orders.map(({ orderId, order }, n) => {
        const isRefused = payouts[n]?.isRefused
        const { paymentId = '' } =
          store.get<{ paymentId: string }>('SELECT paymentId FROM payout_orders WHERE orderId = ?', orderId) ?? {}
        addOrder(store, { orderId, paymentId, order, since })
        applyEvent(store, isRefused ? 'OrderReturned' : 'OrderSent', orderId, since)
        hear(store, paymentId, {
          source: 'report',
          day,
          ...(isRefused
            ? { said: 'refused', reason: 'RECIPIENT_NOT_FOUND' }
            : { said: 'settled', receipt: `RP${number}-${n}` }),
        })
        move('payout', payoutIdOf(paymentId), -Number(order.amount) / 100, day, !isRefused)
        return paymentId
      })
    })
  }

  return {
    store,
    vault,
    bridge,
    configFile,
    pawapay,
    sell,
    pay,
    move,
    deps: () => ({ store, vault, currency: 'KES', nowMs: clock.ms }),
    settle: (day: string, percent: number) =>
      saveOffer(store, offerRecord({ payoutWad: BigInt(percent) * 10n ** 16n, readAt: noon(day) / 1_000 }), noon(day)),
    setTime(day: string, time = '12:00') {
      clock.ms = Date.parse(`${day}T${time}Z`)
      noteChainTime(store, clock.ms / 1_000)
    },
    async close() {
      store.close()
      await pawapay.close()
    },
  }
}
export type SeasonBook = Awaited<ReturnType<typeof openSeasonBook>>
