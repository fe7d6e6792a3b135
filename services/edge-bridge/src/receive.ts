import type { KeyObject } from 'node:crypto'
import { type Acknowledgement, signAcknowledgement } from '@nexus/evidence/stations/signed/acknowledgement'
import { type Batch, type Head, MAX_READINGS, signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { encodeBody, METRICS, type Reading } from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, verificationError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import { z } from 'zod'
import type { DeviceConfig } from './config.ts'
import { MESSAGE_ORIGIN } from './counters/source.ts'
import { metricSchema } from './intake/mapping.ts'
import { errorCodeText, isCounter, type Measured, measure } from './intake/measure.ts'
import { type MessageValue, parseBody, readMessage } from './intake/message.ts'
import { createScaleHold } from './intake/scale-hold.ts'
import type { OwnClock } from './own-clock.ts'
import { doubtIn, isSuddenCode, valueInRange, watchRegister } from './plausible.ts'
import type { Spool } from './spool.ts'
import { type Refuse, recordingRefusal } from './state/refusals.ts'
import { type Draft, notBefore, type Tail, toReading } from './tail.ts'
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
  refuse?: Refuse
  /** Dates messages that have no time. Default: the clock as it stands. */
  ownClock?: Pick<OwnClock, 'read'>
}

const hex = (bytes: number) => z.templateLiteral(['0x', z.string().regex(new RegExp(`^[0-9a-f]{${2 * bytes}}$`))])
const batchSchema = z.object({
  device: hex(32),
  previous: hex(32),
  readings: z.array(
    z.object({ sequence: z.int(), at: z.int(), metric: metricSchema, value: z.string().nullable(), unit: z.string() }),
  ),
  signature: hex(64),
  /** The last reading that we have, as the sender knows. If others follow than the next one, those in between are lost. */
  after: z.int().optional(),
  /** The sender's clock, in unix milliseconds. */
  sentAt: z.number().optional(),
})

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

export type { Measured }

