import type { Payment } from '../../store/ledger.ts'
import type { Amounts } from './amounts.ts'
import type { EachRow, ReplyRow } from './table.ts'

export interface StatusWords {
  paid: readonly string[]
  refused: readonly string[]
  /** Paid, and taken back later. */
  returned?: readonly string[] | undefined
}

/** Of several answers to one payment, the last of these is safest to believe: money that may have gone out is not sent again. */
export const CAUTION = ['refused', 'unknown', 'paid', 'returned'] as const
export type Status = (typeof CAUTION)[number]

export type Target = Pick<Payment, 'id' | 'amount' | 'part'>
export type Match = (row: ReplyRow, status: Status) => Target | 'unmatched' | 'earlier' | 'ambiguous'

/** A row with a payment's payee and day, but another amount. */
export type NearMiss = Pick<ReplyRow, 'line' | 'amount'>

export interface Reply {
  number: number
  currency: string
  eachRow: EachRow
  words: StatusWords
  /** Whether the officer gave them just now, perhaps to correct others. */
  hasNewWords?: boolean
  /** Without it, the file has no amounts. */
  amounts: Amounts | null
  match: Match
  source: string
  /** By payment ID. `match` fills it. */
  nearMisses?: ReadonlyMap<string, NearMiss>
  /** How much of a reason the ledger may keep. */
  reasonOf?: (reason: string) => string
}
