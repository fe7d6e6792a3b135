/** Prints Parquet values as a CSV file would have them, with no digit lost or added. */
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { SchemaElement } from 'hyparquet'

const DAY_MS = 86_400_000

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
  const isLocalTime = column.logical_type?.type === 'TIMESTAMP' && !column.logical_type.isAdjustedToUTC
  const decoder = new TextDecoder()
  return value => {
    if (value === null || value === undefined || Number.isNaN(value)) return ''
    if (scale !== undefined)
      return unscaleDecimal(value instanceof Uint8Array ? signedInteger(value) : BigInt(`${value}`), scale)
    if (value instanceof Date) {
      const time = value.toISOString().replace('.000Z', 'Z')
      if (hasOnlyDays) return time.slice(0, 10)
      return isLocalTime ? time.slice(0, -1) : time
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
