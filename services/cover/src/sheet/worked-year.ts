/** The past year that a wording works through. */
import type { Trace } from '../../../../oracles/models/expression/trace.ts'
import { type BacktestInput, payoutOf, payoutTogether } from '../backtest/backtest.ts'
import { summariseTrace, type Working } from './working.ts'

export interface WorkedYear {
  year: number
  /** As they were measured, also where the price rests on a detrended history. `x` goes into the phase's formula. */
  phases: readonly (Working & { x: bigint })[]
}

/** The latest year that paid, or else the latest; among those, one without gaps. Null if no year has a result. */
export function workYear(cover: BacktestInput, trace: (phase: number, year: number) => Trace): WorkedYear | null {
  let best: { year: number; indexes: bigint[]; rank: number } | undefined
  for (const [n, { year }] of [...(cover.phases[0]?.seasons ?? []).entries()].reverse()) {
    const indexes = cover.phases.flatMap(({ seasons }) => seasons[n]?.x ?? [])
    if (indexes.length < cover.phases.length) continue
    const payouts = cover.phases.map((phase, k) => payoutOf(phase, indexes[k] ?? 0n))
    const pays = payoutTogether(cover, payouts).assets > 0n
    const isWhole = cover.phases.every(({ seasons }) => seasons[n]?.missingDays === 0)
    const rank = 2 * Number(pays) + Number(isWhole)
    if (!best || rank > best.rank) best = { year, indexes, rank }
    if (pays && isWhole) break
  }
  if (!best) return null
  const { year, indexes } = best
  const phases = indexes.flatMap((x, n) => {
    const working = summariseTrace(trace(n, year))
    return working ? [{ ...working, x }] : []
  })
  return phases.length === indexes.length ? { year, phases } : null
}
