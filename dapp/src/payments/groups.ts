import type { Order } from '@nexus/payments/formats/orders/order'
import type { OrderState } from '../receipt/orders.ts'

/** Groups of payments; those that need somebody come first. */
export const groups = ['late', 'returned', 'sent', 'open', 'paid'] as const
export type Group = (typeof groups)[number]

/** Of each group, so many are shown. */
export const MAX_SHOWN = 50

/** Null for a payment that another one replaced: that one counts. */
export function groupOf(
  state: OrderState,
  { sendBy, answerBy }: Pick<Order, 'sendBy' | 'answerBy'>,
  now: number,
  isReplaced: boolean,
): Group | null {
  if (state === 'returned') return isReplaced ? null : 'returned'
  return (state === 'open' && now >= sendBy) || (state === 'sent' && now >= answerBy) ? 'late' : state
}
