import { amountText } from '@nexus/cover/onchain/asset'
import type { Store } from '@nexus/runtime/sqlite'
import { bookDay } from '../accounts/calendar.ts'
import { addDays } from '../day.ts'
import type { Order } from '../fiat-bridge/order.ts'
import { type Finding, MAX_FINDING_ROWS } from '../finding.ts'
import { importOf } from '../ledger.ts'
import { type BatchTerms, type DraftOrder, findBatch, listOrders } from '../payouts/batches.ts'
import { rateText, statedRates } from '../rates.ts'
import { sumOf } from '../shillings/amounts.ts'
import { findOrderRate, type OfferRate } from '../shillings/offer-rates.ts'
import { findAccepts, isPayable } from '../shillings/rate-rule.ts'
import { compareRate, findPeg, formatRate, isFar, MAX_PERCENT } from './compare-rate.ts'
import { reviewPromised } from './promised.ts'
import type { Reference } from './reference-rate.ts'

const RECENT_DAYS = 31
/** A sale can be a season ago. */
const MAX_SALE_PERCENT = 30

/** What one token should be worth in a currency. */
export function findReference(
  store: Store,
  { asset, saleRate }: Pick<BatchTerms, 'asset' | 'saleRate'>,
  currency: string,
  at: string,
): Reference | null {
  const peg = findPeg(asset.symbol, currency)
  if (peg === currency) return { rate: 1, text: `1 ${asset.symbol} = 1 ${currency}`, maxPercent: MAX_PERCENT }
  const today = bookDay(store, Date.parse(at))
  const stated = statedRates(store)
    .filter(({ base, quote }) => (base === peg && quote === currency) || (base === currency && quote === peg))
    .filter(({ day }) => day >= addDays(today, -RECENT_DAYS).slice(0, day.length) && day <= addDays(today, 1))
    .sort((a, b) => a.day.localeCompare(b.day))
    .at(-1)
  if (stated)
    return {
      rate: Number(stated.rate) ** (stated.base === peg ? 1 : -1),
      text: rateText(stated),
      maxPercent: MAX_PERCENT,
    }
  return saleRate
    ? {
        rate: Number.parseFloat(saleRate),
        text: `${saleRate}, at which the cover was sold`,
        maxPercent: MAX_SALE_PERCENT,
      }
    : null
}

export interface RateReview {
  /** The rate of the orders, and what it was compared with. */
  text: string
  findings: Finding[]
  warning: string | null
}

const adviceFor = ({ asset }: BatchTerms, currency: string) =>
  `State it: nexus pay rate "1 ${findPeg(asset.symbol, currency) ?? 'USD'} = … ${currency}" --source TEXT`

/** Compares the rate of each order with a recent stated one, in both directions. */
function reviewDayRate(orders: readonly Order[], batch: BatchTerms, currency: string, reference: Reference | null) {
  if (orders.length === 0) return { texts: [], warnings: [], far: undefined }
  const { asset } = batch
  const show = (rate: number) => `1 ${asset.symbol} = ${formatRate(rate)} ${currency}`
  const { rate, far } = compareRate(orders, asset, currency, reference)
  const own = `${show(rate)}, for ${amountText(sumOf(orders, 'assets'), asset)}`
  const advice = adviceFor(batch, currency)
  if (!reference)
    return {
      texts: [own],
      warnings: [`No rate of the last ${RECENT_DAYS} days is there to compare with. ${advice}`],
      far: undefined,
    }
  const describe = (value: number, percent: number) =>
    `The rate ${show(value)} is more than ${percent} % ${value < reference.rate ? 'below' : 'above'} ${reference.text}`
  const isDoubtful = far === undefined && isFar(rate, { ...reference, maxPercent: MAX_PERCENT })
  return {
    texts: [own, `compared with ${reference.text}`],
    warnings: isDoubtful ? [`${describe(rate, MAX_PERCENT)}. Check today's rate. ${advice}`] : [],
    far: far === undefined ? undefined : describe(far, reference.maxPercent),
  }
}

type RatedOrder = DraftOrder & { row: number; rate: OfferRate | undefined }

/** The orders that the programme's own bridge would return for their rate. */
function findReturned(store: Store, orders: readonly RatedOrder[], { asset }: BatchTerms, currency: string): Finding[] {
  return [...Map.groupBy(orders, ({ order }) => order.provider)].flatMap(([provider, own]) => {
    const accepts = findAccepts(store, provider)
    if (!accepts) return []
    const max = accepts.find(one => one.asset.toLowerCase() === asset.address.toLowerCase())?.rate ?? '0'
    const explain = ({ rate }: RatedOrder) =>
      rate
        ? "Your bridge would return orders that pay more than the offer's rate. Let it catch up with the chain, and order again"
        : `Your bridge pays at most ${max} ${currency} for one ${asset.symbol}, and would return these orders. Raise payments.rate in network.json and apply it, or "accepts" of the bridge`
    const returned = own.filter(one => !isPayable(store, one, one.rate, accepts))
    return [...Map.groupBy(returned, explain)].map(([text, some]): Finding => {
      const rows = some.slice(0, MAX_FINDING_ROWS).map(({ row }) => row)
      return { check: 'rate', text, problem: null, count: some.length, rows }
    })
  })
}

/** Null for an import without orders. */
export function reviewRate(store: Store, number: number, at: string): RateReview | null {
  const batch = findBatch(store, number)
  const orders = batch ? listOrders(store, number).map(one => ({ ...one, rate: findOrderRate(store, one.order) })) : []
  if (!batch || orders.length === 0) return null
  const { currency } = importOf(store, number)
  const { asset } = batch
  const promised = orders.flatMap(({ rate, ...one }) => (rate ? { ...one, rate } : []))
  const others = orders.flatMap(({ rate, order }) => (rate ? [] : order))
  const reviews = [
    reviewPromised(store, promised, { asset, currency }, findReference(store, { asset }, currency, at)),
    reviewDayRate(others, batch, currency, findReference(store, batch, currency, at)),
  ]
  const problem = `order again at the right rate. If the market has moved, today's rate is needed. ${adviceFor(batch, currency)}`
  return {
    text: reviews.flatMap(({ texts }) => texts).join('; '),
    findings: [
      ...reviews.flatMap(({ far }): Finding[] =>
        far ? [{ check: 'rate', text: far, problem, count: 0, rows: [] }] : [],
      ),
      ...findReturned(store, orders, batch, currency),
    ],
    warning: reviews.flatMap(({ warnings }) => warnings).join('. ') || null,
  }
}
