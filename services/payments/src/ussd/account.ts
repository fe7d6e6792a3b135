import { WAD } from '@nexus/cover/onchain/pools/shares'
import { findRecipientOrders } from '../fiat-bridge/book.ts'
import { currencyCode } from '../fiat-bridge/order.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { findPersonSales } from '../premiums/person.ts'
import { isEnded, type Sale } from '../premiums/sales.ts'
import { dayText, describeResult, describeTriggers } from '../sms/cover.ts'
import type { Voice } from '../sms/phrases.ts'

const MAX_COVERS = 4

/** Newest first. They follow the person: whoever gets her old number sees none of them. */
export const findOwnSales = (deps: SellerDeps, phone: string): Sale[] =>
  deps.buyers
    .peopleAt(phone)
    .flatMap(person => findPersonSales(deps, person))
    .sort((a, b) => b.sinceMs - a.sinceMs)

export async function showCovers(
  { offers, config }: SellerDeps,
  voice: Voice,
  sales: readonly Sale[],
): Promise<string> {
  async function describe({ name, state, cover: id, sumAmount, currency }: Sale): Promise<string> {
    if (['unclear', 'closed', 'refunding'].includes(state)) return voice.say('askUs', { name, ask: config.sms.ask })
    if (state !== 'covered') return voice.say('ordered', { name })
    const cover = await offers.describe(id)
    const insured = voice.say('insured', { name, sum: voice.money((sumAmount * cover.maxPayoutWad) / WAD, currency) })
    return [insured, describeResult(voice, cover, sumAmount, currency), describeTriggers(voice, cover)]
      .filter(Boolean)
      .join(' ')
  }
  const lines = await Promise.all(
    sales
      .filter(sale => !isEnded(sale))
      .slice(0, MAX_COVERS)
      .map(describe),
  )
  return lines.join('\n') || voice.say('noCover')
}

export function showPayments({ store }: SellerDeps, voice: Voice, sales: readonly Sale[]): string {
  const payouts = [...new Set(sales.map(({ recipientId }) => recipientId))]
    .flatMap(recipientId => findRecipientOrders(store, recipientId))
    .map(({ order, state, isReported, since }) => {
      const phrase = state === 'returned' ? 'returned' : state === 'paid' || isReported ? 'received' : 'underWay'
      return `${dayText(since)}: ${voice.say(phrase, { money: voice.money(order.amount, currencyCode(order.currency)) })}`
    })
  const premiums = sales
    .filter(({ paidAmount }) => paidAmount > 0n)
    .map(({ name, state, paidAmount, currency }) => {
      const money = voice.money(paidAmount, currency)
      const paid = voice.say('premium', { name, money })
      if (state !== 'refunded' && state !== 'refunding') return paid
      return `${paid} ${voice.say(state === 'refunded' ? 'received' : 'underWay', { money })}`
    })
  return [...payouts, ...premiums].join('\n') || voice.say('noPayments')
}
