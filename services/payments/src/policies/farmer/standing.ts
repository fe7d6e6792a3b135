/** Where a policy stands, by the book alone. The desk, USSD and texts all say this. */

import type { Store } from '@nexus/runtime/database/sqlite'
import { bookNowMs } from '../../store/calendar.ts'
import { explainFailure } from '../../transfers/connections/failure.ts'
import type { Application } from '../applications.ts'
import { payoutAmount, sumOf } from '../local-currency/amounts.ts'
import { findOffer, type OfferRecord } from '../offers/records.ts'
import type { Policy } from '../policies.ts'
import { PURCHASE_MS, type Sale } from '../premiums/sale-types.ts'
import { policySales, total } from '../premiums/sales.ts'
import { type Book, type BookStatement, readStatement } from '../statement/from-book.ts'
import { type Statement, toTokens } from '../statement/statement.ts'
import { isBought, isPending } from '../status.ts'
import { type Cause, payoutCause, saleCauses, walletCauses } from './causes.ts'
import type { Fact, Standing } from './facts.ts'
import type { Payout } from './payouts.ts'

export type { Book, Fact, Standing }

export function insuredFact(policy: Policy, offer: OfferRecord, sales: readonly Sale[]): Fact {
  const { maxPayoutWad, startsAt, endsAt } = offer
  const amount = policy.rate
    ? payoutAmount(policy.sumAmount, maxPayoutWad)
    : toTokens(offer, payoutAmount(total(sales.filter(isBought), 'sumAssets'), maxPayoutWad))
  return { kind: 'insured', amount, startsAt, endsAt }
}

export const refundFacts = ({ state, paidAmount }: Sale): Fact[] =>
  state === 'refunding' || state === 'refunded' ? [{ kind: state, amount: paidAmount }] : []

const batchFacts = ({ state, dueMs, closesMs, paidAmount }: Sale): Fact[] =>
  state === 'paid' && dueMs === null && closesMs
    ? [{ kind: 'awaits-batch', amount: paidAmount, at: (closesMs + PURCHASE_MS) / 1_000 }]
    : []

export function payoutFact({ state, amount, at, failure, doubt }: Payout): Fact {
  if (doubt?.isLasting) return { kind: 'unconfirmed', amount }
  if (state === 'pending') return { kind: 'under-way', amount }
  return state === 'paid' ? { kind: 'paid', amount, at } : { kind: 'failed', amount, cause: payoutCause(failure) }
}

/** Nobody is told to try again after the sale has closed. */
function explainSale({ cause, reason }: Pick<Sale, 'cause' | 'reason'>, isOnSale: boolean): Cause {
  const ofWallet = cause === 'payment-failed' ? walletCauses[explainFailure(reason).cause] : undefined
  const [why, remedy] = ofWallet ?? saleCauses[cause || 'not-bought']
  return [why, isOnSale ? remedy : 'doNextSale']
}

function uninsuredFacts({ status, reason }: Policy, sales: readonly Sale[], isOnSale: boolean): Standing['facts'] {
  if (status === 'unclear') return [{ kind: 'unclear' }]
  const asked = sales.find(({ state }) => state === 'asked')
  if (status === 'pending')
    return [
      asked ? { kind: 'awaits-pin', amount: asked.priceAmount } : { kind: 'ordered' },
      ...sales.flatMap(batchFacts),
    ]
  const last = sales.at(-1)
  const cause = explainSale({ cause: reason, reason: last?.reason ?? '' }, isOnSale)
  const prepaid: Fact[] = last?.payer ? [{ kind: 'prepaid', payer: last.payer }] : []
  return [{ kind: 'not-insured', cause }, ...sales.flatMap(refundFacts), ...prepaid]
}

function topUpFacts({ sumAmount }: Policy, sales: readonly Sale[], isOnSale: boolean): Fact[] {
  const last = sales.at(-1)
  if (!last || isBought(last) || (last.totalAmount ?? 0n) <= sumAmount) return []
  const amount = last.sumAmount
  if (isPending(last)) return [{ kind: 'top-up-waits', amount }, ...batchFacts(last)]
  if (!last.cause) return [{ kind: 'unclear' }]
  return [{ kind: 'top-up-failed', amount, cause: explainSale(last, isOnSale) }, ...refundFacts(last)]
}

/** What she lacks comes before what she has, unless it is small or a rest. */
function moneyFacts({ owed, paidAmount }: Statement, payouts: readonly Payout[]): Fact[] {
  const { first = [], later = [] } = Object.groupBy(owed, ({ kind }) =>
    kind === 'small' || kind === 'rest' ? 'later' : 'first',
  )
  const last = first.length === 0 ? payouts.findLast(({ state }) => state === 'paid') : undefined
  const facts: Fact[] = [...(last ? [payoutFact(last)] : first), ...later]
  if (paidAmount > (last?.amount ?? 0n)) facts.push({ kind: 'paid-in-all', amount: paidAmount })
  return facts
}

/** Every phase is final and counted, though the cover is not closed yet. Each phase's part can be rounded. */
function isSettled({ phases, payoutWad, endsAt }: OfferRecord, now: number): boolean {
  const final = phases.flatMap(({ reading }) => (reading?.isFinal && !reading.isDisputed ? reading : []))
  return (
    now >= endsAt && final.length === phases.length && sumOf(final, 'payoutWad') <= payoutWad + BigInt(phases.length)
  )
}

function readFacts(
  book: Book,
  policy: Policy,
  { statement, payouts }: BookStatement,
  machineMs: number,
): Standing['facts'] {
  const now = bookNowMs(book.store, machineMs) / 1_000
  const offer = findOffer(book.store, policy.cover)
  const sales = policySales(book.store, policy.number)
  const isOnSale = !offer || now < offer.saleEndsAt
  if (policy.status !== 'insured') return uninsuredFacts(policy, sales, isOnSale)
  if (!offer || !statement) return [{ kind: 'unread' }]
  const [first, ...more] = moneyFacts(statement, payouts)
  if (first) {
    if (offer.refundAssets > 0n) more.push({ kind: 'no-evidence' })
    if (offer.outcome === 'open' && offer.payoutWad < offer.maxPayoutWad && !isSettled(offer, now))
      more.push({ kind: now < offer.endsAt ? 'goes-on' : 'not-final' })
    return [first, ...more]
  }
  if (offer.outcome !== 'open') return [{ kind: offer.outcome === 'refund' ? 'no-evidence' : 'no-payout' }]
  const isMeasuring = now >= offer.endsAt || offer.phases.some(({ reading }) => reading?.payoutWad)
  const progress: Fact[] = now < offer.startsAt ? [] : [{ kind: isMeasuring ? 'not-final' : 'nothing-yet' }]
  return [insuredFact(policy, offer, sales), ...progress, ...topUpFacts(policy, sales, isOnSale)]
}

/** Returns her statement too, from which the facts about money are taken. */
export function readStanding(book: Book, policy: Policy, machineMs = Date.now()): Standing & BookStatement {
  const stated = readStatement(book, policy, machineMs)
  return { ...stated, name: policy.name, currency: policy.currency, facts: readFacts(book, policy, stated, machineMs) }
}

/** Of a row that was held or refused, and so has no policy. */
export const applicationStanding = ({ currency, reason }: Application): Standing => ({
  name: '',
  currency,
  facts: [{ kind: 'not-enrolled', cause: saleCauses[reason] }],
})

/** It insures her this season, or may come to. */
export const isCurrent = (store: Store, { status, cover }: Policy): boolean =>
  status !== 'not-insured' && status !== 'cancelled' && (findOffer(store, cover)?.outcome ?? 'open') === 'open'
