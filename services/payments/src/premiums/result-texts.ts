import { errorFields } from '@nexus/runtime/log'
import type { Sms } from '@nexus/runtime/notify/sms'
import type { Hex } from 'viem'
import { moneyText } from '../currency.ts'
import { orderOf } from '../fiat-bridge/book.ts'
import { currencyCode } from '../fiat-bridge/order.ts'
import { describeResult, describeTriggers } from '../sms/cover.ts'
import { orderTextId } from '../sms/order-outbox.ts'
import { createVoice } from '../sms/phrases.ts'
import { languageOf, messageText } from '../sms/text.ts'
import { readWorkings, type Workings } from '../sms/workings.ts'
import type { SellerDeps } from './deps.ts'
import { findSales } from './sales.ts'

/** A result is news for so long after the end of its period. */
const NEWS_SECONDS = 180 * 86_400

const isUnsent = (id: string) => `NOT EXISTS (SELECT 1 FROM sms WHERE sms.id = ${id} AND sms.state <> 'asked')`

/** Her newest number and language. Undefined if she was erased. */
function findContact({ buyers, config }: SellerDeps, payee: Hex) {
  const entry = buyers.entries(buyers.get(payee)?.person ?? '').at(-1)
  return (
    entry && {
      phone: entry.phone ?? entry.to,
      voice: createVoice(languageOf(entry.language ?? '') ?? config.sms.language),
    }
  )
}

/** Trigger, reading and amount: each time that her payout grows, and when her cover closes without one. */
export async function resultMessages(deps: SellerDeps): Promise<Sms[]> {
  const { store, offers, log } = deps
  const { seller, ask } = deps.config.sms
  const messages: Sms[] = []
  for (const { cover: id } of store.all<{ cover: Hex }>("SELECT DISTINCT cover FROM sales WHERE state = 'covered'")) {
    const cover = await offers
      .describe(id)
      .catch(error => log.warn({ cover: id, ...errorFields(error) }, 'a result cannot be read'))
    if (
      !cover ||
      (cover.outcome === 'open' && !cover.payoutWad) ||
      cover.pool.readAt > cover.windowEndsAt + NEWS_SECONDS
    )
      continue
    const suffix = `:result:${cover.payoutWad ?? 0n}`
    let workings: Workings | undefined
    for (const sale of findSales(
      store,
      `state = 'covered' AND cover = ? AND ${isUnsent('sales.id || ?')}`,
      id,
      suffix,
    )) {
      const contact = findContact(deps, sale.payee)
      if (!contact) continue
      const { phone, voice } = contact
      workings ??= await readWorkings(deps.network.manifest, cover, error =>
        log.warn(
          { cover: id, ...errorFields(error) },
          'evidence cannot be read, so the text does not say which days counted',
        ),
      )
      const result = describeResult(voice, cover, sale.sumAmount, sale.currency)
      const text = `${seller}: ${sale.name}. ${describeTriggers(voice, cover, workings)} ${result} ${voice.say('questions', { ask })}`
      messages.push({ id: sale.id + suffix, phone, text })
    }
  }
  return messages
}

/** The exact amount, once this bridge has paid it. The desk tells those whose entry has no rate of a sale: `others` remembers their orders. */
export function paidMessages(deps: SellerDeps, others: Set<Hex>): Sms[] {
  const { store, buyers } = deps
  const { seller, ask } = deps.config.sms
  return store
    .all<{ order_id: Hex }>(
      `SELECT order_id FROM fiat_orders JOIN payments ON payments.id = payment_id WHERE payments.state = 'paid' AND ${isUnsent("order_id || ':paid'")}`,
    )
    .flatMap(({ order_id: orderId }) => {
      const order = others.has(orderId) ? undefined : orderOf(store, orderId)?.order
      const contact = order && buyers.get(order.payee)?.saleRate && findContact(deps, order.payee)
      if (!order || !contact) {
        others.add(orderId)
        return []
      }
      const money = moneyText(order.amount, currencyCode(order.currency))
      return {
        id: orderTextId(orderId, 'paid'),
        phone: contact.phone,
        text: messageText(contact.voice.language, 'paid', money, '', { payer: seller, ask }),
      }
    })
}
