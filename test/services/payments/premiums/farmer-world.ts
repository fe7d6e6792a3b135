import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Delivery, Sms } from '@nexus/runtime/notify/sms'
import { expect } from 'chai'
import { type Hex, stringToHex, toHex, zeroHash } from 'viem'
import type { Programme } from '../../../../services/payments/src/desk/programme-settings.ts'
import { defaultSettings } from '../../../../services/payments/src/desk/settings.ts'
import { currencyDecimals } from '../../../../services/payments/src/formats/currency.ts'
import { bookVault } from '../../../../services/payments/src/people/vault/book-vault.ts'
import { openBook } from '../../../../services/payments/src/people/vault/set-up-book.ts'
import type { VaultEntry } from '../../../../services/payments/src/people/vault/types.ts'
import { createVaultKey } from '../../../../services/payments/src/people/vault/vault.ts'
import { newPolicy } from '../../../../services/payments/src/policies/adopt.ts'
import { type Application, saveApplication } from '../../../../services/payments/src/policies/applications.ts'
import { openComplaints } from '../../../../services/payments/src/policies/complaints/complaints.ts'
import {
  queueApplicationNews,
  queueOrderNews,
  queueResultNews,
  queueSaleNews,
} from '../../../../services/payments/src/policies/farmer/news.ts'
import { sendQueued } from '../../../../services/payments/src/policies/farmer/text-queue.ts'
import { findOfferRate, saveOfferRate } from '../../../../services/payments/src/policies/local-currency/offer-rates.ts'
import { type OfferRecord, saveOffer } from '../../../../services/payments/src/policies/offers/records.ts'
import { addPolicy, derivePolicyNumber, getPolicy } from '../../../../services/payments/src/policies/policies.ts'
import type { Sale } from '../../../../services/payments/src/policies/premiums/sale-types.ts'
import {
  addSale,
  type Change,
  changeSale,
  policySales,
} from '../../../../services/payments/src/policies/premiums/sales.ts'
import { type MenuDeps, menu } from '../../../../services/payments/src/policies/ussd/menu.ts'
import { noteChainTime } from '../../../../services/payments/src/store/calendar.ts'
import { hear } from '../../../../services/payments/src/store/heard.ts'
import { addOrder, applyEvent } from '../../../../services/payments/src/store/orders.ts'
import { sendAll } from '../../../../services/payments/src/store/outbox.ts'
import type { PinPrompt } from '../../../../services/payments/src/transfers/connections/deposits.ts'
import { openDesk } from '../desk-world.ts'
import { programme } from '../programme-world.ts'
import { offerRecord } from './offer-record.ts'

const { asset } = offerRecord()
const KENYA = { currency: 'KES', rate: '125', cover: offerRecord().cover, firstDay: '2027-02-01' }
const SMS = { seller: 'Shamba', ask: '0800 720 600', language: 'en' } as const
const REFERENCE = 7
export const cents = (shillings: number) => BigInt(shillings * 100)
export const phoneOf = (member: number) => `+2547120000${`${member}`.padStart(2, '0')}`

