/** Orders that cannot be confirmed yet. They wait apart, so that they hold up no others. */
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { bookNowMs } from './calendar.ts'

export const holdReasons = {
  silent: 'too few members of the committee answer',
  denied: 'members of the committee do not see them paid',
  contradictory: "the provider's answers contradict each other",
} as const
export type HoldReason = keyof typeof holdReasons

const FIRST_PAUSE_MS = 250
/** A member asks its provider once a minute. */
const MAX_PAUSE_MS = 60_000

/** A lasting denial stands when the committee falls silent, which confirms nothing. */
export function holdOrders(store: Store, orderIds: Iterable<Hex>, reason: HoldReason, nowMs: number): void {
  store.atomically(() => {
    for (const orderId of orderIds) {
      const tries =
        store.get<{ tries: number }>('SELECT tries FROM held_orders WHERE order_id = ?', orderId)?.tries ?? 0
      const dueMs = nowMs + Math.ceil(Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS * 1.25 ** tries))
      store.run(
        `INSERT INTO held_orders (order_id, reason, since_ms, due_ms, tries) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (order_id) DO UPDATE SET due_ms = excluded.due_ms, tries = excluded.tries,
         reason = CASE WHEN excluded.reason = 'silent' AND held_orders.reason = 'denied' AND held_orders.since_ms <= ?
           THEN 'denied' ELSE excluded.reason END`,
        orderId,
        reason,
        nowMs,
        dueMs,
        tries + 1,
        nowMs - DENIED_MS,
      )
    }
  })
}

export function releaseOrders(store: Store, orderIds: readonly Hex[]): void {
  store.atomically(() => {
    for (const orderId of orderIds) store.run('DELETE FROM held_orders WHERE order_id = ?', orderId)
  })
}

/** A pause that ends too far ahead was set by a wrong clock, and is over. */
export const readHolds = (store: Store, nowMs: number): Map<Hex, 'due' | 'paused'> =>
  new Map(
    store
      .all<{ order_id: Hex; due_ms: number }>('SELECT order_id, due_ms FROM held_orders')
      .map(({ order_id, due_ms }) => [order_id, due_ms > nowMs && due_ms <= nowMs + MAX_PAUSE_MS ? 'paused' : 'due']),
  )

/** A member that has not heard from the provider yet denies a payout too, for a while. */
export const DENIED_MS = 30 * 60_000

export interface Doubt {
  reason: Exclude<HoldReason, 'silent'> | 'unknown'
  /** It will not pass by itself, so the officers must decide. */
  isLasting: boolean
}

/** A payment that was sent before this time, and is still unknown, no longer counts as on its way. */
export const unknownSince = (store: Store, nowMs: number): number => Math.floor(bookNowMs(store, nowMs) / 1_000) - DAY

/** Why a payout may not have arrived, whatever the provider said last. */
export function findDoubt(store: Store, orderId: Hex, nowMs: number): Doubt | undefined {
  const hold = store.get<{ reason: Doubt['reason']; since_ms: number }>(
    `SELECT reason, since_ms FROM held_orders JOIN fiat_orders USING (order_id)
     WHERE order_id = ? AND (reason = 'contradictory' OR reason = 'denied' AND state = 'sent')`,
    orderId,
  )
  if (hold) return { reason: hold.reason, isLasting: hold.reason !== 'denied' || hold.since_ms <= nowMs - DENIED_MS }
  const unknown = store.get<{ since: number }>(
    `SELECT since FROM fiat_orders CROSS JOIN payments
     WHERE order_id = ? AND fiat_orders.state = 'sent' AND payments.id = payment_id AND payments.state = 'unknown'`,
    orderId,
  )
  return unknown && unknown.since <= unknownSince(store, nowMs) ? { reason: 'unknown', isLasting: true } : undefined
}

/** SQL: the payments of the held orders whose doubt is lasting. */
export const doubtedPayments = (nowMs: number): string =>
  `SELECT payment_id FROM held_orders JOIN fiat_orders USING (order_id)
   WHERE held_orders.reason = 'contradictory' OR held_orders.reason = 'denied' AND fiat_orders.state = 'sent' AND since_ms <= ${nowMs - DENIED_MS}`

/** The payment of each held order that her statement does not count as paid. */
export const listLastingDoubts = (store: Store, nowMs: number): Map<Hex, string> =>
  new Map(
    store
      .all<{ order_id: Hex; payment_id: string }>(
        'SELECT order_id, payment_id FROM held_orders JOIN fiat_orders USING (order_id)',
      )
      .filter(({ order_id }) => findDoubt(store, order_id, nowMs)?.isLasting)
      .map(({ order_id, payment_id }) => [order_id, payment_id]),
  )
