import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import data from '../../../../packs/metrics.json' with { type: 'json' }
import { MAX_DECIMALS, type Metric } from './signed/reading.ts'

/** A unit in which devices give a metric. The signed value is (value − zero) × factor. */
export interface Unit {
  name: string
  /** A decimal number, or a fraction such as `5/9`. */
  factor: string
  zero?: string
  /** Its code in UNECE Recommendation 20, by which OPC UA servers name it. */
  unece: string
}

interface MetricData {
  /** Minimum and maximum. */
  range?: number[]
  /** Of a register: the metric that says how much it rises in an hour. */
  rate?: string
  units: (Omit<Unit, 'name'> & { names: string[] })[]
}

const DATA: Readonly<Record<Metric, MetricData>> = data

export type Range = readonly [min: number, max: number]

/** The plausible values, in the signed unit. */
export function rangeOf(metric: Metric): Range | undefined {
  const [min, max] = DATA[metric].range ?? []
  return min === undefined || max === undefined ? undefined : [min, max]
}

/** The metric whose range limits the rise of this register in an hour. */
export const rateOf = (metric: Metric): Metric | undefined =>
  (Object.keys(DATA) as Metric[]).find(name => name === DATA[metric].rate) // the keys of a record of metrics

export const unitsOf = (metric: Metric): Unit[] =>
  DATA[metric].units.map(({ names: [name = ''], ...unit }) => ({ name, ...unit }))

export const unitNames = (metric: Metric): string[] => unitsOf(metric).map(({ name }) => name)

/** Case counts only where it tells milli from mega. */
function keyOf(text: string): string {
  const plain = text
    .replace('º', '°')
    .normalize('NFKC')
    .replace(/[\s^·]/g, '')
  return /^m[wjvl]/i.test(plain) ? plain.slice(0, 1) + plain.slice(1).toLowerCase() : plain.toLowerCase()
}

/** Undefined if the text is no unit of this metric, or can mean several, as `gal` does. */
export function unitOf(metric: Metric, text: string): Unit | undefined {
  const key = keyOf(text)
  return unitsOf(metric)[DATA[metric].units.findIndex(({ names }) => names.some(name => keyOf(name) === key))]
}

export const unknownUnitText = (metric: Metric, text: string): string =>
  `unknown unit "${text}" for ${metric}; use one of: ${unitNames(metric).join(', ')}`

/** An import asks for the same unit in every row. */
const lastUnits = new Map<Metric, { text: string; unit: Unit }>()

/** @throws NexusError `unknown-unit` */
export function requireUnit(metric: Metric, text: string): Unit {
  const last = lastUnits.get(metric)
  if (last?.text === text) return last.unit
  const unit = unitOf(metric, text)
  if (!unit) throw inputError('unknown-unit', unknownUnitText(metric, text), { metric, unit: text })
  lastUnits.set(metric, { text, unit })
  return unit
}

/**
 * A value in the signed unit of its metric: exact, or rounded to 9 decimals. One that needs no conversion keeps its digits.
 * @throws NexusError `bad-decimal`
 */
export function toSignedUnit(value: string, { factor, zero = '0' }: Unit): string {
  const [times = '1', by = '1'] = factor.split('/')
  const places = Math.max(...[value, zero, times, by].map(text => text.split('.')[1]?.length ?? 0))
  const scaled = (text: string) => scaleDecimal(text, places)
  const numerator = (scaled(value) - scaled(zero)) * scaled(times) * 10n ** BigInt(MAX_DECIMALS)
  if (factor === '1' && zero === '0' && places <= MAX_DECIMALS) return value
  const denominator = scaled(by) * scaled('1')
  const half = numerator < 0n ? -denominator : denominator
  return trimDecimal(unscaleDecimal((2n * numerator + half) / (2n * denominator), MAX_DECIMALS))
}

/** The value of `running` for what a device calls its state; undefined for anything else, such as `fault`. */
export function stateOf(state: string | number | boolean): '1' | '0' | undefined {
  const text = String(state).trim()
  if (/^(?:1(?:\.0+)?|true|on|run|running)$/i.test(text)) return '1'
  return /^(?:0(?:\.0+)?|false|off|stop|stopped)$/i.test(text) ? '0' : undefined
}
