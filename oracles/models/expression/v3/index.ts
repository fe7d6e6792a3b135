import { formatDay, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { format } from '../../../shared/decimal.ts'
import type { Dataset, Params, Window } from '../../../types.ts'
import type { ExpressionResult } from '../index.ts'
import { DEFAULT_DECIMALS } from '../rule.ts'
import { readData } from '../v2/data.ts'
import { decide } from './decide.ts'
import { readRule } from './rule.ts'

export const id = 'expression'
export const version = '2.1.0'
export const decimals = DEFAULT_DECIMALS

const STEP_FLAGS = [[], ['gaps-change-nothing'], ['gaps-from-fallback'], ['gaps-filled'], ['lowest-payout']] as const

/** The index of an expression, as `standards/expression.md` defines it. @throws Refusal */
export function run(dataset: Dataset, params: Params, window: Window): ExpressionResult {
  const rule = readRule(params)
  const data = readData(rule, dataset)
  const { step, scaled, unclamped, low, high, unknown, total, isClosing, used: rows } = decide(rule, data, window)
  const text = (units: bigint | null) => (units === null ? null : format(units, rule.decimals))
  const used = [...rows].sort((a, b) => (a.id < b.id ? -1 : 1))
  const notUsed = dataset.observations.length - used.length
  const sources = [data.source, ...data.gauges].flatMap(source => [...source.values()])
  const charted = sources[0]?.observations ?? []
  const firstDay = formatDay(window.from / SECONDS_PER_DAY)
  const endDay = formatDay(window.to / SECONDS_PER_DAY)
  return {
    series: charted
      .filter(({ time }) => time >= firstDay.slice(0, time.length) && time < endDay.slice(0, time.length))
      .map(row => ({ time: row.time, value: rows.has(row) ? row.value : null })),
    index: { time: null, value: text(scaled), scaled: scaled === null ? null : `${scaled}`, decimals: rule.decimals },
    used: used.map(row => row.id),
    quality: {
      used: used.length,
      excluded: notUsed > 0 ? { 'not-used': notUsed } : {},
      missingDays: unknown,
      coverage: total === 0 ? 0 : (total - unknown) / total,
      flags: [
        ...(scaled === null ? ['no-certain-payout'] : isClosing ? STEP_FLAGS[step] : ['certain-so-far']),
        ...(scaled === unclamped ? [] : ['clamped']),
        ...(used.some(({ attributes }) => attributes['weak'] === true) ? ['weak-source'] : []),
      ],
    },
    step,
    range: { low: text(low), high: text(high) },
    notBefore: step >= 2 ? window.to + rule.gapDays * SECONDS_PER_DAY : null,
    isClosing,
    isReached: sources.every(({ to }) => to >= window.to),
  }
}
