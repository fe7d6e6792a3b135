/** Converts each observation from its published unit to that of its variable: once, and exactly. */
import { unitNamed } from '../../../shared/guards/units.ts'
import type { Observation } from '../../../types.ts'
import { type Data, type Readings, readData as readRounded, type Source } from '../data.ts'
import { type Exact, parseExact } from '../exact.ts'
import type { Rule } from '../rule.ts'
import { convertExact } from './units.ts'

/** The first version sorts the rows, refuses units that do not fit, and says which values are final. @throws Refusal */
export function readData(rule: Rule, dataset: Parameters<typeof readRounded>[1]): Data {
  const { source, gauges, fallback } = readRounded(rule, dataset)
  const convert = (own: Source): Source =>
    new Map([...own].map(([name, readings]) => [name, inUnit(readings, rule.variables.get(name)?.unit ?? '')]))
  return { source: convert(source), gauges: gauges.map(convert), fallback: convert(fallback) }
}

function inUnit(readings: Readings, unit: string): Readings {
  const { observations = [] } = readings
  const to = unitNamed(unit)
  if (to === null || observations.every(row => row.unit === unit)) return readings
  // A series repeats a few hundred values, and fractions are slow.
  const kept = new Map<string, Exact | null>()
  const exactly = (textOf: (row: Observation) => unknown, rounded: (n: number) => Exact | null) => (n: number) => {
    const row = observations[n]
    const text = row && textOf(row)
    if (row === undefined || typeof text !== 'string') return null
    const key = `${row.quality}|${row.unit}|${text}`
    if (!kept.has(key)) {
      const [value, from] = [rounded(n), unitNamed(row.unit)]
      kept.set(key, value === null || from === null ? value : convertExact(parseExact(text), from, to))
    }
    return kept.get(key) ?? null
  }
  return {
    ...readings,
    value: exactly(row => row.value, readings.value),
    atLeast: exactly(
      row => row.attributes['atLeast'],
      n => readings.atLeast?.(n) ?? null,
    ),
  }
}
