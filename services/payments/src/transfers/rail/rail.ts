import type { Order } from '../../formats/orders/order.ts'
import type { Payee } from '../../people/vault/types.ts'

export type RailAnswer =
  /** The payee has the money. */
  | { kind: 'paid' }
  /** The payee does not have the money, and will not get it by this payment. */
  | { kind: 'refused'; reason: string }
  /** Nothing else is certain: never pay again because of it. `isContradictory`: the answers exclude each other, and a person must decide. */
  | { kind: 'unknown'; isContradictory?: boolean }

export interface Transfer {
  /** The same for ever, see `paymentIdOf`. */
  id: string
  payee: Payee
  /** In the smallest unit of the currency. */
  amount: bigint
  /** When it was sent first. */
  sentAt: string
  /** Another copy of the database may have sent it. It does not leave, and only its answers are read. */
  isHeld?: boolean
}

/** A way to pay people, such as a bank. */
export interface Rail {
  /** As orders name it. */
  name: string
  currency: string
  /** The error in a payee's data, or null. It never repeats names or numbers. */
  check(payee: Payee): string | null
  /** Why it cannot take this order, or null. */
  checkOrder?(order: Order, payee: Payee): string | null
  /** False while it lacks something for this order, which then waits. */
  isReady?(order: Order): boolean
  /** Hands payments over. Doing it again sends the same bytes. */
  send(transfers: readonly Transfer[]): Promise<void>
  /** Payments that it had, and may have lost with a computer: they must be sent again. Each is named once. */
  lost?(): string[]
  /** Reads what came in since. @returns how many answers somebody has to look at */
  refresh(): number | Promise<number>
  /** The state of a payment. */
  ask(id: string): RailAnswer
}
