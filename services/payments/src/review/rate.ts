import { amountText } from '@nexus/cover/onchain/asset'
import type { Store } from '@nexus/runtime/sqlite'
import { addDays } from '../day.ts'
import type { Finding } from '../finding.ts'
import { importOf } from '../ledger.ts'
import { type BatchTerms, findBatch, listOrders } from '../payouts/batches.ts'
import { rateText, statedRates } from '../rates.ts'
import { compareRate, findPeg, formatRate, MAX_PERCENT } from './compare-rate.ts'

const RECENT_DAYS = 31
/** A sale can be a season ago. */
const MAX_SALE_PERCENT = 30

interface Reference {
  rate: number
  text: string
  maxPercent: number
}

/** What one token should be worth in a currency. */
export function findReference(
  store: Store,
  { asset, saleRate }: Pick<BatchTerms, 'asset' | 'saleRate'>,
  currency: string,
  at: string,
): Reference | null {
  const peg = findPeg(asset.symbol, currency)
  if (peg === currency) return { rate: 1, text: `1 ${asset.symbol} = 1 ${currency}`, maxPercent: MAX_PERCENT }
  const today = at.slice(0, 10)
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

/** Compares the rate of each order with a recent stated one, in both directions. Null for an import without orders. */
export function reviewRate(store: Store, number: number, at: string): RateReview | null {
  const batch = findBatch(store, number)
  const orders = batch ? listOrders(store, number).map(({ order }) => order) : []
  if (!batch || orders.length === 0) return null
  const { currency } = importOf(store, number)
  const { asset } = batch
  const show = (rate: number) => `1 ${asset.symbol} = ${formatRate(rate)} ${currency}`
  const reference = findReference(store, batch, currency, at)
  const { rate, far } = compareRate(orders, asset, currency, reference)
  const assets = orders.reduce((total, order) => total + order.assets, 0n)
  const own = `${show(rate)}, for ${amountText(assets, asset)}`
  const advice = `State it: nexus pay rate "1 ${findPeg(asset.symbol, currency) ?? 'USD'} = … ${currency}" --source TEXT`
  if (!reference)
    return {
      text: own,
      findings: [],
      warning: `No rate of the last ${RECENT_DAYS} days is there to compare with. ${advice}`,
    }
  const findings: Finding[] = []
  if (far !== undefined) {
    const text = `The rate ${show(far)} is more than ${reference.maxPercent} % ${far < reference.rate ? 'below' : 'above'} ${reference.text}`
    findings.push({
      check: 'rate',
      text,
      problem: `order again at the right rate. If the market has moved, today's rate is needed. ${advice}`,
      count: 0,
      rows: [],
    })
  }
  return { text: `${own}; compared with ${reference.text}`, findings, warning: null }
}
