import type { KeyObject } from 'node:crypto'
import { type Acknowledgement, signAcknowledgement } from '@nexus/evidence/stations/signed/acknowledgement'
import {
  type Batch,
  type Head,
  MAX_AHEAD_SECONDS,
  MAX_READINGS,
  signBatch,
  verifyBatch,
} from '@nexus/evidence/stations/signed/batch'
import { encodeBody, isRegister, METRICS, type Metric, type Reading } from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { rangeOf, requireUnit } from '@nexus/evidence/stations/units'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, verificationError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Clock } from '@nexus/runtime/clock'
import type { Store } from '@nexus/runtime/sqlite'
import { z } from 'zod'
import { conversionFields } from './amounts.ts'
import type { DeviceConfig } from './config.ts'
import { checkTotal } from './meter-fields.ts'
import { inUnitOfMetric } from './meter-values.ts'
import type { OwnClock } from './own-clock.ts'
import { doubtIn, valueInRange, watchRegister } from './plausible.ts'
import type { Spool } from './spool.ts'
import type { Draft, Tail } from './tail.ts'
import type { Totals } from './totals.ts'

export interface ReceiveDeps {
  spool: Spool
  clock: Clock
  key: KeyObject
  devices: readonly DeviceConfig[]
  /** For a machine that signs for others. Without it, readings must come in the order of their times, and as amounts. */
  own?: { tail: Tail; totals: Totals; atomically: Store['atomically'] }
  /** @throws NexusError `disk-full` */
  requireRoom: () => void
}

const hex = (bytes: number) => z.templateLiteral(['0x', z.string().regex(new RegExp(`^[0-9a-f]{${2 * bytes}}$`))])
const metric = z.enum(Object.keys(METRICS) as [Metric, ...Metric[]])
const batchSchema = z.object({
  device: hex(32),
  previous: hex(32),
  readings: z.array(
    z.object({ sequence: z.int(), at: z.int(), metric, value: z.string().nullable(), unit: z.string() }),
  ),
  signature: hex(64),
  /** The last reading that we have, as the sender knows. If others follow than the next one, those in between are lost. */
  after: z.int().optional(),
  /** The sender's clock, in unix milliseconds. */
  sentAt: z.number().optional(),
})
const plainFields = z.object({
  at: z.union([z.int(), z.iso.datetime({ offset: true }).transform(text => Math.floor(Date.parse(text) / 1_000))]),
  metric,
  value: z.union([z.string(), z.number().transform(String), z.boolean().transform(String), z.null()]),
  unit: z.string(),
  /** The value is that of a counter. */
  isTotal: conversionFields.isTotal.optional(),
})
const plainSchema = plainFields.superRefine(checkTotal)

/** Takes signed readings, or readings of a device for which this bridge signs. What is answered is on the disk. */
export interface Receiver {
  /** @throws NexusError as `verifyBatch`, `bad-batch`, `unknown-device`, `disk-full` */
  takeBatch(json: unknown): Acknowledgement
  /** @throws NexusError as `verifyBatch`, `bad-reading`, `unknown-device`, `not-ours`, `contradicts`, `disk-full` */
  takePlain(name: string, json: unknown): Acknowledgement
  /**
   * Takes values of one time: that of the device in unix seconds, or of our own clock.
   * @throws NexusError as `takePlain`
   */
  takeMeasured(name: string, values: readonly Measured[], time?: number | ReturnType<OwnClock['read']>): void
}

interface StoreOptions {
  /** The sender's clock, in unix milliseconds. */
  sentAt?: number | undefined
  now?: number
  /** The reading that the first one follows. */
  head?: Head
}

export interface Measured {
  metric: Metric
  /** Decimal text, or null if the sensor gave no value. */
  value: string | null
}

