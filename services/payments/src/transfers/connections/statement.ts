/** A provider's statement of one account. Amounts are in the currency's smallest unit. Null means unknown, never zero. It names no person. */

/** Something that we asked a provider for. `id` is that of the sale or of the payment. */
export type Transfer =
  { kind: 'deposit'; id: string } | { kind: 'refund'; id: string; attempt: number } | { kind: 'payout'; id: string }

/** `reversal`: the money of a transfer went back. `withdrawal`: to the insurer's own bank. */
export type MovementKind = Transfer['kind'] | 'reversal' | 'fee' | 'top-up' | 'withdrawal' | 'unknown'

export interface Movement {
  /** Unique, and the same in every statement that has this movement. */
  key: string
  /** In the provider's file. */
  row: number
  atMs: number
  kind: MovementKind
  /** The provider's own word for the kind. */
  type: string
  /** Positive if money came in. The balance changed by `amount - fee`. */
  amount: bigint
  /** Charged in this row. A fee in a row of its own has the kind `fee`, and an amount of zero. */
  fee: bigint
  /** What it belongs to, also for a fee or a reversal. Null if we asked for no such transfer. */
  transfer: Transfer | null
  /** What an officer searches for in the provider's dashboard. */
  providerId: string
  /** The phone company's or bank's, or empty. */
  receipt: string
}

export interface Statement {
  currency: string
  /** At the start of the period. */
  openingBalance: bigint | null
  /** At its end. */
  closingBalance: bigint | null
  /** Those of the period, oldest first. */
  movements: Movement[]
  /** Rows that could not be read, or before which rows are missing. While there are any, no total is known. */
  unread: { row: number; problem: string }[]
  /** It was made so early that the provider may still add movements to the period. */
  isProvisional?: boolean
}

export interface StatementQuery {
  currency: string
  /** Inclusive. */
  fromMs: number
  /** Exclusive. */
  toMs: number
  /** All that we asked for, also in earlier periods: a provider may know them only by derived IDs. Read once. */
  transfers: Iterable<Transfer>
}
