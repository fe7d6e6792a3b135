import type { Batch, Head } from '@nexus/evidence/stations/signed/batch'
import { fromFrames } from '@nexus/evidence/stations/signed/frames'
import { BODY_BYTES } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'

export const framesMigration = `CREATE TABLE frames (
  id INTEGER PRIMARY KEY, device TEXT NOT NULL, sequence INTEGER NOT NULL, -- of its last reading
  body BLOB NOT NULL, UNIQUE (device, body)
) STRICT`

const MAX_FRAMES = 2_000

/** Frames of signed readings wait on disk until the others of their batch have come. */
export interface Frames {
  /** @returns the batch that is now whole, if any. @throws NexusError `bad-frame`, `bad-reading`, `missing-frame` */
  add(device: Hex, head: Head, frame: Buffer): Batch | undefined
  /** Forgets the frames of readings up to this one. */
  removeUntil(device: Hex, sequence: number): void
  /** How many wait. */
  count(device: Hex): number
}

export function openFrames(store: Store): Frames {
  const count = (device: Hex) =>
    store.get<{ count: number }>('SELECT count(*) AS count FROM frames WHERE device = ?', device)?.count ?? 0
  return {
    count,
    add(device, head, frame) {
      fromFrames([frame], device, head) // refuses a frame that could never be used
      const isReadings = frame.length % BODY_BYTES === 1 && frame[0] === 1
      const sequence = frame.readUInt32BE(isReadings ? frame.length - BODY_BYTES : 1)
      if (sequence <= head.sequence) return undefined // the device repeats what we have
      if (count(device) >= MAX_FRAMES)
        throw verificationError(
          'missing-frame',
          `reading ${head.sequence + 1} or its signature did not arrive: let the device send everything from there again`,
          { device, sequence: head.sequence + 1 },
        )
      store.run('INSERT OR REPLACE INTO frames (device, sequence, body) VALUES (?, ?, ?)', device, sequence, frame)
      const found = 'SELECT body FROM frames WHERE device = ? ORDER BY id'
      const bodies = store.all<{ body: Uint8Array }>(found, device).map(({ body }) => body)
      return fromFrames(bodies, device, head)
    },
    removeUntil: (device, sequence) =>
      void store.run('DELETE FROM frames WHERE device = ? AND sequence <= ?', device, sequence),
  }
}
