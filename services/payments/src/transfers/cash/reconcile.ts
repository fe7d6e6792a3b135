import { canonicalJson } from '@nexus/kit/canonical'
import type { CashList, Entry, Report } from '../../formats/cash/documents.ts'
import { moneyText } from '../../formats/currency.ts'
import { applyEntry, cardHolders, findBreach, type Progress, replay, voucherUnits } from './log.ts'

export type Outcome = { kind: 'open' } | { kind: 'paid'; at: number } | { kind: 'unpaid' | 'unknown'; reason: string }

export interface Reconciled {
  /** In the order of the list's vouchers. */
  outcomes: Outcome[]
  /** The cash that the logs paid out, with each repeated payment. */
  paidOut: bigint
  /** The part of it that was paid on a local release, and who released it. */
  paidLocally: bigint
  releasedLocallyBy: string[]
  hasOfficeRelease: boolean
  /** Null until the list has ended, and if the logs fork. */
  counted: bigint | null
  problems: string[]
}

const CLOCK_SLACK_MS = 3_600_000
export const SHORT = 'the cash is short, so it may have been paid'
const FORKED = 'the phone was restored or cloned: its reports contradict each other'

/** Drops each report that another one continues. More than one remains only if the log has forked. */
export function latestReports(reports: readonly Report[]): Report[] {
  const logs = new Map(reports.map(report => [report.log.map(canonicalJson).join(''), report]))
  const sorted = [...logs.keys()].sort()
  return sorted.flatMap((log, index) => (sorted[index + 1]?.startsWith(log) ? [] : (logs.get(log) ?? [])))
}

/** Checks a log. An entry that breaks a rule has no effect. */
function audit(list: CashList, log: readonly Entry[]) {
  const progress = replay(list, [])
  const payments: { index: number; number: number; at: number; isLocal: boolean }[] = []
  const breaches: string[] = []
  let releasedBy: string[] = []
  for (const [index, entry] of log.entries()) {
    const breach = findBreach(list, progress, entry)
    if (breach !== null) {
      breaches.push(`entry ${index + 1} (${entry.kind}): ${breach}`)
      continue
    }
    applyEntry(list, progress, entry)
    if (entry.kind === 'local-release') releasedBy = cardHolders(list, entry.cards)
    if (entry.kind === 'pay')
      payments.push({ index, number: entry.number, at: entry.at, isLocal: progress.release === 'local' })
  }
  const hasClockJump = log.some(({ at }, index) => at < (log[index - 1]?.at ?? 0) - CLOCK_SLACK_MS)
  return { progress, payments, breaches, releasedBy, hasClockJump }
}

/** INV-CASH-3: what follows from the reports of a list's phone, in any order and with any repeats. */
export function reconcileList(list: CashList, reports: readonly Report[]): Reconciled {
  const logs = latestReports(reports).map(({ log }) => audit(list, log))
  // Forks share their start, whose payments were made once.
  const payments = [...new Map(logs.flatMap(log => log.payments).map(one => [canonicalJson(one), one])).values()]
  const byNumber = Map.groupBy(payments, ({ number }) => number)
  const sum = (some: typeof payments) => some.reduce((total, { number }) => total + voucherUnits(list, number), 0n)
  const [breach] = logs.flatMap(log => log.breaches)
  const distrust = logs.length > 1 ? FORKED : breach && `the phone broke the rules, first in ${breach}`
  const progress = (logs.length === 1 && logs[0]?.progress) || replay(list, [])
  const short = progress.counted === null ? 0n : BigInt(list.limit) - progress.paidUnits - progress.counted

  const problems = distrust ? [distrust] : []
  for (const [number, { length }] of byNumber)
    if (length > 1) problems.push(`voucher ${number} was paid ${length} times, and counts once`)
  if (short > 0n) problems.push(`the cash is ${moneyText(short, list.currency)} short: have it counted again`)
  if (short < 0n)
    problems.push(`the cash is ${moneyText(-short, list.currency)} over: a recorded payment may not have been made`)
  if (logs.some(log => log.hasClockJump)) problems.push("the phone's clock was set back: do not rely on its times")

  const outcomes = list.vouchers.map(({ amount }, index): Outcome => {
    const paid = byNumber.get(index + 1)
    if (paid) return { kind: 'paid', at: Math.min(...paid.map(({ at }) => at)) }
    if (distrust) return { kind: 'unknown', reason: distrust }
    // A restored phone has forgotten payments, and only the cash shows it.
    if (short >= BigInt(amount)) return { kind: 'unknown', reason: SHORT }
    return withoutPayment(progress, index + 1)
  })
  return {
    outcomes,
    paidOut: sum(payments),
    paidLocally: sum(payments.filter(({ isLocal }) => isLocal)),
    releasedLocallyBy: [...new Set(logs.flatMap(log => log.releasedBy))],
    hasOfficeRelease: logs.some(log => log.progress.release === 'office'),
    counted: progress.counted,
    problems,
  }
}

function withoutPayment({ handedBack, counted }: Progress, number: number): Outcome {
  if (handedBack.has(number)) return { kind: 'unpaid', reason: 'the cell handed the voucher back' }
  return counted === null ? { kind: 'open' } : { kind: 'unpaid', reason: 'not collected before the final report' }
}
