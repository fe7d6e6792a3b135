import type { Store } from '@nexus/runtime/database/sqlite'

export const heldMigration =
  'CREATE TABLE held (id INTEGER PRIMARY KEY, name TEXT NOT NULL, payload BLOB NOT NULL) STRICT'

export const heldUntilMigration = `
  ALTER TABLE held ADD COLUMN at INTEGER NOT NULL DEFAULT 0; -- time of the reading, in unix seconds
  ALTER TABLE held ADD COLUMN heldAt INTEGER NOT NULL DEFAULT 0;
  ALTER TABLE held ADD COLUMN reason TEXT; -- why it was set aside for good
  CREATE INDEX held_name ON held (name, reason, at)`

export interface HeldMessage {
  id: number
  payload: Uint8Array
}

/**
 * Messages that are acknowledged and cannot be stored as readings. Those whose time is still to come by our clock, which may be the one that is
 * wrong, are tried again. Others are set aside.
 */
export interface Held {
  /** @param at time of the reading, @param heldAt ours, in unix seconds */
  add(name: string, payload: Uint8Array, at?: number, heldAt?: number): void
  /** Keeps a message that will never be a reading. Of those, the newest 1,000 are kept. */
  setAside(name: string, payload: Uint8Array, reason: string): void
  /** Who has messages that are to be tried again. */
  names(): string[]
  /** The oldest, if its time has come. */
  first(name: string, now?: number): HeldMessage | undefined
  remove(id: number): void
  /**
   * After a reading of this time, the clocks of the logger and the gateway agree. So messages that came before it and are still of the future
   * have a wrong time, and are set aside.
   */
  settle(name: string, at: number, now: number): void
}

const MAX_ASIDE = 1_000

export const openHeld = (store: Store): Held => ({
  add: (name, payload, at = 0, heldAt = 0) =>
    void store.run('INSERT INTO held (name, payload, at, heldAt) VALUES (?, ?, ?, ?)', name, payload, at, heldAt),
  setAside(name, payload, reason) {
    store.run('INSERT INTO held (name, payload, reason) VALUES (?, ?, ?)', name, payload, reason)
    store.run('DELETE FROM held WHERE reason IS NOT NULL AND id <= (SELECT max(id) FROM held) - ?', MAX_ASIDE)
  },
  names: () =>
    store.all<{ name: string }>('SELECT DISTINCT name FROM held WHERE reason IS NULL').map(({ name }) => name),
  first: (name, now = Number.MAX_SAFE_INTEGER) =>
    store.get<HeldMessage>(
      'SELECT id, payload FROM held WHERE name = ? AND reason IS NULL AND at <= ? ORDER BY at, id LIMIT 1',
      ...[name, now],
    ),
  remove: id => void store.run('DELETE FROM held WHERE id = ?', id),
  settle: (name, at, now) =>
    void store.run(
      "UPDATE held SET reason = 'its time is wrong' WHERE name = ? AND reason IS NULL AND heldAt <= ? AND at > ?",
      ...[name, at, now],
    ),
})
