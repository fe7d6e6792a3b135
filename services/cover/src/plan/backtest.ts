import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { formatDay, parseDay } from '../../../../oracles/shared/calendar.ts'
import { type Money, parseMoney } from '../backtest/money.ts'
import type { ReportedFlood } from './flood-list.ts'
import { compareWithFloods, daysBetween, type PastFlood, type PastPayment, type Season } from './floods.ts'
import { type History, type PhasePast, pastOf } from './past.ts'
import type { Plan } from './schema.ts'

/** One phase in the past, as donors want to know it. */
export interface PhaseRecord {
  name: string
  payments: readonly PastPayment[]
  /** Mean cost of a year. */
  yearlyAssets: bigint
  budget: Money
  /** `once in 3.0 seasons` */
  often: string
  /** Seasons in which it did not pay, and fewer than half of the days have an answer to every condition. They count for nothing. */
  unknownSeasons: readonly string[]
  /** Conditions that were unknown: on how many days, and why on the first of them. */
  unknownConditions: readonly { condition: string; days: number; firstDay: string; reason: string }[]
}

export interface PastRecord {
  plan: Plan
  /** Those that count for the last phase. */
  seasons: readonly string[]
  phases: readonly PhaseRecord[]
  /** Of the last phase, which pays the people. */
  floods: readonly PastFlood[]
  /** Days without an answer, by the reason. */
  unknown: Readonly<Record<string, number>>
  judgedDays: number
}

/**
 * Back-tests a plan: how often each phase would have paid, its burn cost, and its basis risk against known floods.
 * @param floods in order
 * @param withinDays a payment is in time if a flood begins at most so many days later
 */
export async function backtestPlan(
  plan: Plan,
  catalogue: Catalogue,
  { history, floods, withinDays }: { history: History; floods: readonly ReportedFlood[]; withinDays: number },
): Promise<PastRecord> {
  const { seasons, phases } = await pastOf(plan, catalogue, history)
  const days = floods.map(({ first }) => first)
  const compareIn = (within: readonly Season[]) =>
    phases.map(({ paidOn, judged }) => compareWithFloods(within, paidOn, days, judged, withinDays))
  const payments = compareIn(seasons).flatMap(one => one.payments)
  const compared = compareIn(seasons.map(season => withPaidFloods(season, payments)))
  const last = phases.at(-1)
  const records = phases.map((phase, n) =>
    phaseRecord(phase, compared[n]?.payments.map(payment => markLate(payment, floods)) ?? [], seasons),
  )
  return {
    plan,
    seasons: seasons.map(({ name }) => name).filter(name => !records.at(-1)?.unknownSeasons.includes(name)),
    phases: records,
    floods: compared.at(-1)?.floods ?? [],
    unknown: countReasons([...(last?.unknown.values() ?? [])]),
    judgedDays: last?.judged.size ?? 0,
  }
}

/** A flood that begins just after a season belongs to it, if a phase paid before it. */
function withPaidFloods(season: Season, payments: readonly PastPayment[]): Season {
  const ends = payments.flatMap(({ day, flood }) =>
    flood !== null && day >= season.first && day < season.end ? [formatDay((parseDay(flood) ?? 0) + 1)] : [],
  )
  return { ...season, end: [season.end, ...ends].sort().at(-1) ?? season.end }
}

function markLate(payment: PastPayment, floods: readonly ReportedFlood[]): PastPayment {
  const during = floods.find(({ first, last }) => first < payment.day && last !== null && payment.day <= last)
  return payment.flood === null && during ? { ...payment, isFalseAlarm: false, duringFlood: during.first } : payment
}

function phaseRecord(past: PhasePast, payments: readonly PastPayment[], all: readonly Season[]): PhaseRecord {
  const { phase, paidOn, judged, gaps = [] } = past
  const budget = parseMoney(phase.budget, 'budget')
  // A quiet gauge answers "forecast and gauge" without any forecast, but says nothing of the days that could have paid.
  const lacking = new Set(gaps.map(({ day }) => day))
  const complete = [...judged].filter(day => !lacking.has(day))
  const unknownConditions = [...Map.groupBy(gaps, ({ condition }) => condition).values()].flatMap(own =>
    own.slice(0, 1).map(({ condition, day, reason }) => ({ condition, days: own.length, firstDay: day, reason })),
  )
  const isKnown = ({ name, first, end }: Season) =>
    paidOn.has(name) || 2 * complete.filter(day => day >= first && day < end).length >= daysBetween(first, end)
  const unknownSeasons = all.filter(season => !isKnown(season)).map(({ name }) => name)
  const seasons = all.length - unknownSeasons.length
  const often =
    paidOn.size === 0 ? `in none of ${seasons} seasons` : `once in ${(seasons / paidOn.size).toFixed(1)} seasons`
  const yearlyAssets = seasons === 0 ? 0n : (budget.assets * BigInt(paidOn.size)) / BigInt(seasons)
  return { name: phase.name, payments, yearlyAssets, budget, often, unknownSeasons, unknownConditions }
}

function countReasons(reasons: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const reason of reasons) counts[reason] = (counts[reason] ?? 0) + 1
  return counts
}
