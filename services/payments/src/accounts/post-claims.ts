import type { Store } from '@nexus/runtime/database/sqlite'
import { sumOf } from '../policies/local-currency/amounts.ts'
import { findPolicyRate } from '../policies/local-currency/offer-rates.ts'
import { type MoneyLine, type PolicyOrder, policyMoney } from '../policies/local-currency/policy-money.ts'
import { findOffer, listOfferResults, listOffers, type OfferRecord } from '../policies/offers/records.ts'
import { phasePayouts } from '../policies/offers/shares.ts'
import { findPolicies, type Policy } from '../policies/policies.ts'
import { toDay } from '../store/calendar.ts'
import type { AccountsDeps } from './deps.ts'
import { type Fact, type Posting, post } from './entries.ts'
import { inPages, PAGE } from './paging.ts'

/** @param phase from 0 */
export const phaseItem = (phase: number): string => `phase ${phase + 1}`

export const policyPages = ({ store, currency }: AccountsDeps): AsyncGenerator<Policy[]> =>
  inPages<Policy>(last =>
    findPolicies(store, `number > ? AND currency = ? ORDER BY number LIMIT ${PAGE}`, last?.number ?? '', currency),
  )

/** When each phase's payout, the refund and the compensation last changed; unix seconds. */
function settlementTimes(store: Store, { cover, phases }: OfferRecord): Map<string, number> {
  const times = new Map<string, number>()
  const before = new Map<string, bigint>()
  for (const { payoutWad, refundAssets, compensationAssets, readAt } of listOfferResults(store, cover)) {
    const parts = new Map(phasePayouts({ phases, payoutWad }).map((wad, phase) => [phaseItem(phase), wad]))
    for (const [item, part] of parts.set('refund', refundAssets).set('compensation', compensationAssets)) {
      if (part !== (before.get(item) ?? 0n)) times.set(item, readAt)
      before.set(item, part)
    }
  }
  return times
}

/** What the payouts of some policies add up to, and the day of the last. @param policies in the order of their numbers */
function readPaid(store: Store, policies: readonly Policy[]) {
  const rows = store.all<{ policy: string; amount: string; day: string }>(
    `SELECT policy, '' || sum(CASE debit WHEN 'owed' THEN amount ELSE -amount END) AS amount, max(day) AS day FROM account_entries
     WHERE policy <> '' AND policy BETWEEN ? AND ? AND kind IN ('payout', 'reversal') GROUP BY policy`,
    policies[0]?.number ?? '',
    policies.at(-1)?.number ?? '',
  )
  return new Map(rows.map(({ policy, amount, day }) => [policy, { amount: BigInt(amount), day }]))
}

/** Rounding her last payout up to the provider's minimum is a claim that no pool pays. Its order has booked it as a loss on the rate. */
function roundUpPostings(store: Store, policy: Policy, day: string): Posting[] {
  const { rate, paidAmount, lines, orders } = policyMoney(store, policy)
  const amount = paidAmount - sumOf(lines, 'dueAmount')
  const last = orders.findLast(({ state }) => state === 'paid')
  // Anything else is an overpayment, and stays visible as one.
  if (!rate || !last || amount <= 0n || amount >= last.amount || findOffer(store, policy.cover)?.outcome === 'open')
    return []
  const claim = { day, amount, item: 'rounded up', policy: policy.number }
  return [
    { ...claim, kind: 'claim', debit: 'claims', credit: 'owed' },
    { ...claim, kind: 'rate', debit: 'pools', credit: 'exchange' },
  ]
}

/** A claim is owed from its settlement on chain until it has reached her, whatever holds it up. Post the orders first. */
export async function postClaims(deps: AccountsDeps): Promise<void> {
  const { store, nowMs } = deps
  const settled = new Map(listOffers(store).map(offer => [offer.cover, settlementTimes(store, offer)]))
  const orderDay = ({ orderId, since }: PolicyOrder) =>
    store.get<{ day: string }>('SELECT day FROM account_entries WHERE subject = ? AND step = 1', `order ${orderId}`)
      ?.day ?? toDay(since * 1_000)
  // At a published rate, equal sums are due the same, whatever was ordered.
  const bySum = new Map<string, MoneyLine[]>()
  function linesOf(policy: Policy): MoneyLine[] {
    if (!findPolicyRate(store, policy)) return policyMoney(store, policy).lines
    const known = bySum.get(`${policy.cover} ${policy.sumAmount}`)
    if (known) return known
    const money = policyMoney(store, policy)
    const lines = money.lines.map(line => ({ ...line, orders: [] }))
    bySum.set(`${policy.cover} ${money.sumAmount}`, lines)
    return lines
  }
  const toFact = (policy: Policy): Fact => [
    `claim ${policy.number}`,
    linesOf(policy).flatMap(({ kind, phase, dueAmount, orders }): Posting[] => {
      const item = kind === 'phase' ? phaseItem(phase ?? 0) : kind
      // A migrated book reads an offer long after it has paid.
      const settledDay = toDay((settled.get(policy.cover)?.get(item) ?? nowMs / 1_000) * 1_000)
      const [day = settledDay] = [settledDay, ...orders.map(orderDay)].sort()
      const claim = { day, amount: dueAmount, item, policy: policy.number }
      return [
        { ...claim, kind: 'claim', debit: kind === 'refund' ? 'returns' : 'claims', credit: 'owed' },
        { ...claim, kind: 'recovery', debit: 'pools', credit: 'recoveries' },
      ]
    }),
  ]
  for await (const policies of policyPages(deps)) {
    const paid = readPaid(store, policies)
    const withRoundUp = (policy: Policy): Fact => {
      const [subject, postings] = toFact(policy)
      const own = paid.get(policy.number)
      const isOver =
        own &&
        own.amount >
          sumOf(
            postings.filter(({ kind }) => kind === 'claim'),
            'amount',
          )
      return [subject, isOver ? [...postings, ...roundUpPostings(store, policy, own.day)] : postings]
    }
    post(store, policies.filter(({ cover }) => settled.get(cover)?.size).map(withRoundUp))
  }
}
