import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import { fieldOf } from './uplink.ts'

export const fieldsMigration = `CREATE TABLE fields (
  device TEXT NOT NULL, field TEXT NOT NULL,
  missed INTEGER NOT NULL, -- uplinks in a row without it
  longest INTEGER NOT NULL, -- the most after which it came again
  offered TEXT, -- the fields that came instead, once it is overdue
  PRIMARY KEY (device, field)
) STRICT`

/** A field that was mended after a long time must not hide the next fault as long. */
const MAX_USUAL_MISSES = 150
const MAX_OFFERED_CHARACTERS = 200

type Fields = readonly { field: string }[]

interface Count {
  missed: number
  longest: number
  offered: string | null
}

const countOf = (store: Store, device: string, field: string) =>
  store.get<Count>('SELECT missed, longest, offered FROM fields WHERE device = ? AND field = ?', device, field)

/** Devices do not send all values each time. So a field is overdue when it stays away longer than it ever has. */
export function countFields(store: Store, device: string, fields: Fields, decoded: unknown): void {
  const hasNone = fields.every(({ field }) => fieldOf(decoded, field) === undefined)
  for (const field of new Set(fields.map(one => one.field))) {
    const { missed, longest, offered } = countOf(store, device, field) ?? { missed: 0, longest: 0, offered: null }
    const save = (...count: [missed: number, longest: number, offered: string | null]) =>
      store.run('INSERT OR REPLACE INTO fields VALUES (?, ?, ?, ?, ?)', device, field, ...count)
    const isOverdue = offered !== null || missed >= (hasNone ? longest : 2 * longest + 2)
    if (fieldOf(decoded, field) === undefined) save(missed + 1, longest, isOverdue ? namesIn(decoded) : null)
    else if (missed > 0) save(0, missed > MAX_USUAL_MISSES ? longest : Math.max(longest, missed), null)
  }
}

const namesIn = (decoded: unknown): string =>
  typeof decoded === 'object' && decoded !== null
    ? Object.keys(decoded).join(', ').slice(0, MAX_OFFERED_CHARACTERS)
    : ''

/** Raises or clears the alarm of a device by what is stored, so that it outlasts a restart. */
export function reportFields(store: Store, device: string, fields: Fields): void {
  const overdue = fields.flatMap(({ field }) => {
    const offered = countOf(store, device, field)?.offered ?? null
    return offered === null ? [] : [{ field, offered }]
  })
  const [first] = overdue
  if (!first) return void clearAlarm('missing-field', device)
  const lacking = overdue.map(({ field }) => `"${field}"`).join(', ')
  const message = `uplinks of "${device}" lack ${lacking}; the decoder gives ${first.offered || 'nothing'}`
  raiseAlarm({ code: 'missing-field', subject: device, message })
}
