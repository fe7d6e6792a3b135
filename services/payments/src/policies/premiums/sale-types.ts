import type { Address, Hex } from 'viem'
import type { Reason } from '../reasons.ts'

/**
 * `new` (priced) → `asked` (the provider may have the request) → `paid` → `buying` (a transaction may be on its way) → `covered`.
 * `new | asked` → `declined`: she paid nothing. `declined` → `paid`: she paid late. `buying` → `paid` once the transaction can never succeed.
 * `asked | paid | declined` → `refunding` ↔ `refunded`. Nothing leads from `buying` or `covered` to `refunding`, or back (INV-PREM-1).
 * `unclear`: a person must look, and then marks it `closed`. Neither moves money.
 */
export const saleStates = [
  'new',
  'asked',
  'paid',
  'buying',
  'covered',
  'declined',
  'refunding',
  'refunded',
  'unclear',
  'closed',
] as const

export type SaleState = (typeof saleStates)[number]

/** It names nobody: her ID and number are in the vault. Amounts are in the currency's smallest unit, assets in the token's. */
export interface Sale {
  id: string
  cover: Hex
  /** The account that holds the cover: her group's, or her own of FiatOrders. */
  holder: Address
  recipientId: Hex
  /** Counts the sales of this cover to this person, from 0. */
  attempt: number
  /** The entry in the vault. */
  payee: Hex
  /** A hash of the number, keyed with the vault's key. */
  phoneKey: Hex
  /** The provider's code of the phone company. */
  network: string
  name: string
  currency: string
  asset: Address
  sumAmount: bigint
  sumAssets: bigint
  priceAmount: bigint
  priceAssets: bigint
  /** What the provider collected. */
  paidAmount: bigint
  state: SaleState
  /** Why it ended, or what it waits for. */
  reason: string
  /** What the seller lacks, if that is why it waits. A new `reason` clears it. */
  lack?: 'gas' | 'tokens' | 'capacity' | ''
  sinceMs: number
  /** When to look at it again; null for never. While `buying`: until when its transaction may be signed. */
  dueMs: number | null
  /** The provider's last report, until a second one confirms it. */
  heard: string
  /** The key of its call. */
  purchase: string
  failedPurchases: number
  failedRefunds: number
  /** The state of which she was told. */
  told: string
  /** Who paid the seller for her. Her phone is then not asked, and gets no refund: `new` → `paid` → `buying | declined`. */
  payer?: string
  /** Its policy's number. A sale of an earlier release gets this and the following fields from `adoptSales`. */
  policy?: string
  /** The policy's sum with this sale. It exceeds `sumAmount` in a top-up. */
  totalAmount?: bigint
  /** The price plus the sponsor's part. Both are null until an earlier release's offer has been read. */
  grossAmount?: bigint | null
  subsidyAmount?: bigint | null
  /** These four are in the book's time. */
  createdMs?: number | null
  paidMs?: number | null
  boughtMs?: number | null
  refundedMs?: number | null
  /** The phone company's receipts, or empty. */
  receipt?: string
  refundReceipt?: string
  /** Why it ended without a cover. */
  cause?: Reason | ''
  /** An officer, `ussd` or `shop`. */
  soldBy?: string
  /** The bridge's, over its terms and whether it is paid. */
  seal?: string
  /** Her group in PayoutRuns, and her ID in its lists. Both are empty for a cover that is bought one by one. */
  groupId?: Hex | ''
  member?: Hex | ''
  /** The root of the member list that has this sale. */
  batch?: Hex | ''
  /** When her batch closes at the latest, in the book's time. */
  closesMs?: number | null
}

/** Tells the buyers of a cover apart. Sale IDs and the journal depend on it. */
export const buyerKey = ({ groupId, recipientId, holder }: Pick<Sale, 'groupId' | 'recipientId' | 'holder'>): Hex =>
  groupId ? recipientId : holder

/** She has paid, and nothing is done until her batch closes. */
export const AWAITS_BATCH = "state = 'paid' AND dueMs IS NULL"

/** From the close of a batch until its enrolment is final, with room for a failed purchase. */
export const PURCHASE_MS = 2 * 3_600_000

/** In `told`: she knows that her sale has ended, but not that it is cancelled. */
export const UNTOLD_CANCELLATION = 'ended'
