/** The payments of a bridge that need a person. */
import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { setAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import { zeroHash } from 'viem'
import type { Accepted } from '../policies/local-currency/rate-rule.ts'
import { contradictionsIn } from '../store/heard.ts'
import { type HoldReason, holdOrders, holdReasons, releaseOrders } from '../store/holds.ts'
import { findOrders, orderOf, orderOfPayment } from '../store/orders.ts'
import { failureCause } from '../transfers/connections/failure.ts'
import { LATE_DAYS } from './reconcile.ts'

const MAX_NAMED = 20
const UNCONFIRMED_MS = 30 * 60_000
/** A bridge does not see an order with another provider, so the alarm of a refusal must end by itself. */
const REFUSED_MS = 90 * 86_400_000

function describeGroups<Reason>(
  rows: readonly { payment_id: string; reason: Reason }[],
  explain: (reason: Reason) => string,
) {
  const groups = [...Map.groupBy(rows, ({ reason }) => reason)].map(([reason, group]) => {
    const named = group.slice(0, MAX_NAMED).map(({ payment_id }) => payment_id)
    return `${explain(reason)}: ${named.join(', ')}${group.length > MAX_NAMED ? ` and ${group.length - MAX_NAMED} more` : ''}`
  })
  return groups.join('; ')
}

const countPayments = ({ length }: readonly unknown[]) => `${length} payment${length === 1 ? '' : 's'}`

/** Notes since when the answers on a payment contradict each other. */
function holdContradictions(store: Store, nowMs: number): void {
  const found = new Set(contradictionsIn(store).flatMap(payment => orderOfPayment(store, payment)?.orderId ?? []))
  const rows = store.all<{ order_id: Hex }>("SELECT order_id FROM held_orders WHERE reason = 'contradictory'")
  const held = new Set(rows.map(({ order_id }) => order_id))
  releaseOrders(
    store,
    [...held].filter(orderId => !found.has(orderId)),
  )
  holdOrders(
    store,
    [...found].filter(orderId => !held.has(orderId)),
    'contradictory',
    nowMs,
  )
}

/** An order that is never confirmed returns to its recipient, who is then paid twice. */
function describeUnconfirmed(store: Store, nowMs: number): string | null {
  const rows = store.all<{ payment_id: string; reason: HoldReason }>(
    `SELECT payment_id, reason FROM held_orders JOIN fiat_orders USING (order_id)
     WHERE since_ms <= ? AND (state = 'sent' OR reason = 'contradictory') ORDER BY since_ms, payment_id`,
    nowMs - UNCONFIRMED_MS,
  )
  if (rows.length === 0) return null
  return `${countPayments(rows)} cannot be confirmed, because ${describeGroups(rows, reason => holdReasons[reason])}`
}

/** Refused payments whose orders no other has replaced. */
function describeRefused(store: Store, nowMs: number): string | null {
  const refused = store.all<{ order_id: Hex; payment_id: string; reason: string }>(
    `SELECT order_id, payment_id, reason FROM payments JOIN fiat_orders ON payment_id = id
     WHERE payments.state = 'refused' AND sent_at > ? ORDER BY payment_id`,
    new Date(nowMs - REFUSED_MS).toISOString(),
  )
  if (refused.length === 0) return null
  const retries = findOrders(store, 'terms NOT LIKE ?', `%"replaces":"${zeroHash}"%`)
  const replaced = new Set(retries.map(({ order }) => order.replaces))
  const byRecipient = Map.groupBy(retries, ({ order }) => order.recipientId)
  /** A retry names only the last of the payments that it repeats. */
  function isInRetry(orderId: Hex): boolean {
    const own = orderOf(store, orderId)?.order
    if (!own) return false
    return (byRecipient.get(own.recipientId) ?? []).some(({ order }) => {
      const named = orderOf(store, order.replaces)?.order
      return named && own.sendBy < named.sendBy && order.amount >= named.amount + own.amount
    })
  }
  const rows = refused.filter(({ order_id }) => !replaced.has(order_id) && !isInRetry(order_id))
  return rows.length > 0
    ? `the provider has refused ${countPayments(rows)}: ${describeGroups(rows, failureCause)}`
    : null
}

/** @param deps.isCash an unpaid voucher is no fault of the provider */
export function watchPayments(deps: { store: Store; account: string; isCash: boolean }, nowMs: number): void {
  holdContradictions(deps.store, nowMs)
  setAlarm(deps, 'payments-unconfirmed', describeUnconfirmed(deps.store, nowMs))
  setAlarm(deps, 'payments-refused', deps.isCash ? null : describeRefused(deps.store, nowMs))
}

export const reportLoss = (deps: { account: string }, loss: string | null): void =>
  setAlarm(deps, 'book-outdated', loss)

export function reportForged(deps: { account: string }, payments: readonly string[]): void {
  const message = `the book calls ${countPayments(payments)} refused, and the provider's files do not: ${payments.slice(0, MAX_NAMED).join(', ')}`
  setAlarm(deps, 'refusal-unproven', payments.length > 0 ? message : null)
}

export function reportDecisions(file: string, unusable: readonly string[]): void {
  const rest = unusable.length > MAX_NAMED ? `; and ${unusable.length - MAX_NAMED} more` : ''
  const message = `${file}: ${unusable.slice(0, MAX_NAMED).join('; ')}${rest}`
  setAlarm({ account: file }, 'decision-unusable', unusable.length > 0 ? message : null)
}

/** Raises an alarm while a provider's replies cannot be decoded. */
export function reportUnreadable(folder: string, problems: readonly string[]): void {
  const rest = problems.length > MAX_NAMED ? `; and ${problems.length - MAX_NAMED} more` : ''
  const message = `${folder}: ${problems.slice(0, MAX_NAMED).join('; ')}${rest}`
  setAlarm({ account: folder }, 'reply-unreadable', problems.length > 0 ? message : null)
}

interface Pass {
  lateCount: number
  /** Open hits of the sanctions check. */
  questions: number
  /** Orders whose changed payees the approver has not signed. */
  unsigned?: number
  /** `hint` says into which contract to deposit. */
  shortfalls: readonly { asset: Hex; assets: bigint; hint?: string }[]
  accepts: readonly Accepted[]
}

/** The alarms that follow from one pass over the orders. */
export function reportPass(
  deps: { account: string },
  { lateCount, questions, unsigned = 0, shortfalls, accepts }: Pass,
): void {
  const late = `the provider has not answered on ${lateCount} payments for more than ${LATE_DAYS} days`
  setAlarm(deps, 'late-payments', lateCount > 0 ? late : null)
  setAlarm(
    deps,
    'sanctions-hit',
    questions > 0 ? `${questions} orders wait, because the sanctions check found a name` : null,
  )
  const changed = `${unsigned} orders wait, because the approver has not signed their changed payees`
  setAlarm(deps, 'payee-unsigned', unsigned > 0 ? changed : null)
  const lacks = accepts.flatMap(({ asset, decimals }) =>
    shortfalls
      .filter(one => one.asset.toLowerCase() === asset.toLowerCase())
      .map(({ assets, hint = '' }) => `${unscaleDecimal(assets, decimals)} of the token ${asset}${hint}`),
  )
  setAlarm(
    deps,
    'payments-unfunded',
    lacks.length > 0 ? `orders wait, because their bonds lack ${lacks.join(' and ')}` : null,
  )
}
