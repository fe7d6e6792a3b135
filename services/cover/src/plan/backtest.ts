import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { type Money, parseMoney } from '../backtest/money.ts'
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
  /** Seasons in which it did not pay, and fewer than half of the days have an answer. They count for nothing. */
  unknownSeasons: readonly string[]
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
 * @param floods their days, sorted
 * @param withinDays a payment is in time if a flood begins at most so many days later
 */
export async function backtestPlan(
  plan: Plan,
  catalogue: Catalogue,
  { history, floods, withinDays }: { history: History; floods: readonly string[]; withinDays: number },
): Promise<PastRecord> {
  const { seasons, phases } = await pastOf(plan, catalogue, history)
  const compared = phases.map(({ paidOn, judged }) => compareWithFloods(seasons, paidOn, floods, judged, withinDays))
  const last = phases.at(-1)
  const records = phases.map((phase, n) => phaseRecord(phase, compared[n]?.payments ?? [], seasons))
  return {
    plan,
    seasons: seasons.map(({ name }) => name).filter(name => !records.at(-1)?.unknownSeasons.includes(name)),
    phases: records,
    floods: compared.at(-1)?.floods ?? [],
    unknown: countReasons([...(last?.unknown.values() ?? [])]),
    judgedDays: last?.judged.size ?? 0,
  }
}

function phaseRecord(past: PhasePast, payments: readonly PastPayment[], all: readonly Season[]): PhaseRecord {
  const { phase, paidOn, judged } = past
  const budget = parseMoney(phase.budget, 'budget')
  const isKnown = ({ name, first, end }: Season) =>
    paidOn.has(name) || 2 * [...judged].filter(day => day >= first && day < end).length >= daysBetween(first, end)
  const unknownSeasons = all.filter(season => !isKnown(season)).map(({ name }) => name)
  const seasons = all.length - unknownSeasons.length
  const often =
    paidOn.size === 0 ? `in none of ${seasons} seasons` : `once in ${(seasons / paidOn.size).toFixed(1)} seasons`
  const yearlyAssets = seasons === 0 ? 0n : (budget.assets * BigInt(paidOn.size)) / BigInt(seasons)
  return { name: phase.name, payments, yearlyAssets, budget, often, unknownSeasons }
}

function countReasons(reasons: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const reason of reasons) counts[reason] = (counts[reason] ?? 0) + 1
  return counts
}
