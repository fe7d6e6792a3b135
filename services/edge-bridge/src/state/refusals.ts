import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'

export const refusalsMigration = `CREATE TABLE refusals (
  device TEXT PRIMARY KEY, count INTEGER NOT NULL, at INTEGER NOT NULL, reason TEXT NOT NULL -- of the last one
) STRICT`

export interface Refused {
  count: number
  /** Of the last one, in unix seconds. */
  at: number
  reason: string
}

/** Records that a value or message of a device did not count. @param at of the value. Default: now */
export type Refuse = (device: string, reason: string, at?: number) => void

export interface Refusals {
  refuse: Refuse
  find(device: string): Refused | undefined
}

const MAX_REASON_LENGTH = 300

/** Only configured devices have a row, so a stranger cannot fill the table. */
export function openRefusals(
  store: Store,
  clock: Pick<Clock, 'nowMs'>,
  devices: readonly { name: string }[],
): Refusals {
  const names = new Set(devices.map(({ name }) => name))
  const upsert = `INSERT INTO refusals VALUES (?1, 1, ?2, ?3)
    ON CONFLICT (device) DO UPDATE SET count = count + 1, at = ?2, reason = ?3 WHERE at != ?2 OR reason != ?3`
  return {
    find: device => store.get<Refused>('SELECT count, at, reason FROM refusals WHERE device = ?', device),
    refuse(device, reason, at = Number.POSITIVE_INFINITY) {
      const now = Math.floor(clock.nowMs() / 1_000)
      if (names.has(device))
        store.run(upsert, device, Math.max(0, Math.min(at, now)), reason.slice(0, MAX_REASON_LENGTH))
    },
  }
}

/** Records what `take` throws about a message. A full disk or a broken database is not the device's fault. */
export function recordingRefusal<T>(refuse: Refuse | undefined, device: string, take: () => T): T {
  try {
    return take()
  } catch (error) {
    if (!(error instanceof NexusError) || error.code.startsWith('store-')) throw error
    if (error.exitCode !== ExitCode.tryAgain || error.code === 'future') refuse?.(device, `a message: ${error.message}`)
    throw error
  }
}
