import type { Hex } from '@nexus/kit/canonical'
import { unpackHeader } from '@nexus/kit/report'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import type { Log } from '@nexus/runtime/service/log'
import { signersOf } from './committee.ts'
import { FIRST_SLOT, MAX_SEQUENCES_AHEAD, slotOf } from './sequences.ts'

// A database that was lost, or restored from a copy, does not know everything that this operator has signed. What it may have signed is
// bounded: an operator signs a sequence only up to MAX_SEQUENCES_AHEAD above the latest that is anchored. So once the chain is known up
// to a block after the last signature, every sequence above `latest + MAX_SEQUENCES_AHEAD` at that block is certainly unsigned, but for the
// numbers of ten minutes up to then. For the other sequences it asks its peers: see ask-peers.ts.

/** For the relayer's own database. One row, or none while the database is known to be complete. */
export const recoveryMigration = `
  CREATE TABLE recovery (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    -- Head when it was noticed; null until the chain is read. Signatures made before are no later than the block that follows.
    seen_block INTEGER,
    -- Anchors up to this block decide what may have been signed; null while nothing new may be signed at all.
    settled_block INTEGER
  ) STRICT;
`

/** The last hour whose number may have been signed as a sequence; 0 where it was settled before such numbers were signed at all. */
export const recoveryHourMigration = `
  ALTER TABLE recovery ADD COLUMN settled_hour INTEGER NOT NULL DEFAULT 0;
`

/** Numbers of ten minutes take the place of those of hours. */
export const recoverySlotMigration = `
  ALTER TABLE recovery RENAME COLUMN settled_hour TO settled_slot;
  UPDATE recovery SET settled_slot = 6 * settled_slot + 5;
`

export interface Recovery {
  /** Compares the database with the chain, after each look at it. @param permanentBlock no reorganisation takes it back */
  look(head: Head, permanentBlock: () => Promise<bigint>): Promise<void>
  /**
   * INV-REL-16: why this operator must not bind itself to a root for a sequence, since it may be bound to another one; undefined if it
   * may.
   */
  objection(feedId: Hex, sequence: number): string | undefined
}

interface RecoveryRow {
  seen_block: number | null
  settled_block: number | null
  settled_slot: number
}

const CODE = 'store-behind'

/** Notes that a database may lack signatures: from now on, the relayer that opens it finds out what it may sign. */
export const beginRecovery = (store: Store): void =>
  void store.run('INSERT OR REPLACE INTO recovery (id, seen_block, settled_block) VALUES (1, NULL, NULL)')

const FIRST = 'first database'

/** Marks the database that is made together with its keys: nothing was signed before it. */
export const markFirst = (store: Store): void =>
  void store.run('INSERT OR IGNORE INTO cursors (name, value) VALUES (?, 1)', FIRST)

/** Begins a recovery if this database is new, but was not made with the keys: then that one was lost. */
export function requireFirst(store: Store): void {
  if (store.get('SELECT 1 FROM cursors WHERE name = ?', FIRST)) return
  store.atomically(() => {
    if (!store.get('SELECT 1 FROM followed')) beginRecovery(store) // one that has read the chain is older than this rule
    markFirst(store)
  })
}

const rowOf = (store: Store) => store.get<RecoveryRow>('SELECT seen_block, settled_block, settled_slot FROM recovery')

/**
 * The last sequence of a feed that this operator may have signed without its database knowing: 0 for none, Infinity until the chain is
 * final. Where the feed is still below the numbers of slots, it may have signed some of those too.
 */
export function doubtfulUpTo(store: Store, feedId: Hex): number {
  const recovery = rowOf(store)
  if (!recovery) return 0
  if (recovery.settled_block === null) return Number.POSITIVE_INFINITY
  const latest = store.get<{ latest: number }>(
    'SELECT coalesce(max(sequence), 0) AS latest FROM anchors WHERE feed_id = ? AND block_number <= ?',
    feedId,
    recovery.settled_block,
  )
  const last = (latest?.latest ?? 0) + MAX_SEQUENCES_AHEAD
  return last + 1 >= FIRST_SLOT ? Math.max(last, recovery.settled_slot) : last
}