export function createReceiver({
  spool,
  clock,
  key,
  devices,
  own,
  requireRoom,
  refuse,
  ownClock,
}: ReceiveDeps): Receiver {
  const ownKey = publicKeyOf(key)
  const atomically = own?.atomically ?? (<T>(work: () => T) => work())
  const byId = new Map(devices.map(device => [device.id, device]))
  const byName = new Map(devices.map(device => [device.name, device]))
  const findUnitDoubt = createScaleHold(spool)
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
    const readings = drafts.map((draft, i) => toReading(draft, head.sequence + 1 + i))
    const answer = store(signBatch({ device, head, readings }, key), ownKey, { now })
    drafts.forEach(({ clock, raw }, i) => {
      if (clock !== null) own?.tail.markClock(device, head.sequence + 1 + i, clock, raw)
    })
    return answer
  }

  /** Impossible values are never signed: they are missing, and their owner hears of it. @param rawAt by our clock, if the reading was moved */
  const withoutDoubt = (
    name: string,
    device: Hex,
    reading: Omit<Reading, 'sequence'>,
    isCode = false,
    rawAt = reading.at,
  ) => {
    const { metric, value, at } = reading
    const missing = (reason: string) => {
      refuse?.(name, `${metric}: ${reason}`, at)
      return { ...reading, value: null }
    }
    const doubt = doubtIn(spool, device, { ...reading, at: rawAt })
    if (doubt !== undefined) {
      raiseAlarm({ code: 'impossible', subject: name, message: `${name}: ${doubt}. It was not counted as rain` })
      return missing(doubt)
    }
    if (metric === 'rain') clearAlarm('impossible', name)
    const site = byName.get(name) ?? { name, id: device }
    if (isCode && isSuddenCode(spool, site, reading)) return missing(errorCodeText(value))
    const checked = { ...reading, value: valueInRange(site, reading) }
    if (checked.value === null && value !== null) return missing(`${value} is outside the range of the site`)
    const unitDoubt = findUnitDoubt(site, checked)
    if (unitDoubt !== undefined) return missing(unitDoubt)
    watchRegister(spool, site, checked)
    return checked
  }

  /** @returns nothing for a value that is stored already: its sender has missed our answer */
  const draftValue = (name: string, device: Hex, at: number, { mapping, converted }: MessageValue): Draft[] => {
    const known = spool.readingsAt(device, at).find(one => one.metric === mapping.metric)
    if (known && isCounter(mapping)) return []
    const [measured] = measure(
      { totals: own?.totals, refuse },
      { device: name, at, origin: MESSAGE_ORIGIN },
      mapping,
      converted,
    )
    if (!measured) return []
    const { metric, value, isCode } = measured
    const reading = withoutDoubt(name, device, { at, metric, value, unit: METRICS[metric].unit }, isCode)
    if (!known) return [{ ...reading, clock: null }]
    if (encodeBody({ ...reading, sequence: known.sequence }).equals(encodeBody(known))) return []
    const details = { name, at, before: known.value, now: value }
    throw inputError('contradicts', `${name} sent ${known.value} before for this time, and now ${value}`, details)
  }

  const ownDevice = (name: string) => {
    const device = byName.get(name)
    if (!device) throw inputError('unknown-device', `device "${name}" is not in the configuration: add it`, { name })
    if (device.key)
      throw inputError('not-ours', `device "${name}" has its own key: send signed readings to /batches`, { name })
    return device.id
  }

  /** Of several messages in one second, the first counts. */
  function takeOnArrival(name: string, device: Hex, values: readonly MessageValue[]): Acknowledgement {
    const time = ownClock?.read()
    const at = time?.at ?? nowSeconds()
    // a clock that is behind shows seconds again that other readings have
    const isBehind = time?.isProvisional && at < spool.headOf(device).at
    const known = isBehind ? [] : spool.readingsAt(device, at).map(({ metric }) => metric)
    const measured = values
      .filter(({ mapping }) => !known.includes(mapping.metric))
      .flatMap(({ mapping, converted }) =>
        measure(
          { totals: own?.totals, refuse },
          { ...time, device: name, at, origin: MESSAGE_ORIGIN },
          mapping,
          converted,
        ),
      )
    if (measured.length > 0) receiver.takeMeasured(name, measured, time)
    return acknowledge(device)
  }

  const receiver: Receiver = {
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
    takePlain(name, json) {
      const device = ownDevice(name)
      return recordingRefusal(refuse, name, () =>
        atomically(() => {
          const message = byName.get(name)?.message
          const { at, values } = readMessage(json, message, spool.headOf(device).at, nowSeconds())
          if (message && message.time === undefined) return takeOnArrival(name, device, values)
          const drafts = values.flatMap(value => draftValue(name, device, at, value))
          return drafts.length === 0 ? acknowledge(device) : add(device, drafts, nowSeconds())
        }),
      )
    },
    takeMeasured(name, values, time) {
      const device = ownDevice(name)
      const shown = spool.shownOf(device).at
      const { at, clock } =
        typeof time === 'number' ? { at: time, clock: null } : (time ?? { at: nowSeconds(), clock: null })
      const isOurs = typeof time !== 'number'
      const drafts = values.map(({ metric, value, isCode }): Draft => {
        const reading = { at, metric, value, unit: METRICS[metric].unit }
        // it is judged where it will stand, behind what others have seen
        const checked = withoutDoubt(name, device, { ...reading, at: isOurs ? Math.max(at, shown) : at }, isCode, at)
        const draft = { ...checked, at, clock }
        return isOurs ? notBefore(draft, shown) : draft
      })
      add(device, drafts, isOurs ? Number.MAX_SAFE_INTEGER : nowSeconds())
    },
  }
  return receiver
}

/** @throws NexusError `bad-batch`, `oversized` */
export function parseBatch(json: unknown): Batch & { sentAt?: number | undefined; after?: number | undefined } {
  const readings = typeof json === 'object' && json !== null && 'readings' in json ? json.readings : undefined
  if (Array.isArray(readings) && readings.length > MAX_READINGS)
    throw verificationError('oversized', `${readings.length} readings in one batch: expected 1 to ${MAX_READINGS}`)
  return parseBody(batchSchema, json, 'bad-batch')
}
