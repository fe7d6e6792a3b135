import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { unitOf, unitsOf } from '@nexus/evidence/stations/units'
import { shortestFloat } from '../amounts.ts'
import { type Converted, convertValue } from '../intake/convert.ts'
import type { OpcuaNode } from './config.ts'

/** A value as a server gives it. */
export interface Sample {
  /** Such as `Good` or `UncertainLastUsableValue`. */
  status: string
  /** Its built-in type, as OPC 10000-6 numbers them. */
  dataType: number
  value: unknown
  /** The source timestamp. */
  atMs?: number | undefined
}

/** The engineering unit of a node: its UNECE code and its name. One of them may be empty. */
export interface ServerUnit {
  code: string
  name: string
}

const TYPES = { boolean: 1, int64: 8, uint64: 9, float: 10, double: 11 }

function numberOf({ dataType, value }: Sample, metric: Metric): number | undefined {
  if (dataType === TYPES.boolean) return metric === 'running' && typeof value === 'boolean' ? Number(value) : undefined
  if ((dataType === TYPES.int64 || dataType === TYPES.uint64) && Array.isArray(value)) {
    const [high, low] = value.map(Number)
    const bits = (BigInt(high ?? 0) << 32n) | BigInt((low ?? 0) >>> 0)
    return Number(dataType === TYPES.int64 ? BigInt.asIntN(64, bits) : BigInt.asUintN(64, bits))
  }
  if (dataType > TYPES.double || typeof value !== 'number') return undefined
  return dataType === TYPES.float ? shortestFloat(value) : value
}

/** The value to sign. Only a number with the status `Good` is one: servers send their last value with other statuses. */
export function readingOf(sample: Sample, node: OpcuaNode): Omit<Converted, 'reason'> & { problem?: string } {
  if (sample.status !== 'Good') return { value: null, problem: `its status is ${sample.status}` }
  const number = numberOf(sample, node.metric)
  if (number === undefined) return { value: null, problem: 'its value is no single number' }
  const { reason, ...converted } = convertValue(number, node)
  return reason === undefined ? converted : { value: null, problem: `its value ${reason}` }
}

/** A controller stamps its values by its own clock, which can differ from the server's. */
const MIN_MAX_AGE_SECONDS = 300

/**
 * As `readingOf`, for a value that counts as the present one. A server that has lost its controller can go on sending the last value as `Good`.
 * @param serverNow unix seconds
 */
export function liveReadingOf(sample: Sample, node: OpcuaNode, serverNow: number): ReturnType<typeof readingOf> {
  const usual = node.history === 'changes' ? null : Math.max(2 * node.everySeconds, MIN_MAX_AGE_SECONDS)
  const { maxAgeSeconds = usual } = node
  const reading = readingOf(sample, node)
  if (reading.value === null || maxAgeSeconds === null || sample.atMs === undefined) return reading
  const ageSeconds = serverNow - Math.floor(sample.atMs / 1_000)
  if (ageSeconds <= maxAgeSeconds) return reading
  return {
    value: null,
    problem: `its value is ${ageSeconds} s old. If the server stamps only changes, raise "maxAgeSeconds" or set it to null`,
  }
}

/** How the server's unit contradicts the configuration; undefined if it does not. */
export function contradictionIn(stated: ServerUnit, node: OpcuaNode): string | undefined {
  const { metric, unit = METRICS[metric].unit, serverUnit, scale, offset } = node
  if (metric === 'running') return undefined
  const title = stated.name || stated.code
  const all = Object.keys(METRICS) as Metric[] // its keys
  const byCode = all.flatMap(unitsOf).find(({ unece }) => unece === stated.code)
  const [byName] = [metric, ...all].flatMap(one => unitOf(one, stated.name) ?? [])
  const known = [byCode, byName].flatMap(one => one ?? [])
  const other = known.find(({ unece }) => unece !== unitOf(metric, unit)?.unece)
  if (other) return `the server gives it in ${other.name}, and the configuration says ${unit}`
  if (known.length === 0)
    return serverUnit === title
      ? undefined
      : `the server gives it in "${title}", an unknown unit: if "unit" and "scale" are right for that, add "serverUnit": "${title}"`
  if (Number(scale) === 1 && Number(offset) === 0) return undefined
  return `the server gives it in ${title} already, and the configuration has a scale or an offset`
}
