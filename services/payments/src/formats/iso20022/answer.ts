export interface Money {
  amount: string
  currency: string
}

/** A bank's answer about payments. */
export type Answer =
  /** One payment, a group of a file (`group` is its ID), or a whole file. `payment` or `message` is null where the bank gave none. */
  | {
      kind: 'status'
      /** When the bank made the report, as it says itself. */
      createdAt: string
      payment: string | null
      group: string | null
      message: string
      status: string
      /** Whether the report rejects the whole file or group that this is in. */
      isWholeRejected?: boolean
      code: string
      reason: string
      money: Money | null
    }
  /** An entry of an account, or one transaction of it: `payment` is our ID, if it has one. */
  | {
      kind: 'entry'
      createdAt: string
      account: string
      payment: string | null
      /** The group of a file that was booked as one sum. */
      group: string | null
      isCredit: boolean
      /** The entry left the account, and this transaction in it says that it was returned. */
      isMixed: boolean
      isReversal: boolean
      isBooked: boolean
      reason: string
      /** The amount ordered. */
      money: Money
      /** The amount booked: a return can be less. */
      booked: Money
      /** The account of the recipient, if the bank names it. */
      to: string
      /** The bank's own number of the entry, and its day. */
      receipt: string
      day: string
    }
  /** The whole of an entry, which can have several transactions, in the currency of the account. */
  | { kind: 'movement'; account: string; isCredit: boolean; isBooked: boolean; money: Money }
  /** Comes before the entries of a statement, or of a page of one. A notification has no balances. */
  | ({ kind: 'statement' } & StatementHead)

export interface StatementHead {
  account: string
  id: string
  /** How the bank counts its statements, such as `17`. */
  sequence: string
  page: string
  opening: Balance | null
  closing: Balance | null
}
export interface Balance {
  type: string
  date: string
  isCredit: boolean
  money: Money
}