/** The last sequence of the doubtful ones around this one, or undefined if this operator has certainly not signed it unknowingly. */
function doubtAt(store: Store, feedId: Hex, sequence: number): number | undefined {
  const last = doubtfulUpTo(store, feedId)
  if (sequence <= last) return last
  const slot = rowOf(store)?.settled_slot ?? 0
  return sequence >= FIRST_SLOT && sequence <= slot ? slot : undefined
}

/** Whether this operator may have signed a pack for this sequence that its database does not know. */
export const isInDoubt = (store: Store, { feedId, sequence }: { feedId: Hex; sequence: number }): boolean =>
  doubtAt(store, feedId, sequence) !== undefined

/** @param signedElsewhere feeds that this relayer never signs, though another service with its key does */
export function openRecovery(
  store: Store,
  log: Log,
  operator: Hex,
  configurationOf: (version: number) => Configuration | undefined,
  signedElsewhere: ReadonlySet<Hex>,
): Recovery {
  /** Nothing is signed before the first look at the chain. */
  let hasLooked = false
  let anchorsSeen = -1
  /** An anchor with this operator's signature that the database knows nothing of, and that no earlier loss explains. */
  function unexplained(): Hex | undefined {
    const { n: anchors } = store.get<{ n: number }>('SELECT count(*) AS n FROM anchors') ?? { n: 0 }
    if (anchors === anchorsSeen) return undefined
    anchorsSeen = anchors
    return store
      .all<{ aep_id: Hex; feed_id: Hex; sequence: number; header: Hex }>(
        'SELECT aep_id, feed_id, sequence, header FROM anchors WHERE aep_id NOT IN (SELECT aep_id FROM commitments)',
      )
      .find(({ feed_id, sequence, header }) => {
        const { signers, configVersion } = unpackHeader(header)
        const configuration = configurationOf(configVersion)
        const isOurs = configuration !== undefined && signersOf(configuration, signers).includes(operator)
        return isOurs && !signedElsewhere.has(feed_id) && doubtAt(store, feed_id, sequence) === undefined
      })?.aep_id
  }

  return {
    async look(head, permanentBlock) {
      const aepId = unexplained()
      if (aepId) {
        beginRecovery(store)
        log.error({ aepId }, 'this operator signed a pack that its database does not know')
      }
      const recovery = rowOf(store)
      const number = Number(head.number)
      if (recovery?.seen_block === null) store.run('UPDATE recovery SET seen_block = ?', number)
      else if (recovery?.settled_block === null && Number(await permanentBlock()) >= (recovery.seen_block ?? 0)) {
        // One more: the endpoint of the last signature may have been ahead of this one.
        store.run('UPDATE recovery SET settled_block = ?, settled_slot = ?', number, slotOf(head.timestamp) + 1)
        log.warn(
          { block: number },
          'the chain is known up to the last signature: later sequences are signed without asking peers',
        )
      }
      hasLooked = true
      if (rowOf(store)?.settled_block === null)
        raiseAlarm({
          code: CODE,
          subject: operator,
          message:
            'the database is older than what this operator has signed, or another process uses its key: until the chain is final up to now, it signs only packs that its peers have signed',
        })
      else clearAlarm(CODE, operator)
    },
    objection(feedId, sequence) {
      if (!hasLooked) return 'the chain has not been read yet'
      const last = doubtAt(store, feedId, sequence)
      if (last === undefined) return undefined
      return Number.isFinite(last)
        ? `this operator may have signed another pack for sequence ${sequence} before its database was lost: it waits for the receipts of its peers, and signs without them from ${last + 1} on`
        : 'the database was lost or restored: this operator waits for the receipts of its peers'
    },
  }
}
