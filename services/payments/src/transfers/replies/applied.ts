export interface Applied {
  /** Rows of the file whose reference is none of this import. */
  unmatched: number[]
  /** Payments of the same files that the results leave out: they are unknown now. */
  unanswered: number
  /** Rows that say "refused" of what an earlier file called paid. The ledger keeps "paid". */
  contradictions: number[]
  /** Payments that were refused, and are paid now. */
  problems: string[]
  /** Those of the problems that name a payment with two transfers, which the ledger's states do not show. */
  paidTwice?: string[]
}
