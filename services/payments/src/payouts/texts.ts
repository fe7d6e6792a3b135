/** The texts about orders, for the desk and for `nexus fiat sms`. */

import { withChainErrors } from '@nexus/actions/reading'
import { type CoverDescription, describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { coverPoolsOf, isCoverId, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { languageOf, type SmsLanguage } from '@nexus/kit/sms-languages'
import { readEvents } from '@nexus/runtime/events/read'
import type { Deliver, Sms } from '@nexus/runtime/notify/sms'
import type { Hex } from 'viem'
import { moneyText } from '../formats/currency.ts'
import { currencyCode } from '../formats/orders/order.ts'
import { createVoice } from '../formats/sms/phrases.ts'
import { type Sender, type SmsEvent, smsText } from '../formats/sms/text.ts'
import { findContact } from '../people/payees/deaths.ts'
import { holdsVault } from '../people/register/entries.ts'
import type { OpenVault, Vault } from '../people/vault/types.ts'
import { orderLetter } from '../policies/farmer/letters.ts'
import type { Book } from '../policies/farmer/standing.ts'
import { type Letter, queueLetter } from '../policies/farmer/text-queue.ts'
import { describeTriggers } from '../policies/sms/cover.ts'
import { adoptOrderOutbox, claimingIn, deliverOnce, orderTextId } from '../policies/sms/order-outbox.ts'
import { readWorkings, type Workings } from '../policies/sms/workings.ts'
import { parseOrder } from '../store/batches.ts'
import { readOrders } from '../store/onchain/chain.ts'
import { readInboxes } from '../store/onchain/contract.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'
import { previewTexts, TEXT_SUFFIX, type TextRequest, textPaid } from '../transfers/paid-texts.ts'
import { type CurrentPayment, eachCurrentPayment } from './current.ts'
import type { PayoutDeps } from './follow.ts'
import { readRuns } from './runs/view.ts'

type ExplainedCover = CoverDescription & { workings: Workings }

/** @returns a function that finds the covers behind an order: her group's, or those that paid into her account since her last order that did not come back */
async function coverFinder(
  network: SenderNetwork,
  news: readonly OrderNews[],
): Promise<(orderId: Hex, origin?: Hex) => Promise<ExplainedCover[]>> {
  const { client, manifest } = network
  if (!manifest.contracts?.['CoverPools']) return async () => []
  const orders = await readOrders(network)
  const byRecipient = Map.groupBy(orders.values(), ({ order }) => order.recipientId)
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const events = await withChainErrors(() =>
    readEvents(client, { ...coverPoolsOf(manifest), eventName: 'Collected', fromBlock, strict: true } as const),
  )
  const byInbox = Map.groupBy(
    events.filter(({ args }) => isCoverId(args.id)),
    ({ args }) => args.to,
  )
  const recipientIds = [...new Set(news.flatMap(({ order, line }) => (line ? [] : order.recipientId)))]
  const inboxes = await readInboxes(network, recipientIds)
  const received = new Map(inboxes.map((inbox, n) => [recipientIds[n], byInbox.get(inbox)]))
  const described = new Map<bigint, Promise<ExplainedCover>>()
  const explain = async (cover: CoverDescription) => ({ ...cover, workings: await readWorkings(manifest, cover) })
  const describe = (id: bigint) => {
    const cover = described.get(id) ?? describeCover(network, tokenIdText(id)).then(explain)
    described.set(id, cover)
    return cover
  }
  const view = news.some(({ line }) => line) ? await readRuns(network) : undefined
  const groups = new Map(view?.groups.values().map(({ id, cover }) => [id, cover]))
  return async (orderId, origin) => {
    const cover = origin && groups.get(origin)
    if (cover) return [await describe(BigInt(cover))]
    const own = orders.get(orderId)
    if (!own) return []
    const { recipientId, asset, assets } = own.order
    const before = byRecipient
      .get(recipientId)
      ?.findLast(one => one.blockNumber < own.blockNumber && one.state !== 'returned' && one.order.asset === asset)
    const payouts = (received.get(recipientId) ?? []).filter(
      ({ blockNumber }) => blockNumber > (before?.blockNumber ?? -1n) && blockNumber <= own.blockNumber,
    )
    // Anyone can send her a crumb of another cover. Only one that gave a tenth of this order, in its token, is named.
    const ids = [...Map.groupBy(payouts, ({ args }) => args.id)]
      .filter(([, some]) => some.reduce((sum, { args }) => sum + args.assets, 0n) * 10n >= assets)
      .map(([id]) => id)
    return (await Promise.all(ids.map(describe))).filter(({ pool }) => pool.asset.address === asset)
  }
}

export interface OrderWording {
  /** For people whose own is not known. */
  language: SmsLanguage
  sender: Sender | undefined
  /** With it, a text links to its receipt and fits into one SMS. Without it, "paid" states the triggers and readings. */
  pages?: string | undefined
  /** With it, the dead get no text, and the holder of a policy gets the same as from the bridge. */
  book?: Book | undefined
}

export interface OrderNews extends Pick<CurrentPayment, 'orderId' | 'order' | 'line'> {
  event: SmsEvent
  /** Of the receipt. */
  code?: string
}

/** What people can be told now of each order that no other has replaced. */
export async function readOrderNews(network: SenderNetwork, vault?: Vault): Promise<OrderNews[]> {
  const news: OrderNews[] = []
  for await (const payment of eachCurrentPayment(network, vault)) {
    const { orderId, order, line, code, state, isLate } = payment
    if (state !== 'none' && state !== 'open') news.push({ orderId, order, line, code, event: isLate ? 'late' : state })
  }
  return news
}

/**
 * Writes to each person's newest number, in her language.
 * @returns also the errors of covers that cannot be read. Their people get no text yet
 */
export async function writeOrderTexts(
  network: SenderNetwork,
  vault: Vault,
  news: readonly OrderNews[],
  { language, sender, pages, book }: OrderWording,
) {
  const contacts = new Map(book ? [] : vault.all().map(one => [one.person, one]))
  const writer = book &&
    sender &&
    !pages && { ...book, sms: { seller: sender.payer, ask: sender.ask, language }, nowMs: Date.now() }
  let findCovers: Awaited<ReturnType<typeof coverFinder>> | undefined
  const letters = new Map<string, Letter>()
  const messages: Sms[] = []
  const errors: unknown[] = []
  let withoutPhone = 0
  for (const { orderId, order, line, event, code } of news) {
    const id = orderTextId(orderId, event)
    const person = vault.get(order.payee)?.person ?? ''
    const contact = book ? findContact(book.store, book.vault, person) : contacts.get(person)
    if (!contact) continue
    const phone = contact.phone ?? /^\+\d{8,15}$/.exec(contact.to)?.[0]
    if (!phone) {
      withoutPhone++
      continue
    }
    const letter = writer && (event === 'paid' || event === 'returned') && orderLetter(writer, orderId, event)
    if (letter) {
      letters.set(id, letter)
      messages.push({ id, phone, text: letter.messages.join(' ') })
      continue
    }
    if (!pages) findCovers ??= await coverFinder(network, news)
    const covers =
      event === 'paid' && findCovers
        ? await findCovers(orderId, line?.origin).catch(error => void errors.push(error))
        : []
    if (!covers) continue
    const voice = createVoice(languageOf(contact.language ?? '') ?? language)
    const reasons = covers.flatMap(cover => [
      describeTriggers(voice, cover, cover.workings),
      ...(cover.refundAssets > 0n ? [voice.say('noEvidence')] : []),
    ])
    const money = moneyText(order.amount, currencyCode(order.currency))
    const text = smsText(voice.language, event, money, pages ? `${pages}/#/r/${code}` : '', sender).trimEnd()
    messages.push({ id, phone, text: [text, ...reasons].join(' ') })
  }
  return { messages, withoutPhone, errors, letters }
}

/**
 * Texts those who are paid, as for a list, and adds the triggers and readings of their covers.
 * @throws the first error of a cover that cannot be read, after the other people are texted
 */
export async function textPayouts(
  { store, vault, network }: PayoutDeps & { vault: OpenVault },
  number: number,
  request: TextRequest,
): Promise<void> {
  const due = store.all<{ id: string; orderId: Hex; terms: string }>(
    `SELECT payments.id, orderId, terms FROM payout_orders JOIN payments ON payments.id = paymentId
     LEFT JOIN sms ON sms.id = payments.id || '${TEXT_SUFFIX}'
     WHERE batch = ? AND payments.state = 'paid' AND (sms.state IS NULL OR sms.state = 'asked')`,
    number,
  )
  if (due.length === 0) return
  const { payer, ask, language = '' } = request.wording
  previewTexts(store, number, request.wording)
  const news = due.map(({ terms }): OrderNews => ({ ...parseOrder(terms), event: 'paid' }))
  const { messages, errors, letters } = await writeOrderTexts(network, vault, news, {
    language: languageOf(language) ?? 'en',
    sender: { payer: payer.trim(), ask: ask.trim() },
    book: { store, vault },
  })
  const written = new Map(messages.map(sms => [sms.id, sms]))
  const texts = new Map(due.map(({ id, orderId }) => [id + TEXT_SUFFIX, written.get(orderTextId(orderId, 'paid'))]))
  const once = deliverOnce(vault.keyFile, request.deliver, request.knowsCopies, error => errors.push(error))
  const isBook = holdsVault(store, vault)
  if (isBook) adoptOrderOutbox(store, vault.keyFile)
  for (const [id, letter] of letters) queueLetter(store, id, letter, Date.now())
  const claiming = isBook ? claimingIn(store, request.deliver, request.knowsCopies) : once.deliver
  const deliver: Deliver = async ({ id }) => {
    const known = texts.get(id)
    return known ? claiming(known) : 'deferred'
  }
  await textPaid(store, number, { ...request, deliver }).finally(once.close)
  if (errors.length > 0) throw errors[0]
}
