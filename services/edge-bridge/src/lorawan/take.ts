import type { Head } from '@nexus/evidence/stations/signed/batch'
import { isOfSignature } from '@nexus/evidence/stations/signed/frames'
import { isRegister } from '@nexus/evidence/stations/signed/reading'
import { stateOf } from '@nexus/evidence/stations/units'
import { inputError, NexusError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Store } from '@nexus/runtime/sqlite'
import { convert } from '../amounts.ts'
import type { DeviceConfig } from '../config.ts'
import { convertLarge, inUnitOfMetric } from '../meter-values.ts'
import type { Measured, Receiver } from '../receive.ts'
import type { Spool } from '../spool.ts'
import type { Totals } from '../totals.ts'
import type { LorawanDevice } from './config.ts'
import { countFields, reportFields } from './fields.ts'
import type { Frames } from './frames.ts'
import { rememberUplink } from './repeats.ts'
import { fieldOf, parseUplink, type Uplink } from './uplink.ts'

export interface UplinkDeps {
  take: Receiver
  devices: readonly DeviceConfig[]
  store: Store
  spool: Spool
  totals: Totals
  frames: Frames
}

/** So many frames wait only if one of those before them was lost. */
const MANY_FRAMES = 50
/** No LoRaWAN network is older. Radio gateways without a fix give 1970 or 1980, and old GPS receivers 1,024 weeks too few. */
const FIRST_NETWORKS = Date.UTC(2015, 0) / 1_000
const MAX_LATE_SECONDS = 30 * DAY

/**
 * Takes an uplink: a frame of signed readings, or decoded values of a device for which this bridge signs.
 * @returns the last stored reading, if a signing device waits to hear of it
 * @throws NexusError as `takeBatch`, `takePlain`, `Frames.add`; `bad-uplink`, `unknown-device`
 */
export function takeUplink(deps: UplinkDeps, json: unknown): Head | undefined {
  const uplink = parseUplink(json)
  if (uplink.isSimulated) return undefined // somebody tries the network's console
  const device = deps.devices.find(({ lorawan }) => lorawan?.devEui === uplink.devEui)
  if (!device?.lorawan)
    throw inputError('unknown-device', `no device in the configuration has the devEui ${uplink.devEui}: add it`, {
      devEui: uplink.devEui,
    })
  if (device.key) return takeFrame(deps, device, uplink.payload)
  takeDecoded(deps, device, device.lorawan, uplink)
  return undefined
}

function takeFrame(
  { take, store, spool, frames }: UplinkDeps,
  { id, name }: DeviceConfig,
  frame: Buffer,
): Head | undefined {
  const batch = frames.add(id, spool.headOf(id), frame)
  if (batch)
    store.atomically(() => {
      take.takeBatch(batch)
      frames.removeUntil(id, spool.headOf(id).sequence)
    })
  const head = spool.headOf(id)
  if (frames.count(id) < MANY_FRAMES) clearAlarm('missing-frame', name)
  else {
    const message = `reading ${head.sequence + 1} of "${name}" or its signature did not arrive, and later ones wait for it: let the device send it again`
    raiseAlarm({ code: 'missing-frame', subject: name, message })
  }
  const isRepeated = isOfSignature(frame) && frame.readUInt32BE(1) <= head.sequence // it has not heard us
  return batch || isRepeated ? head : undefined
}

function takeDecoded(deps: UplinkDeps, { id, name }: DeviceConfig, { values }: LorawanDevice, uplink: Uplink): void {
  const { take, store, spool, totals } = deps
  const { at, decoded, payload } = uplink
  if (payload.length === 0 && (decoded ?? null) === null) return // only commands for the network
  if (at < FIRST_NETWORKS || at < spool.headOf(id).at - MAX_LATE_SECONDS) throw wrongTime(name, at)
  if (spool.readingsAt(id, at).length > 0) return // the network repeats itself
  const found = values.map(({ field }) => fieldOf(decoded, field))
  try {
    store.atomically(() => {
      if (!rememberUplink(store, name, uplink, found)) return
      const measured = values.flatMap((field, i): Measured[] => {
        if (found[i] === undefined) return [] // devices do not send all values each time
        const { metric, isTotal } = field
        const read = valueIn(found[i], field)
        const value = isTotal && !isRegister(metric) ? totals.since(name, metric, read, at, isTotal) : read
        if (value === undefined) return []
        return [{ metric, value: metric === 'rain' && value?.startsWith('-') ? null : value }]
      })
      if (measured.length > 0) take.takeMeasured(name, measured, at)
      countFields(store, name, values, decoded)
    })
  } catch (error) {
    if (error instanceof NexusError && error.code === 'future') wrongTime(name, at)
    throw error
  }
  clearAlarm('uplink-time', name)
  reportFields(store, name, values)
}

function valueIn(found: unknown, field: LorawanDevice['values'][number]): string | null {
  if (field.metric === 'running') return typeof found === 'object' ? null : (stateOf(String(found)) ?? null)
  const number = typeof found === 'string' && found.trim() !== '' ? Number(found) : found
  if (typeof number !== 'number') return null
  return inUnitOfMetric((isRegister(field.metric) ? convertLarge : convert)(number, field), field)
}

/** Raises the alarm. @returns the error for the network */
function wrongTime(name: string, at: number): NexusError {
  const message = `an uplink of "${name}" is dated ${formatUtcSeconds(at)}, and was not signed: check the clocks of the radio gateway and the network server`
  raiseAlarm({ code: 'uplink-time', subject: name, message })
  return inputError('bad-uplink', message, { name, at })
}
