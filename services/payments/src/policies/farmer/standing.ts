/** Where a policy stands, by the book alone. The desk, USSD and texts all say this. */

import { maxOf } from '@nexus/cover/onchain/pools/shares'
import type { Store } from '@nexus/runtime/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import { readPayeeStatus } from '../../people/payees/deaths.ts'
import { isHeldByHit } from '../../people/register/checks.ts'
import { hasCollision } from '../../people/register/identity.ts'
import type { OpenVault } from '../../people/vault/types.ts'
import { bookNowMs } from '../../store/calendar.ts'
import { explainFailure } from '../../transfers/connections/failure.ts'
import type { Application } from '../applications.ts'
import { findOffer, type OfferRecord } from '../offers/records.ts'
import type { Policy } from '../policies.ts'
import { PURCHASE_MS, type Sale } from '../premiums/sale-types.ts'
import { policySales, total } from '../premiums/sales.ts'
import { payoutAmount, sumOf } from '../shillings/amounts.ts'
import { type PolicyMoney, policyMoney } from '../shillings/policy-money.ts'
import { isBought, isPending } from '../status.ts'
import { type Cause, holdCauses, payoutCause, saleCauses, walletCauses } from './causes.ts'
import { type Payout, readPayout } from './payouts.ts'

/** A cover without a published rate owes tokens. Nobody knows their value in her currency before they are ordered. */
export interface Tokens {
  assets: bigint
  decimals: number
  symbol: string
}
export type Amount = bigint | Tokens

/** Amounts are in the currency's smallest unit, and times in unix seconds. */
export type Fact =
  | { kind: 'ordered' | 'unclear' | 'unread' | 'nothing-yet' | 'not-final' | 'no-payout' | 'no-evidence' | 'goes-on' }
  | { kind: 'awaits-pin' | 'top-up-waits' | 'refunding' | 'refunded'; amount: bigint }
  | { kind: 'not-insured' | 'not-enrolled'; cause: Cause }
  | { kind: 'prepaid'; payer: string }
  | { kind: 'insured'; amount: Amount; startsAt: number; endsAt: number }
  | { kind: 'due' | 'small' | 'under-way' | 'unconfirmed' | 'rest' | 'paid-in-all'; amount: Amount }
  | { kind: 'top-up-failed' | 'failed' | 'held'; amount: Amount; cause: Cause }
  | { kind: 'paid' | 'awaits-batch'; amount: bigint; at: number }

export interface Standing {
  /** Of the offer. */
  name: string
  currency: string
  /** The first answers her question. Any others complete it. */
  facts: [Fact, ...Fact[]]
}

export interface Book {
  store: Store
  vault: OpenVault
}

const toTokens = (offer: OfferRecord, assets: bigint): Tokens => ({
  assets,
  decimals: offer.assetDecimals,
  symbol: offer.assetSymbol,
})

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

function findHold({ store, vault }: Book, person: string): Cause | undefined {
  const { death, heir, held } = readPayeeStatus(store, vault, person)
  if (held && (death || heir)) return holdCauses[heir ? 'heir-unapproved' : 'no-heir']
  const entries = vault.entries(person)
  const entry = entries.at(-1)
  // She is not told of a sanctions hit, only that her details are checked.
  const isHeld = held || !entry || entry.isExcluded || hasCollision(entries) || isHeldByHit(store, entries)
  return isHeld ? holdCauses.other : undefined
}

/** Many providers pay only whole units, and by default a keeper leaves less than a tenth of a token in the pool. */
const isSmall = (amount: bigint, { currency, dueAmount, dueAssets }: PolicyMoney, offer: OfferRecord): boolean =>
  amount < 10n ** BigInt(currencyDecimals(currency)) ||
  10n * amount * dueAssets < dueAmount * 10n ** BigInt(offer.assetDecimals)

/** Each outstanding amount is in exactly one fact. What she lacks comes before what she has, unless it is small. */
function moneyFacts(book: Book, { person }: Policy, offer: OfferRecord, money: PolicyMoney, machineMs: number): Fact[] {
  const { outstandingAmount, pendingAmount, restAmount } = money
  const payouts = money.orders
    .filter(({ isReplaced }) => !isReplaced)
    .map(order => readPayout(book.store, order, machineMs))
  const groups = Object.groupBy(payouts, ({ state, doubt }) => (doubt?.isLasting ? 'unconfirmed' : state))
  const { paid = [], pending = [], returned = [], unconfirmed = [] } = groups
  const unordered = outstandingAmount - pendingAmount
  const hold = unordered > 0n ? findHold(book, person) : undefined
  const failed = returned.at(-1)
  const rest = hold || failed ? 0n : restAmount
  const amount = money.isEstimate
    ? toTokens(offer, maxOf(0n, money.dueAssets - sumOf([...paid, ...pending, ...unconfirmed], 'assets')))
    : unordered - rest
  const mayWait = !hold && !failed && unordered > rest && isSmall(unordered - rest, money, offer)
  const facts: Fact[] = []
  if (unconfirmed.length > 0) facts.push({ kind: 'unconfirmed', amount: sumOf(unconfirmed, 'amount') })
  if (hold) facts.push({ kind: 'held', amount, cause: hold })
  else if (unordered > rest && !mayWait)
    facts.push(failed ? { kind: 'failed', amount, cause: payoutCause(failed.failure) } : { kind: 'due', amount })
  if (pending.length > 0) facts.push({ kind: 'under-way', amount: sumOf(pending, 'amount') })
  const last = facts.length === 0 ? paid.at(-1) : undefined
  if (last) facts.push(payoutFact(last))
  if (mayWait) facts.push({ kind: 'small', amount })
  if (rest > 0n) facts.push({ kind: 'rest', amount: rest })
  if (paid.length > (last ? 1 : 0)) facts.push({ kind: 'paid-in-all', amount: sumOf(paid, 'amount') })
  return facts
}

/** Every phase is final and counted, though the cover is not closed yet. Each phase's part can be rounded. */
function isSettled({ phases, payoutWad, endsAt }: OfferRecord, now: number): boolean {
  const final = phases.flatMap(({ reading }) => (reading?.isFinal && !reading.isDisputed ? reading : []))
  return (
    now >= endsAt && final.length === phases.length && sumOf(final, 'payoutWad') <= payoutWad + BigInt(phases.length)
  )
}

function readFacts(book: Book, policy: Policy, machineMs: number): Standing['facts'] {
  const now = bookNowMs(book.store, machineMs) / 1_000
  const offer = findOffer(book.store, policy.cover)
  const sales = policySales(book.store, policy.number)
  const isOnSale = !offer || now < offer.saleEndsAt
  if (policy.status !== 'insured') return uninsuredFacts(policy, sales, isOnSale)
  if (!offer) return [{ kind: 'unread' }]
  const [first, ...more] = moneyFacts(book, policy, offer, policyMoney(book.store, policy), machineMs)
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

export const readStanding = (book: Book, policy: Policy, machineMs = Date.now()): Standing => ({
  name: policy.name,
  currency: policy.currency,
  facts: readFacts(book, policy, machineMs),
})

/** Of a row that was held or refused, and so has no policy. */
export const applicationStanding = ({ currency, reason }: Application): Standing => ({
  name: '',
  currency,
  facts: [{ kind: 'not-enrolled', cause: saleCauses[reason] }],
})

/** It insures her this season, or may come to. */
export const isCurrent = (store: Store, { status, cover }: Policy): boolean =>
  status !== 'not-insured' && status !== 'cancelled' && (findOffer(store, cover)?.outcome ?? 'open') === 'open'
