/** Prints Parquet values as a CSV file would have them, with no digit lost or added. */
import { unscaleDecimal } from '@nexus/kit/decimal'
import { DAY_MS, HOUR_MS } from '@nexus/kit/time'
import type { SchemaElement } from 'hyparquet'

const isLocalTime = ({ logical_type }: SchemaElement) =>
  logical_type?.type === 'TIMESTAMP' && !logical_type.isAdjustedToUTC

/** Parquet keeps no time zone. Midnights east of Greenwich, up to UTC+14, have the UTC date of the day before. */
export function mayBeEasternMidnights(column: SchemaElement, values: readonly unknown[]): boolean {
  if (isLocalTime(column)) return false
  const instants = [...new Set(values.filter(value => value instanceof Date).map(Number))]
  const timesOfDay = [...new Set(instants.map(ms => ((ms % DAY_MS) + DAY_MS) % DAY_MS || DAY_MS))]
  const isMidnightSomewhere = (ms: number) => ms >= 10 * HOUR_MS && ms % (HOUR_MS / 4) === 0
  if (instants.length < 2 || !timesOfDay.every(isMidnightSomewhere)) return false
  const isDaily = new Set(instants.map(ms => Math.ceil(ms / DAY_MS))).size === instants.length
  const earliest = Math.min(...timesOfDay)
  // Summer time and changes of a country's zone move midnight.
  return isDaily && earliest < DAY_MS && Math.max(...timesOfDay) - earliest <= 2 * HOUR_MS
}

/** The decimal places of a DECIMAL column; undefined for any other. */
export function decimalScale({ converted_type, logical_type, scale = 0 }: SchemaElement): number | undefined {
  if (logical_type?.type === 'DECIMAL') return logical_type.scale
  return converted_type === 'DECIMAL' ? scale : undefined
}

/** @param values a DECIMAL is its unscaled integer, or the bytes of that */
export function createCellPrinter(column: SchemaElement, values: readonly unknown[]): (value: unknown) => string {
  const scale = decimalScale(column)
  // pandas stores days as timestamps.
  const hasOnlyDays = values.every(value => !(value instanceof Date) || value.getTime() % DAY_MS === 0)
  const decoder = new TextDecoder()
  return value => {
    if (value === null || value === undefined || Number.isNaN(value)) return ''
    if (scale !== undefined)
      return unscaleDecimal(value instanceof Uint8Array ? signedInteger(value) : BigInt(`${value}`), scale)
    if (value instanceof Date) {
      const time = value.toISOString().replace('.000Z', 'Z')
      if (hasOnlyDays) return time.slice(0, 10)
      return isLocalTime(column) ? time.slice(0, -1) : time
    }
    if (typeof value === 'number') return withoutExponent(column.type === 'FLOAT' ? shortestFloat(value) : value)
    return value instanceof Uint8Array ? decoder.decode(value) : String(value)
  }
}

/** Big-endian two's complement. */
function signedInteger(bytes: Uint8Array): bigint {
  const unsigned = bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  return BigInt.asIntN(8 * bytes.length, unsigned)
}

/** A 32-bit 1.1 is 1.100000023841858 as a double. Nine digits identify any 32-bit float. */
function shortestFloat(value: number): number {
  for (let digits = 1; digits < 9; digits++) {
    const rounded = Number(value.toPrecision(digits))
    if (Math.fround(rounded) === value) return rounded
  }
  return Number(value.toPrecision(9))
}

function withoutExponent(value: number): string {
  const [, whole, fraction = '', exponent] = /^(-?\d)(?:\.(\d+))?e-(\d+)$/.exec(`${value}`) ?? []
  return whole ? unscaleDecimal(BigInt(whole + fraction), fraction.length + Number(exponent)) : `${value}`
}
