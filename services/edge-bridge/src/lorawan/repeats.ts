import { sha256Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Uplink } from './uplink.ts'

export const uplinksMigration = `CREATE TABLE uplinks (
  id INTEGER PRIMARY KEY, device TEXT NOT NULL, at INTEGER NOT NULL, counter INTEGER NOT NULL,
  digest TEXT NOT NULL -- of session, payload and values
) STRICT;
CREATE INDEX uplinks_device ON uplinks (device, at)`

/** A device repeats a frame until it hears an answer, and a slow radio gateway delivers its copy late. */
const MAX_REPEAT_SECONDS = 3_600
/** Devices begin to count with 0 or 1. */
const FIRST_COUNTER = 1
/** Frames of one second are signed for the next free ones. */
const MAX_MOVED_SECONDS = 10

interface Seen {
  at: number
  counter: number
  digest: string
}

/**
 * Remembers an uplink, unless it repeats one: the same session, counter and content, with no restart of the counter in between.
 * @param values those that are signed. Decoders add others, such as the time of decoding
 * @returns false for a repeat
 */
export function rememberUplink(store: Store, device: string, uplink: Uplink, values: readonly unknown[]): boolean {
  const { at, counter, session, payload } = uplink
  const digest = sha256Hex(Buffer.from(JSON.stringify([session, payload.toString('hex'), values])))
  const seen = store.all<Seen>('SELECT at, counter, digest FROM uplinks WHERE device = ? ORDER BY at, id', device)
  if (seen.some(one => one.at === at && one.counter === counter && one.digest === digest)) return false
  const place = seen.findLastIndex(one => one.counter === counter && one.digest === digest)
  const same = seen[place]
  if (same && isRepeat(same, seen.slice(place + 1), at)) return false
  store.run('DELETE FROM uplinks WHERE device = ? AND at < ?', device, at - MAX_REPEAT_SECONDS)
  store.run('INSERT INTO uplinks (device, at, counter, digest) VALUES (?, ?, ?, ?)', device, at, counter, digest)
  return true
}

/** Whether the uplinks that gave readings of this time are still known, so that another one can be told from a repeat. */
export const isRemembered = (store: Store, device: string, at: number): boolean =>
  store.get('SELECT 1 FROM uplinks WHERE device = ? AND at BETWEEN ? AND ?', device, at - MAX_MOVED_SECONDS, at) !==
  undefined

function isRepeat(same: Seen, later: readonly Seen[], at: number): boolean {
  const between = later.filter(one => one.at <= at)
  const isSoon = Math.abs(at - same.at) <= MAX_REPEAT_SECONDS
  // only a restart leads to a first counter again
  if (same.counter <= FIRST_COUNTER) return isSoon && between.length === 0
  return later.length === 0 || (isSoon && between.every(one => one.counter > FIRST_COUNTER))
}
