/** A voucher as the account of a payment order. It names the list by its hash, and has no secret. */

import { DAY } from '@nexus/kit/time'
import type { CashList } from './documents.ts'

/** The time for a final report to travel, between a voucher's last day and the end of its order. */
export const REPORT_DAYS = 3

export const voucherAccount = (id: string, list: CashList, number: number): string =>
  `CASH-${id.toUpperCase()}-${number}-${list.vouchers[number - 1]?.amount}${list.currency}-${list.expires}`

export interface VoucherTerms {
  amount: bigint
  currency: string
  expires: string
  /** INV-CASH-5: an order must be open until then, in unix seconds. */
  minAnswerBy: number
}

/** @returns null for any other account */
export function readVoucherAccount(account: string): VoucherTerms | null {
  const [, amount, currency, expires] = /^CASH-[0-9A-F]{64}-\d+-(\d+)([A-Z]{3})-(\d{4}-\d\d-\d\d)$/.exec(account) ?? []
  if (!amount || !currency || !expires || Number.isNaN(Date.parse(expires))) return null
  const minAnswerBy = Date.parse(expires) / 1_000 + (1 + REPORT_DAYS) * DAY
  return { amount: BigInt(amount), currency, expires, minAnswerBy }
}

/** Each person's newest voucher, unless the office has declared it unpaid. @param entries of a vault, oldest first */
export function liveVouchers<T extends { person: string; to: string }>(
  entries: readonly T[],
  unpaid: string,
): Map<string, T> {
  const freed = new Set(unpaid.match(/CASH-[\w-]+/g))
  const newest = new Map(entries.filter(({ to }) => readVoucherAccount(to)).map(entry => [entry.person, entry]))
  return new Map([...newest].filter(([, { to }]) => !freed.has(to)))
}
