/** The rules of a cell. The phone checks each entry before it stores it, and whoever reads a report checks it again. */

import { DAY_MS } from '@nexus/kit/time'
import { hashCode } from '../../formats/cash/codes.ts'
import { type CashList, type Entry, expiryMs } from '../../formats/cash/documents.ts'
import { highGauges } from './gauges.ts'

export interface Progress {
  release: 'none' | 'local' | 'office'
  /** When each voucher was paid, by its number. */
  paidAt: Map<number, number>
  paidUnits: bigint
  handedBack: Set<number>
  /** The cash at the last count; null until the list has ended. */
  counted: bigint | null
}

export type Breach =
  | 'unknown-code'
  | 'already-paid'
  | 'handed-back'
  | 'ended'
  | 'not-released'
  | 'already-released'
  | 'too-early'
  | 'expired'
  | 'over-limit'
  | 'over-local-limit'
  | 'needs-two-people'
  | 'gauges-low'

export const voucherUnits = (list: CashList, number: number): bigint => BigInt(list.vouchers[number - 1]?.amount ?? 0)

/** The named people whose cards these are. */
export const cardHolders = ({ local }: CashList, cards: readonly string[]): string[] =>
  (local?.people ?? []).filter(({ hash }) => cards.some(card => hashCode(card) === hash)).map(({ name }) => name)

/** INV-CASH-2 @returns the rule that forbids this entry, or null */
export function findBreach(list: CashList, progress: Progress, entry: Entry): Breach | null {
  if (entry.kind === 'end') return null // a second one corrects the count
  if (entry.kind === 'pay' || entry.kind === 'hand-back') {
    const voucher = list.vouchers[entry.number - 1]
    if (!voucher || (entry.kind === 'pay' && voucher.hash !== hashCode(entry.code))) return 'unknown-code'
    if (progress.paidAt.has(entry.number)) return 'already-paid'
    if (progress.handedBack.has(entry.number)) return 'handed-back'
  }
  if (progress.counted !== null) return 'ended'
  if (entry.kind === 'hand-back') return null
  if (entry.kind === 'release') {
    if (hashCode(entry.code) !== list.releaseHash) return 'unknown-code'
    return progress.release === 'office' ? 'already-released' : null
  }
  if (entry.at < Date.parse(list.from) - DAY_MS) return 'too-early' // the day begins earlier east of Greenwich
  if (entry.at >= expiryMs(list)) return 'expired'
  if (entry.kind === 'local-release') {
    if (progress.release !== 'none') return 'already-released'
    if (!list.local || cardHolders(list, entry.cards).length < 2) return 'needs-two-people'
    return highGauges(list, entry.batches, entry.at).length < list.local.minGauges ? 'gauges-low' : null
  }
  if (progress.release === 'none') return 'not-released'
  const total = progress.paidUnits + voucherUnits(list, entry.number)
  if (total > BigInt(list.limit)) return 'over-limit'
  return progress.release === 'local' && total > BigInt(list.local?.limit ?? 0) ? 'over-local-limit' : null
}

export function applyEntry(list: CashList, progress: Progress, entry: Entry): void {
  if (entry.kind === 'release') progress.release = 'office'
  else if (entry.kind === 'local-release') progress.release = 'local'
  else if (entry.kind === 'hand-back') progress.handedBack.add(entry.number)
  else if (entry.kind === 'end') progress.counted = BigInt(entry.counted)
  else {
    progress.paidAt.set(entry.number, entry.at)
    progress.paidUnits += voucherUnits(list, entry.number)
  }
}

/** Adds up entries that were checked before. */
export function replay(list: CashList, log: readonly Entry[]): Progress {
  const progress: Progress = { release: 'none', paidAt: new Map(), paidUnits: 0n, handedBack: new Set(), counted: null }
  for (const entry of log) applyEntry(list, progress, entry)
  return progress
}
