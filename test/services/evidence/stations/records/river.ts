/** Three gauges of three owners on one river, with readings signed by other libraries than the product's. */
import { createHash } from 'node:crypto'
import { canonicalBytes, type Hex } from '@nexus/kit/canonical'
import { p256 } from '@noble/curves/nist.js'
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'
import { encodeAbiParameters, keccak256 } from 'viem'
import type { SignedBatch, Station, StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import { plainBytes, plainHash, plainSign } from '../signed/reference.ts'

export const DAY = 86_400
/** 2026-03-01 */
export const FIRST = Date.UTC(2026, 2, 1) / 1_000
export const REGISTER: Hex = `0x${'de'.repeat(20)}`
const NONE: Hex = `0x${'00'.repeat(32)}`

const hash = (text: string): Hex => `0x${createHash('sha256').update(text).digest('hex')}`

export interface Gauge {
  device: Hex
  privateKey: Hex
  key: Hex
  owner: Hex
}

export function gauge(name: string): Gauge {
  const privateKey = hash(`key of ${name}`)
  const point = bytesToHex(p256.getPublicKey(hexToBytes(privateKey.slice(2)), false))
  return {
    device: hash(name),
    privateKey,
    key: `0x${point.slice(2)}`,
    owner: `0x${hash(`owner of ${name}`).slice(2, 42)}`,
  }
}

export interface Level {
  at: number
  value: string | null
}

/** Every half hour, with the level of the day that it belongs to. */
export const levels = (days: readonly string[]): Level[] =>
  days.flatMap((value, day) =>
    Array.from({ length: 48 }, (_, n) => ({ at: FIRST + day * DAY + (n + 1) * 1_800, value })),
  )

/** A batch for each day. The first reading is that of midnight before. */
export function signedBy({ device, privateKey }: Gauge, given: readonly Level[], metric = 'level'): SignedBatch[] {
  const unit = { level: 'm', down: 'min', energy: 'kWh' }[metric] ?? 'mm'
  const readings = [{ at: FIRST, value: given[0]?.value ?? null }, ...given].map((one, n) => ({
    sequence: n + 1,
    ...one,
    metric,
    unit,
  }))
  const batches: SignedBatch[] = []
  let previous: string = NONE
  for (let start = 0; start < readings.length; start += 48) {
    const batch = readings.slice(start, start + 48)
    const before = previous as Hex
    let bytes = ''
    for (const reading of batch) {
      bytes = plainBytes(device, previous, reading)
      previous = plainHash(bytes)
    }
    batches.push({ device, previous: before, readings: batch, signature: plainSign(bytes, privateKey) as Hex })
  }
  return batches
}

export function station(
  { device, key, owner }: Gauge,
  batches: readonly SignedBatch[],
  more: Partial<Station> = {},
): Station {
  const place = { latitude: -1_700_000, longitude: 349_200_000, details: NONE }
  const types = [{ type: 'address' }, { type: 'int32' }, { type: 'int32' }, { type: 'bytes32' }] as const
  return {
    site: keccak256(encodeAbiParameters(types, [owner, place.latitude, place.longitude, place.details])),
    owner,
    ...place,
    keys: [{ device, key, signedBy: 'device' }],
    loggers: [{ at: FIRST - DAY, id: device }],
    sensors: [{ at: FIRST - DAY, id: hash('sensor') }],
    tests: [],
    batches,
    ...more,
  }
}

export const recordsOf = (stations: readonly Station[], days: number, metric = 'level'): StationRecords => ({
  version: 1,
  register: REGISTER,
  block: 100,
  asOf: FIRST + (days + 3) * DAY,
  from: FIRST,
  to: FIRST + days * DAY,
  metric,
  stations,
})

export const optionsFor = ({ metric, stations }: StationRecords, more = {}) => ({
  register: REGISTER,
  sites: stations.map(({ site }) => site).join(),
  metric,
  ...more,
})

export const bytesOf = (records: StationRecords): Uint8Array => canonicalBytes(records)
