import { amountText } from '@nexus/actions/asset'
import type { Advice, Remedy } from '@nexus/kit/remedies'
import type { Store } from '@nexus/runtime/database/sqlite'
import { addDays } from '../../formats/day.ts'
import { addFinding, type Finding } from '../../formats/finding.ts'
import { currencyCode } from '../../formats/orders/order.ts'
import { type Exchanged, sumOf } from '../../policies/local-currency/amounts.ts'
import { compareRate, findPeg, formatRate, isFar, MAX_PERCENT } from '../../policies/local-currency/compare-rate.ts'
import { findMinAmount } from '../../policies/local-currency/minimum.ts'
import { findOrderRate, type OfferRate } from '../../policies/local-currency/offer-rates.ts'
import { findAccepts, isPayable } from '../../policies/local-currency/rate-rule.ts'
import { type BatchTerms, type DraftOrder, eachOrder, findBatch } from '../../store/batches.ts'
import { bookDay } from '../../store/calendar.ts'
import { importOf } from '../../store/ledger.ts'
import { rateText, statedRates } from '../../store/rates.ts'
import { type PromisedOrder, reviewPromised } from './promised.ts'
import type { Reference } from './reference-rate.ts'
import { type OrderedRate, toOrderedRate } from './typed-rate.ts'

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
  warning: Advice | null
  /** Null if all orders have a published rate. */
  ordered: OrderedRate | null
}

const stateRate = ({ asset }: BatchTerms, currency: string): Remedy => ({
  name: 'stateRate',
  value: { base: findPeg(asset.symbol, currency) ?? 'USD', quote: currency },
})

/** Compares the rate of each order with a recent stated one, in both directions. */
function reviewDayRate(orders: readonly Exchanged[], batch: BatchTerms, currency: string, reference: Reference | null) {
  if (orders.length === 0) return { texts: [], warnings: [], far: undefined }
  const { asset } = batch
  const show = (rate: number) => `1 ${asset.symbol} = ${formatRate(rate)} ${currency}`
  const { rate, far } = compareRate(orders, asset, currency, reference)
  const own = `${show(rate)}, for ${amountText(sumOf(orders, 'assets'), asset)}`
  if (!reference)
    return {
      texts: [own],
      warnings: [`No rate of the last ${RECENT_DAYS} days is there to compare with`],
      far: undefined,
    }
  const describe = (value: number, percent: number) =>
    `The rate ${show(value)} is more than ${percent} % ${value < reference.rate ? 'below' : 'above'} ${reference.text}`
  const isDoubtful = far === undefined && isFar(rate, { ...reference, maxPercent: MAX_PERCENT })
  return {
    texts: [own, `compared with ${reference.text}`],
    warnings: isDoubtful ? [`${describe(rate, MAX_PERCENT)}. Check today's rate`] : [],
    far: far === undefined ? undefined : describe(far, reference.maxPercent),
  }
}

/** Why the programme's own bridge would return an order for its rate, if it would. */
function explainReturn(
  store: Store,
  draft: DraftOrder,
  rate: OfferRate | undefined,
  { asset }: BatchTerms,
): string | null {
  const accepts = findAccepts(store, draft.order.provider)
  if (!accepts || isPayable(store, draft, rate, accepts, findMinAmount(store, draft.order.provider))) return null
  if (rate)
    return "Your bridge would return orders that pay more than the offer's rate. Let it catch up with the chain, and order again"
  const max = accepts.find(one => one.asset.toLowerCase() === asset.address.toLowerCase())?.rate ?? '0'
  return `Your bridge pays at most ${max} ${currencyCode(draft.order.currency)} for one ${asset.symbol}, and would return these orders. Raise payments.rate in network.json and apply it, or "accepts" of the bridge`
}

/** Null for an import without orders. */
export function reviewRate(store: Store, number: number, at: string): RateReview | null {
  const batch = findBatch(store, number)
  if (!batch) return null
  const { currency } = importOf(store, number)
  const { asset } = batch
  const others: Exchanged[] = []
  const returned: Finding[] = []
  // One pass serves all three reviews.
  const promised = eachOrder(store, number).flatMap((one): PromisedOrder[] => {
    const rate = findOrderRate(store, one.order)
    addFinding(returned, 'rate', explainReturn(store, one, rate, batch), one.row)
    if (!rate) others.push({ amount: one.order.amount, assets: one.order.assets })
    return rate ? [{ ...one, rate }] : []
  })
  const reference = findReference(store, batch, currency, at)
  const reviews = [
    reviewPromised(store, promised, { asset, currency }, findReference(store, { asset }, currency, at)),
    reviewDayRate(others, batch, currency, reference),
  ]
  if (reviews.every(({ texts }) => texts.length === 0)) return null
  const problem = "order again at the right rate. If the market has moved, today's rate is needed"
  const remedies = [stateRate(batch, currency)]
  const warning = reviews.flatMap(({ warnings }) => warnings).join('. ')
  return {
    text: reviews.flatMap(({ texts }) => texts).join('; '),
    findings: [
      ...reviews.flatMap(({ far }): Finding[] =>
        far ? [{ check: 'rate', text: far, problem, remedies, count: 0, rows: [] }] : [],
      ),
      ...returned,
    ],
    warning: reviews[1]?.warnings.length ? { reason: warning, remedies } : warning || null,
    ordered: toOrderedRate(others, asset, currency, reference === null),
  }
}
