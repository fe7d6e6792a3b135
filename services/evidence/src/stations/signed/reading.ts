import { type Hex, sha256Hex } from '@nexus/kit/canonical'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError, verificationError } from '@nexus/kit/errors'

/** The metrics of devices: each has its code in the signed bytes, and the only unit that fits. `standards/reading.md` lists them. */
export const METRICS = {
  rain: { code: 1, unit: 'mm' },
  temperature: { code: 2, unit: 'Cel' },
  battery: { code: 3, unit: 'V' },
  level: { code: 4, unit: 'm' },
  down: { code: 5, unit: 'min' },
  energy: { code: 6, unit: 'kWh' },
  power: { code: 7, unit: 'kW' },
  volume: { code: 8, unit: 'm3' },
  flow: { code: 9, unit: 'm3/h' },
  running: { code: 10, unit: '1' },
} as const
export type Metric = keyof typeof METRICS
export const UNITS = { mm: 1, Cel: 2, V: 3, m: 4, min: 5, kWh: 6, kW: 7, m3: 8, 'm3/h': 9, '1': 10 } as const

/** The value is what the register of a meter shows, never an amount since the reading before. */
export const isRegister = (metric: string): boolean => metric === 'energy' || metric === 'volume'

export interface Reading {
  /** Counted from 1 for each device. */
  sequence: number
  /** Unix seconds. */
  at: number
  metric: Metric
  /** Decimal text with the digits that were measured, such as `0.20`; null if the sensor gave no value. */
  value: string | null
  /** Only the metric's own unit is accepted. */
  unit: string
}

/**
 * An amount of rain with all 9 decimals was counted: the gauge's counter went on since the reading before, however long ago that was. After a
 * pause, other amounts may lack what fell in between.
 */
export const asCounted = (amount: string): string => {
  const [whole, fraction = ''] = amount.split('.')
  return `${whole}.${fraction.padEnd(MAX_DECIMALS, '0')}`
}

/** Where a reading belongs: its device, and the hash of the reading before, which is 0 for the first. */
export interface Origin {
  device: Hex
  previous: Hex
}

export const BODY_BYTES = 20
const TAG = Buffer.from('NXR1')
const MAX_SEQUENCE = 2 ** 32 - 1
const MAX_AT = 2 ** 40 - 1
export const MAX_DECIMALS = 9
const NO_VALUE = -(2n ** 63n)

/** The 20 bytes in which a reading differs from the one before: all that a device has to send. */
export function encodeBody({ sequence, at, metric, value, unit }: Reading): Buffer {
  if (!Number.isInteger(sequence) || sequence < 1 || sequence > MAX_SEQUENCE)
    throw inputError('bad-reading', `invalid sequence ${sequence}: expected 1 to ${MAX_SEQUENCE}`, { sequence })
  if (!Number.isInteger(at) || at < 0 || at > MAX_AT)
    throw inputError('bad-reading', `reading ${sequence} has an invalid time: ${at}`, { sequence, at })
  const { code, unit: expected } = METRICS[metric]
  if (unit !== expected)
    throw verificationError('wrong-unit', `reading ${sequence} gives ${metric} in ${unit}: expected ${expected}`, {
      ...{ sequence, metric, unit },
    })
  const decimals = value?.split('.')[1]?.length ?? 0
  const scaled = value === null ? NO_VALUE : scaleDecimal(value, decimals)
  if (decimals > MAX_DECIMALS || (value !== null && (scaled <= NO_VALUE || scaled >= -NO_VALUE)))
    throw verificationError(
      'oversized',
      `the value of reading ${sequence} is too long: expected at most ${MAX_DECIMALS} decimals and 18 digits`,
      { sequence, value },
    )
  if ((metric === 'rain' || metric === 'down' || isRegister(metric)) && value !== null && scaled < 0n)
    throw inputError('bad-reading', `reading ${sequence} has a negative amount of ${metric}: ${value}`, {
      ...{ sequence, value },
    })
  if (metric === 'running' && value !== null && value !== '0' && value !== '1')
    throw inputError('bad-reading', `reading ${sequence} gives running as ${value}: expected 0 or 1`, {
      sequence,
      value,
    })
  const bytes = Buffer.alloc(BODY_BYTES)
  bytes.writeUInt32BE(sequence, 0)
  bytes.writeUIntBE(at, 4, 5)
  bytes.writeUInt8(code, 9)
  bytes.writeUInt8(UNITS[expected], 10)
  bytes.writeUInt8(decimals, 11)
  bytes.writeBigInt64BE(scaled, 12)
  return bytes
}

/** @throws NexusError `bad-reading` for bytes that `encodeBody` does not write */
export function decodeBody(body: Uint8Array): Reading {
  const bytes = Buffer.from(body)
  const metric = (Object.keys(METRICS) as Metric[]).find(name => METRICS[name].code === bytes[9])
  if (bytes.length === BODY_BYTES && metric !== undefined) {
    const { unit } = METRICS[metric]
    const scaled = bytes.readBigInt64BE(12)
    const value = scaled === NO_VALUE ? null : unscaleDecimal(scaled, bytes.readUInt8(11))
    const reading = { sequence: bytes.readUInt32BE(0), at: bytes.readUIntBE(4, 5), metric, value, unit }
    if (encodeBody(reading).equals(bytes)) return reading
  }
  throw inputError('bad-reading', `${bytes.toString('hex')} is not a reading: expected ${BODY_BYTES} bytes`)
}

/** The 88 bytes whose SHA-256 is signed. */
export const encodeReading = ({ device, previous }: Origin, body: Uint8Array): Buffer =>
  Buffer.concat([TAG, Buffer.from(device.slice(2), 'hex'), Buffer.from(previous.slice(2), 'hex'), body])

export const hashReading = (origin: Origin, body: Uint8Array): Hex => sha256Hex(encodeReading(origin, body))
