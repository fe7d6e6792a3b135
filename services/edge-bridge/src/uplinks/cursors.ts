import { type Head, START } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Spool, Waiting } from '../spool.ts'
import type { ReceiverConfig } from './config.ts'

export const cursorsMigration = `CREATE TABLE cursors (
  receiver TEXT NOT NULL, device TEXT NOT NULL, -- the receiver's key
  sequence INTEGER NOT NULL DEFAULT 0, hash TEXT NOT NULL DEFAULT '${START.hash}', -- the last reading that it has acknowledged
  shown INTEGER NOT NULL DEFAULT 0, -- the last that it may have got by network
  carried INTEGER NOT NULL DEFAULT 0, -- the last that was written to a stick for it
  rewoundFrom INTEGER NOT NULL DEFAULT 0, -- the most that it had acknowledged before it lost readings
  PRIMARY KEY (receiver, device)
) STRICT, WITHOUT ROWID`

export type Position = Pick<Head, 'sequence' | 'hash'>

/** How far one receiver is with each device, by whatever path. */
export interface Cursor {
  /** The spool with this receiver's position in `sentOf`, `markSent` and `waiting`. */
  spool: Spool
  /** Old acknowledgements reach up to here, and prove nothing any more. */
  rewoundFrom(device: Hex): number
  /** Called before readings are written to a stick. */
  markCarried(device: Hex, sequence: number): void
  /** The receiver has refused what it was shown. @returns the last reading that anybody may have all the same */
  markRefused(device: Hex): number
}

export interface Cursors {
  of(receiver: Hex): Cursor
  /** Says where each receiver is after the history of a device was put on another reading. */
  reset(device: Hex, positions: ReadonlyMap<Hex, Position>): void
}

interface Row extends Position {
  rewoundFrom: number
}

/** INV-DEV-7: the spool learns of an acknowledgement, and may delete, only when every required receiver has given it. */
export function openCursors(store: Store, spool: Spool, receivers: readonly ReceiverConfig[]): Cursors {
  const required = receivers.filter(({ isStandby }) => !isStandby).map(({ key }) => key)
  // A spool of an earlier release knows one receiver.
  store.run(
    `INSERT INTO cursors (receiver, device, sequence, hash, shown) SELECT ?, id, sentSequence, sentHash, shownSequence
     FROM devices WHERE shownSequence > 0 AND id NOT IN (SELECT device FROM cursors)`,
    required[0] ?? '',
  )
  const rowOf = (receiver: Hex, device: Hex): Row =>
    store.get<Row>(
      'SELECT sequence, hash, rewoundFrom FROM cursors WHERE receiver = ? AND device = ?',
      receiver,
      device,
    ) ?? { sequence: 0, hash: START.hash, rewoundFrom: 0 }
  const move = (receiver: Hex, device: Hex, { sequence, hash }: Position) =>
    store.run(
      `INSERT INTO cursors (receiver, device, sequence, hash) VALUES (?1, ?2, ?3, ?4) ON CONFLICT DO UPDATE SET
         sequence = ?3, hash = ?4, rewoundFrom = iif(?3 < sequence, max(sequence, rewoundFrom), rewoundFrom)`,
      receiver,
      device,
      sequence,
      hash,
    )
  const free = (device: Hex) => {
    const rows = required.map(key => rowOf(key, device))
    if (rows.some(({ sequence, rewoundFrom }) => sequence <= rewoundFrom)) return
    const [slowest] = rows.toSorted((a, b) => a.sequence - b.sequence)
    if (slowest && slowest.sequence > spool.sentOf(device).sequence) spool.markSent(device, slowest)
  }

  function of(receiver: Hex): Cursor {
    const markLeft = (column: 'shown' | 'carried', device: Hex, sequence: number) =>
      store.atomically(() => {
        spool.markShown(device, sequence)
        store.run(
          `INSERT INTO cursors (receiver, device, ${column}) VALUES (?1, ?2, ?3)
           ON CONFLICT DO UPDATE SET ${column} = ?3 WHERE ${column} < ?3`,
          receiver,
          device,
          sequence,
        )
      })
    return {
      spool: {
        ...spool,
        sentOf: device => rowOf(receiver, device),
        hashOf(device, sequence) {
          const row = rowOf(receiver, device)
          return row.sequence === sequence ? row.hash : spool.hashOf(device, sequence)
        },
        markShown: (device, sequence) => markLeft('shown', device, sequence),
        markSent: (device, position) =>
          store.atomically(() => {
            move(receiver, device, position)
            free(device)
          }),
        waiting: () =>
          store.all<Waiting>(
            `SELECT id AS device, d.sequence - ifnull(c.sequence, 0) AS readings
             FROM devices AS d LEFT JOIN cursors AS c ON c.receiver = ? AND c.device = id WHERE readings > 0`,
            receiver,
          ),
      },
      rewoundFrom: device => rowOf(receiver, device).rewoundFrom,
      markCarried: (device, sequence) => markLeft('carried', device, sequence),
      markRefused(device) {
        store.run('UPDATE cursors SET shown = sequence WHERE receiver = ? AND device = ?', receiver, device)
        const sql = 'SELECT max(max(sequence, shown, carried)) AS last FROM cursors WHERE device = ?'
        return store.get<{ last: number | null }>(sql, device)?.last ?? 0
      },
    }
  }

  return {
    of,
    reset(device, positions) {
      store.run('DELETE FROM cursors WHERE device = ?', device)
      for (const [receiver, position] of positions) move(receiver, device, position)
    },
  }
}