/** A real, encrypted book with its desk, menu and texts. The test writes the facts that the bridge would. */
export function openFarmers(databaseUrl?: string, sold = KENYA) {
  const { currency, cover } = sold
  const units = (money: number) => BigInt(Math.round(money * 10 ** currencyDecimals(currency)))
  const tokens = (money: number) => BigInt(Math.ceil((money * 1e6) / Number(sold.rate)))
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-farmers-'))
  const files = { folder: path.join(folder, 'payees'), keyFile: path.join(folder, 'payees.key') }
  createVaultKey(files.keyFile)
  const store = openBook({ vault: files, book: databaseUrl ?? path.join(folder, 'book') })
  const vault = bookVault(store, files)
  const parts = { store, buyers: vault, clock: { nowMs: Date.now }, config: { sms: SMS } } as unknown as MenuDeps // all that is read without buying
  const complaints = openComplaints(parts)
  const readProgramme = () =>
    ({
      bridge: { vault: files },
      premiums: { sms: SMS, offers: [{ cover }] },
      template: { country: 'KE', currency },
    }) as Programme // all that the pages read
  const payouts = { openVault: () => vault, hasAccount: false, connect: () => expect.fail('a page asked the chain') }
  const desk = openDesk(store, { ...defaultSettings(), readProgramme, payouts })
  const outside: { delivery: Delivery; prompt: PinPrompt | null; pages?: string } = { delivery: 'sent', prompt: null }
  let today = ''
  let count = 0

  function moveTo(day: string, offer?: Partial<OfferRecord>): void {
    today = day
    noteChainTime(store, Date.parse(`${day}T12:00:00Z`) / 1_000)
    if (offer) saveOffer(store, offerRecord({ cover, ...offer }), Date.parse(day))
  }
  moveTo(sold.firstDay, {})
  const rate = { rate: sold.rate, currency, decimals: 6, symbol: 'USDC', reference: REFERENCE, fixedAt: '' }
  const publishRate = () =>
    saveOfferRate(store, { ...rate, chainId: 1, cover, asset, seller: asset, exceptions: '0x', signature: '0x' })

  function enrol(member: number, listedName: string, more: Partial<VaultEntry> = {}) {
    const person = more.person ?? `hill::${member}`
    const blank = {
      name: '',
      bank: '',
      town: '',
      country: '',
      consent: 'forms',
      by: 'Olive',
      at: new Date().toISOString(),
    }
    const payee = vault.addSync({ ...blank, person, listedName, to: phoneOf(member), ...more })
    const recipientId = vault.recipientKey(person)
    const policy = derivePolicyNumber(store, vault, { recipientId, cover })
    const lastSale = () => policySales(store, policy).at(-1) ?? expect.fail('no sale')
    const farmer = {
      person,
      policy,
      lastSale,
      step(change: Change) {
        changeSale(store, lastSale(), change, Date.now())
        return farmer
      },
      ask(shillings: number, payer = '') {
        const known = getPolicy(store, policy)
        const sale: Sale = {
          ...{
            id: `S${++count}`,
            attempt: count,
            policy,
            cover,
            asset,
            holder: asset,
            recipientId,
            payee,
            payer,
            phoneKey: '0x',
          },
          ...{
            sumAmount: units(shillings),
            sumAssets: tokens(shillings),
            totalAmount: units(shillings) + (known?.sumAmount ?? 0n),
          },
          ...{
            priceAmount: units(shillings / 20),
            priceAssets: tokens(shillings / 20),
            paidAmount: 0n,
            currency,
          },
          network: 'MPESA_KEN',
          name: 'Maize',
          state: 'asked',
          reason: '',
          sinceMs: Date.now(),
          dueMs: null,
          heard: '',
          purchase: '',
          failedPurchases: 0,
          failedRefunds: 0,
          told: '',
          createdMs: Date.parse(today),
        }
        if (!known)
          addPolicy(store, {
            ...newPolicy(policy, person, sale, count),
            rate: findOfferRate(store, cover)?.rate ?? null,
          })
        addSale(store, sale)
        return farmer
      },
      buy(shillings: number) {
        farmer
          .ask(shillings)
          .step({ state: 'covered', purchase: 'call', paidAmount: units(shillings / 20), receipt: 'SB12PREM' })
        return farmer
      },
      /** Orders tokens that were worth `promised` at the sale, and lets the provider answer. */
      pay(
        shillings: number,
        { promised = shillings, assets = 0n, failure = '', replaces = zeroHash as Hex } = {},
      ): Hex {
        const orderId = toHex(++count, { size: 32 })
        const paymentId = `N${count}`
        const since = Date.parse(today) / 1_000
        const answerBy = since + 21 * 86_400 - (findOfferRate(store, cover)?.reference ?? 0)
        const money = {
          assets: assets || tokens(promised) || 1n,
          amount: units(shillings),
          currency: stringToHex(currency),
        }
        const order = {
          ...money,
          recipientId,
          asset,
          payee,
          rail: zeroHash,
          provider: asset,
          sendBy: since,
          answerBy,
          replaces,
        }
        addOrder(store, { orderId, paymentId, order, since })
        if (!store.get('SELECT number FROM imports')) programme(store).add(['x,0799000000,1'])
        store.run(
          "INSERT INTO payments (id, import, row, person, name, destination, bank, amount, state) VALUES (?, 1, ?, '', '', '', '', '1', 'sent')",
          paymentId,
          count + 9,
        )
        hear(store, paymentId, {
          source: 'test',
          said: failure ? 'refused' : 'settled',
          reason: failure,
          day: today,
          receipt: failure ? '' : 'SD34PAID',
        })
        applyEvent(store, failure ? 'OrderReturned' : 'OrderSent', orderId, since)
        return orderId
      },
    }
    return farmer
  }

  function refuse(member: number, name: string, reason: Application['reason'], problem = ''): void {
    saveApplication(store, {
      ...{ id: `A${member}`, person: `hill::${member}`, name, phone: phoneOf(member), reason, status: 'refused' },
      ...{ nationalId: '', network: '', language: '', cooperative: 'hill', place: '', cover: '', sumAmount: 0n },
      ...{ currency: 'KES', problem, payer: '', consent: '', officer: '', atMs: Date.parse(`${today}T12:00:00Z`) },
    })
  }

  /** One pass of the seller's loops. @returns what reached phones */
  async function texts(): Promise<string[]> {
    const sent: string[] = []
    async function deliver({ text }: Sms): Promise<Delivery> {
      if (outside.delivery === 'sent') sent.push(text)
      return outside.delivery
    }
    const provider = { pinPrompt: async () => outside.prompt }
    const onError = (error: unknown) => expect.fail(`${error}`)
    const deps = {
      store,
      vault,
      provider,
      onError,
      sms: { ...SMS, pages: outside.pages },
      lateMs: 3_600_000,
      nowMs: Date.now(),
    }
    for (const queue of [queueSaleNews, queueApplicationNews, queueResultNews, queueOrderNews]) await queue(deps)
    await sendQueued(deps, deliver, false)
    await sendAll(store, complaints.messages(), deliver, false)
    return sent
  }

  /** @returns all pages of the screen after these keys */
  async function dial(member: number, ...keys: string[]): Promise<string> {
    const dialogue = menu({ ...parts, complaints }, phoneOf(member))
    let screen = ''
    for (const key of ['', ...keys]) screen = (await dialogue.next(key)).value
    while (screen.endsWith('\n99 More')) screen = `${screen.slice(0, -8)} ${(await dialogue.next('99')).value}`
    return screen
  }

  async function close(): Promise<void> {
    await desk.server.close()
    store.close()
    rmSync(folder, { recursive: true })
  }
  return { folder, store, vault, desk, outside, moveTo, publishRate, enrol, refuse, texts, dial, close }
}
export type Farmers = ReturnType<typeof openFarmers>