export function createReceiver({ spool, clock, key, devices, own, requireRoom }: ReceiveDeps): Receiver {
  const ownKey = publicKeyOf(key)
  const atomically = own?.atomically ?? (<T>(work: () => T) => work())
  const byId = new Map(devices.map(device => [device.id, device]))
  const byName = new Map(devices.map(device => [device.name, device]))
  const nowSeconds = () => Math.floor(clock.nowMs() / 1_000)
  const acknowledge = (device: Hex) => {
    const { sequence, hash } = spool.headOf(device)
    return signAcknowledgement({ device, sequence, hash }, key)
  }
  const store = (
    batch: Batch,
    signer: Hex,
    { sentAt, now = nowSeconds(), head = spool.headOf(batch.device) }: StoreOptions = {},
  ) => {
    const heads = verifyBatch(batch, { key: signer, head, now })
    requireRoom()
    const aheadSeconds = sentAt === undefined ? null : Math.round((sentAt - clock.nowMs()) / 1_000)
    spool.add(batch, heads, { at: nowSeconds(), aheadSeconds })
    return acknowledge(batch.device)
  }

  /** Adds readings of one time. Late ones take their place, as long as nobody has seen what came after them. */
  const add = (device: Hex, drafts: readonly Draft[], now: number) => {
    const head = spool.headOf(device)
    const at = drafts[0]?.at ?? 0
    if (own && at < head.at && own.tail.canTakeLate(device, at)) {
      requireRoom()
      own.tail.rewrite(device, at, later => [...drafts, ...later])
      return acknowledge(device)
    }
    const readings = drafts.map(({ clock: _, ...draft }, i) => ({ ...draft, sequence: head.sequence + 1 + i }))
    const answer = store(signBatch({ device, head, readings }, key), ownKey, { now })
    drafts.forEach(({ clock }, i) => {
      if (clock !== null) own?.tail.markClock(device, head.sequence + 1 + i, clock)
    })
    return answer
  }

  /** Impossible values are never signed: they are missing, and their owner hears of it. */
  const withoutDoubt = <T extends Omit<Reading, 'sequence'>>(name: string, device: Hex, reading: T): T => {
    const doubt = doubtIn(spool, device, reading)
    if (doubt === undefined) {
      if (reading.metric === 'rain') clearAlarm('impossible', name)
      const site = byName.get(name) ?? { name, id: device }
      const checked = { ...reading, value: valueInRange(site, reading) }
      watchRegister(spool, site, checked)
      return checked
    }
    raiseAlarm({ code: 'impossible', subject: name, message: `${name}: ${doubt}. It was not counted as rain` })
    return { ...reading, value: null }
  }

  const ownDevice = (name: string) => {
    const device = byName.get(name)
    if (!device) throw inputError('unknown-device', `device "${name}" is not in the configuration: add it`, { name })
    if (device.key)
      throw inputError('not-ours', `device "${name}" has its own key: send signed readings to /batches`, { name })
    return device.id
  }

  return {
    takeBatch(json) {
      const { sentAt, after, ...batch } = parseBatch(json)
      const device = byId.get(batch.device)
      if (!device)
        throw inputError('unknown-device', `device ${batch.device} is not in the configuration: add it`, {
          device: batch.device,
        })
      const [first] = batch.readings
      // The sender has missed our answer: it learns what we have, and goes on from there.
      const head = spool.headOf(device.id)
      if (first && first.sequence <= head.sequence) return acknowledge(device.id)
      if (first && first.sequence > head.sequence + 1 && after === head.sequence)
        return atomically(() => {
          const lost = { sequence: first.sequence - 1, hash: batch.previous }
          const answer = store(batch, device.key ?? ownKey, { sentAt, head: { ...lost, at: head.at } })
          spool.addGap(device.id, head.sequence, lost)
          return answer
        })
      return store(batch, device.key ?? ownKey, { sentAt })
    },
    takePlain: (name, json) =>
      atomically(() => {
        const device = ownDevice(name)
        const { isTotal: counts = false, ...sent } = parse(plainSchema, json, 'bad-reading')
        const isTotal = isRegister(sent.metric) ? false : counts
        const plain = inSignedUnit(sent)
        const known = spool.readingsAt(device, plain.at).find(one => one.metric === plain.metric)
        if (known && isTotal) return acknowledge(device)
        const value =
          isTotal && own ? own.totals.since(name, plain.metric, plain.value, plain.at, isTotal) : plain.value
        if (value === undefined) return acknowledge(device) // a later total contains it
        const reading = withoutDoubt(name, device, { ...plain, value })
        if (known) {
          if (encodeBody({ ...reading, sequence: known.sequence }).equals(encodeBody(known))) return acknowledge(device) // it has missed our answer
          throw inputError('contradicts', `${name} sent ${known.value} before for this time, and now ${plain.value}`, {
            ...{ name, at: plain.at, before: known.value, now: plain.value },
          })
        }
        return add(device, [{ ...reading, clock: null }], nowSeconds())
      }),
    takeMeasured(name, values, time) {
      const device = ownDevice(name)
      const shown = spool.shownOf(device).at
      const { at, clock } =
        typeof time === 'number' ? { at: time, clock: null } : (time ?? { at: nowSeconds(), clock: null })
      const isOurs = typeof time !== 'number'
      const drafts = values.map(({ metric, value }): Draft => {
        // our clock was set back, and nobody can change what others have seen: the amount would count at a wrong time
        const isMisplaced = metric === 'rain' && isOurs && at < shown - MAX_AHEAD_SECONDS
        const draft = {
          ...{ at: isOurs ? Math.max(at, shown) : at, metric, unit: METRICS[metric].unit },
          value: isMisplaced ? null : value,
        }
        return { ...withoutDoubt(name, device, draft), clock }
      })
      add(device, drafts, isOurs ? Number.MAX_SAFE_INTEGER : nowSeconds())
    },
  }
}

/** Meters may use any unit that the packs know. Gauges send the signed one. @throws NexusError `unknown-unit`, `bad-decimal` */
function inSignedUnit(reading: Omit<Reading, 'sequence'>): Omit<Reading, 'sequence'> {
  const { metric, value } = reading
  if (!rangeOf(metric)) return reading
  requireUnit(metric, reading.unit)
  const converted = value === null || metric === 'running' ? value : inUnitOfMetric(value, reading)
  return { ...reading, value: converted, unit: METRICS[metric].unit }
}

/** @throws NexusError `bad-batch`, `oversized` */
export function parseBatch(json: unknown): Batch & { sentAt?: number | undefined; after?: number | undefined } {
  const readings = typeof json === 'object' && json !== null && 'readings' in json ? json.readings : undefined
  if (Array.isArray(readings) && readings.length > MAX_READINGS)
    throw verificationError('oversized', `${readings.length} readings in one batch: expected 1 to ${MAX_READINGS}`)
  return parse(batchSchema, json, 'bad-batch')
}

function parse<T>(schema: z.ZodType<T>, json: unknown, code: string): T {
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  throw inputError(code, `${issue?.path.join('.') || 'the body'}: ${issue?.message}`, { path: issue?.path.join('.') })
}
