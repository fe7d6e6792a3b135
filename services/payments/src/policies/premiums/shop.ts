import { createHash } from 'node:crypto'
import { max } from '@nexus/kit/bigint'
import { readPhone } from '@nexus/kit/destination'
import { ExitCode, NexusError, tryAgainError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import { errorFields } from '@nexus/runtime/service/log'
import type { Hex } from 'viem'
import { listSold, listSoldWith, type SoldOffer } from './catalogue.ts'
import type { SellerDeps } from './deps.ts'
import { proveLeaf } from './groups/leaf.ts'
import { whyNotAsk } from './offer.ts'
import { findPersonSales, phoneKeyOf } from './person.ts'
import { quote } from './price.ts'
import { findSales } from './sales.ts'
import type { ShopQuote, ShopRefusal, ShopSale } from './shop-api.ts'
import { startSales } from './start.ts'
import { isSubsidyOpen } from './subsidy.ts'

/** Anyone can type any number. One that has let so many requests pass unpaid within a day gets no more. */
const MAX_UNPAID = 3

export interface QuoteRequest {
  cover: Hex
  phone: string
  sumAmount: bigint
}

export interface Order extends QuoteRequest {
  /** A secret of the buyer's browser. It identifies the order, and only it can read the sale. */
  ticket: string
  /** The price that she confirmed. */
  priceAmount: bigint
  language: string
}

export const refusal = (reason: ShopRefusal['reason']): ShopRefusal => ({ kind: 'refused', reason })

/** Each order is a new person of the vault, so a stranger can change nobody's number. */
const personOf = (ticket: string) => `web-${createHash('sha256').update(ticket).digest('hex').slice(0, 24)}`

/** The price for a number. It reads no sale, so it tells nothing of who is insured. */
export async function quoteOrder(deps: SellerDeps, { cover, phone, sumAmount }: QuoteRequest): Promise<ShopQuote> {
  const { country, currency, offers, provider } = deps
  const number = readPhone(phone, country)
  if ('problem' in number) return refusal('phone')
  const sold = (await listSoldWith(deps, cover)).find(offer => offer.cover === cover)
  if (!sold) return refusal('closed')
  const offer = await offers.read(cover)
  if (whyNotAsk(offer, deps.account)) return refusal('closed')
  const wallet = await provider.findWallet(number.to, '')
  if (typeof wallet === 'string') return refusal('phone')
  if (wallet.isOffline) return refusal('busy')
  const { deposit, refund, payout } = wallet
  const step = max(deposit.step, refund.step)
  const conversion = { currency, rate: sold.rate, assetDecimals: offer.pool.asset.decimals, step }
  const { priceAmount, sumAssets } = quote(offer, sumAmount, conversion)
  if (priceAmount < max(deposit.min, refund.min)) return refusal('too-small')
  if (
    priceAmount > deposit.max ||
    priceAmount > refund.max ||
    sumAmount > payout.max ||
    sumAssets > offer.capacityAssets
  )
    return refusal('too-large')
  return { kind: 'quote', phone: number.to, priceAmount: `${priceAmount}` }
}

/** Whether an offer's sponsor pays only for listed people, which nobody on the web is. */
async function isReserved(deps: SellerDeps, cover: Hex): Promise<boolean> {
  if (isSubsidyOpen(deps) || !(await listSoldWith(deps, cover)).some(one => one.cover === cover)) return false
  return (await deps.offers.recent(cover)).subsidy !== null
}

/** An offer that cannot be read stays listed: its quote checks it again. */
export async function listShopOffers(deps: SellerDeps): Promise<SoldOffer[]> {
  const warn = (error: unknown) => deps.log.warn(errorFields(error), 'an offer of the shop cannot be read')
  const sold = await listSold(deps, warn)
  const reserved = await Promise.all(sold.map(({ cover }) => isReserved(deps, cover).catch(warn)))
  return sold.filter((_, n) => !reserved[n])
}

export const quoteInShop = async (deps: SellerDeps, request: QuoteRequest): Promise<ShopQuote> =>
  (await isReserved(deps, request.cover)) ? refusal('closed') : quoteOrder(deps, request)

export async function findOrder(deps: SellerDeps, ticket: string): Promise<ShopSale | null> {
  const [sale] = findPersonSales(deps, personOf(ticket))
  if (!sale) return null
  const { id, state, holder, dueMs } = sale
  const awaitsBatch = (state === 'paid' && dueMs === null) || undefined
  return { kind: 'sale', sale: id, state, holder, awaitsBatch, leaf: await proveLeaf(deps, sale) }
}

export const placeOrder = async (deps: SellerDeps, order: Order): Promise<ShopSale> =>
  (await isReserved(deps, order.cover))
    ? refusal('closed')
    : startOrder(deps, order, { person: personOf(order.ticket), consent: 'agreed in the web form', by: 'shop' })

/**
 * Starts a sale that nobody of the seller has seen, at the price that the buyer confirmed or not at all. It must not overlap with other sales.
 * @throws NexusError, retryable, if the provider or the chain gave no answer
 */
export async function startOrder(
  deps: SellerDeps,
  order: Omit<Order, 'ticket'>,
  { person, consent, by }: Record<'person' | 'consent' | 'by', string>,
): Promise<ShopSale> {
  const { store, buyers, clock, log } = deps
  const { cover, sumAmount, language } = order
  const quoted = await quoteOrder(deps, order)
  if (quoted.kind === 'refused') return quoted
  if (BigInt(quoted.priceAmount) !== order.priceAmount) return refusal('price-changed')
  const { phone } = quoted
  const unpaid = "phoneKey = ? AND state IN ('new', 'asked', 'declined') AND sinceMs > ?"
  if (findSales(store, unpaid, phoneKeyOf(buyers, phone), clock.nowMs() - DAY_MS).length >= MAX_UNPAID)
    return refusal('unavailable')
  const buyer = { person, phone, sumAmount, language }
  try {
    const [outcome] = await startSales(deps, { cover, buyers: [buyer], consent, by, channel: 'self' })
    if (outcome?.kind === 'unknown') throw tryAgainError('no-answer', outcome.problem)
    if (!outcome || 'problem' in outcome) return refusal('unavailable')
    return { kind: 'sale', sale: outcome.sale, state: outcome.state, holder: outcome.holder }
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode === ExitCode.tryAgain) throw error
    log.warn({ cover, code: error.code }, 'the shop cannot sell this cover')
    return refusal('closed')
  }
}
