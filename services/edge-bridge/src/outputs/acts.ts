import type { KeyObject } from 'node:crypto'
import { signBytes } from '@nexus/evidence/stations/signed/signature'
import { canonicalBytes, type Hex, sha256Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'

export const actsMigration = `CREATE TABLE acts (
  sequence INTEGER PRIMARY KEY, at INTEGER NOT NULL, output TEXT NOT NULL, act TEXT NOT NULL,
  orderId TEXT, -- without one, nobody ordered it
  reason TEXT NOT NULL, hash TEXT NOT NULL, signature TEXT NOT NULL
) STRICT;
CREATE INDEX acts_output ON acts (output, act, at);
CREATE INDEX acts_order ON acts (orderId)`

export type ActKind = 'accepted' | 'refused' | 'on' | 'off' | 'stopped' | 'released' | 'failed'

/** An event at an output. Each record contains the hash of the one before, and the gateway signs it. */
export interface Act {
  sequence: number
  /** Unix seconds. */
  at: number
  output: string
  act: ActKind
  orderId: Hex | null
  reason: string
}
export interface SignedAct extends Act {
  previous: Hex
  hash: Hex
  signature: Hex
}

export interface Acts {
  add(act: Omit<Act, 'sequence'>): void
  after(sequence: number): SignedAct[]
  last(output: string, ...acts: ActKind[]): SignedAct | undefined
  /** How many orders were accepted since then. */
  acceptedSince(output: string, at: number): number
  wasAccepted(orderId: Hex): boolean
}

const NONE: Hex = `0x${'00'.repeat(32)}`
const TAG = Buffer.from('NXL1')
const COLUMNS = `SELECT sequence, at, output, act, orderId, reason, hash, signature,
  coalesce((SELECT hash FROM acts AS b WHERE b.sequence = a.sequence - 1), '${NONE}') AS previous FROM acts AS a`

/** The bytes that the gateway signs; their hash is that of the record. */
export const actBytes = ({ sequence, at, output, act, orderId, reason }: Act, previous: Hex): Buffer =>
  Buffer.concat([TAG, canonicalBytes({ sequence, at, output, act, orderId, reason, previous })])

export const openActs = (store: Store, key: KeyObject): Acts => ({
  add(act) {
    const before = store.get<{ sequence: number; hash: Hex }>(
      'SELECT sequence, hash FROM acts ORDER BY sequence DESC LIMIT 1',
    )
    const next: Act = { ...act, sequence: (before?.sequence ?? 0) + 1 }
    const bytes = actBytes(next, before?.hash ?? NONE)
    store.run(
      'INSERT INTO acts VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
      ...[next.sequence, next.at, next.output, next.act, next.orderId, next.reason],
      ...[sha256Hex(bytes), signBytes(bytes, key)],
    )
  },
  after: sequence => store.all<SignedAct>(`${COLUMNS} WHERE sequence > ? ORDER BY sequence LIMIT 1000`, sequence),
  last: (output, ...acts) =>
    store.get<SignedAct>(
      `${COLUMNS} WHERE output = ? AND act IN (${acts.map(() => '?').join()}) ORDER BY sequence DESC LIMIT 1`,
      ...[output, ...acts],
    ),
  acceptedSince: (output, at) =>
    store.get<{ count: number }>(
      "SELECT count(*) AS count FROM acts WHERE output = ? AND act = 'accepted' AND at > ?",
      ...[output, at],
    )?.count ?? 0,
  wasAccepted: id => store.get("SELECT 1 FROM acts WHERE orderId = ? AND act = 'accepted'", id) !== undefined,
})
