import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { splitPolicyId } from '@nexus/cover/legacy/policy/quote'
import type { Hex } from '@nexus/kit/canonical'
import { type Chain, type Head, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { createFollower, type Followed } from '@nexus/runtime/events/follow'
import { readEvents } from '@nexus/runtime/events/read'
import type { Log as ServiceLog } from '@nexus/runtime/service/log'
import { getAbiItem, type Log } from 'viem'
import { createCoversCheck } from '../../legacy/keeper/covers-check.ts'
import { createPacks, type Packs } from './packs.ts'
import { createTermsReader } from './terms.ts'
import type { Part } from './when.ts'

/** For the keeper's own database. Ids and amounts have up to 256 bits: they are kept as text. */
export const coversMigration = `
  CREATE TABLE cover_pools (pool TEXT PRIMARY KEY, block_number INTEGER NOT NULL) STRICT;
  CREATE TABLE covers (
    policy_id TEXT PRIMARY KEY, pool TEXT NOT NULL, cover_hash TEXT NOT NULL, most_assets TEXT NOT NULL, block_number INTEGER NOT NULL,
    -- From when on there may be something to do for it, in unix seconds; null once it is closed.
    look_at INTEGER
  ) STRICT;
  CREATE INDEX covers_due ON covers (look_at);
  CREATE INDEX covers_terms ON covers (cover_hash);
  CREATE TABLE covers_closed (policy_id TEXT PRIMARY KEY, block_number INTEGER NOT NULL) STRICT;
  CREATE TABLE cover_payments (
    policy_id TEXT NOT NULL, paid_assets TEXT NOT NULL, block_number INTEGER NOT NULL, log_index INTEGER NOT NULL,
    PRIMARY KEY (block_number, log_index)
  ) STRICT;
  -- Published covers never change. Deadlines are on the registry's running time.
  CREATE TABLE cover_parts (
    cover_hash TEXT NOT NULL, part INTEGER NOT NULL, feed_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL,
    deadline_s INTEGER NOT NULL, PRIMARY KEY (cover_hash, part)
  ) STRICT;
  CREATE INDEX cover_parts_window ON cover_parts (feed_id, from_s, to_s);
  CREATE TABLE packs (
    aep_id TEXT PRIMARY KEY, feed_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL, listed_at INTEGER NOT NULL,
    block_number INTEGER NOT NULL, log_index INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX packs_window ON packs (feed_id, from_s, to_s);
  -- When a pack is final by itself, as told at its anchoring and at its dispute; null for a ruling.
  CREATE TABLE pack_ends (
    aep_id TEXT NOT NULL, final_at INTEGER, block_number INTEGER NOT NULL, log_index INTEGER NOT NULL,
    PRIMARY KEY (aep_id, block_number, log_index)
  ) STRICT;
`

export interface OpenCover {
  policyId: bigint
  pool: Hex
  coverHash: Hex
}

/** The covers of a book, and the evidence for them, as last seen. */
export interface Covers {
  /** @throws NexusError `chain-unavailable`, retryable */
  sync(head: Head): Promise<void>
  /** Events that an endpoint has lost, in words: the contracts know of them. Empty when all is well. */
  missing(): readonly string[]
  /** How many are not closed. */
  active(): number
  /** Those for which there may be something to do now: who waits longest comes first. */
  due(nowSeconds: number, limit: number): OpenCover[]
  /** When the next one is due, in unix seconds, if no event comes before. */
  nextDueAt(nowSeconds: number): number | undefined
  partsOf(coverHash: Hex): Part[]
  /** When to look at each of these again, in unix seconds, unless an event changes something before. */
  lookAgain(times: ReadonlyMap<bigint, number>): void
}

export interface CoversOptions {
  book: Hex
  store: Hex
  registry: Hex
  fromBlock: number
  /** Of the registry, if others read them too. */
  packs?: Packs | undefined
  /** Told of events that an endpoint lost. */
  log?: ServiceLog | undefined
}

const events = [
  getAbiItem({ abi: coverBookAbi, name: 'PoolListed' }),
  getAbiItem({ abi: coverBookAbi, name: 'CoverBound' }),
  getAbiItem({ abi: coverBookAbi, name: 'CoverSettled' }),
  getAbiItem({ abi: coverBookAbi, name: 'CoverClosed' }),
] as const
type CoverLog = Log<bigint, number, false, undefined, true, typeof events>

const lower = (address: string) => address.toLowerCase() as Hex // lower-casing keeps it hex

export function createCovers(chain: Chain, database: Store, options: CoversOptions): Covers {
  const { book, store: coverStore, registry, fromBlock, log: serviceLog } = options
  const { client } = chain

  const lookNow = (policyId: string) =>
    void database.run('UPDATE covers SET look_at = 0 WHERE policy_id = ? AND look_at IS NOT NULL', policyId)
  const packs = options.packs ?? createPacks(chain, database, { registry, fromBlock, log: serviceLog })
  packs.watch(
    aepId =>
      void database.run(
        `UPDATE covers SET look_at = 0 WHERE look_at IS NOT NULL AND cover_hash IN (
         SELECT cover_hash FROM cover_parts JOIN packs USING (feed_id, from_s, to_s) WHERE aep_id = ?)`,
        aepId,
      ),
  )

  const followed: Followed<CoverLog> = {
    name: 'covers',
    fromBlock,
    read: (from, to) =>
      readChain(() => readEvents(client, { address: book, abi: events, fromBlock: from, toBlock: to, strict: true })),
    forget(from) {
      // Payments that are taken back here may be due again.
      for (const table of ['covers_closed', 'cover_payments'])
        database.run(
          `UPDATE covers SET look_at = 0 WHERE policy_id IN (SELECT policy_id FROM ${table} WHERE block_number >= ?)`,
          from,
        )
      for (const table of ['cover_pools', 'covers', 'covers_closed', 'cover_payments'])
        database.run(`DELETE FROM ${table} WHERE block_number >= ?`, from)
    },
    apply(log) {
      const at = [Number(log.blockNumber), log.logIndex] as const
      /** Whether the event is a new one. */
      const insert = (table: string, ...values: (string | number | null)[]) =>
        database.run(
          `INSERT INTO ${table} VALUES (${values.map(() => '?').join(', ')}) ON CONFLICT DO NOTHING`,
          ...values,
        ).changes > 0
      switch (log.eventName) {
        case 'PoolListed':
          insert('cover_pools', lower(log.args.pool), at[0])
          break
        case 'CoverBound': {
          const { policyId, coverHash, mostAssets } = log.args
          const id = policyId.toString()
          const isClosed = database.get('SELECT 1 FROM covers_closed WHERE policy_id = ?', id) !== undefined
          const pool = lower(splitPolicyId(policyId).pool)
          insert('covers', id, pool, coverHash, mostAssets.toString(), at[0], isClosed ? null : 0)
          break
        }
        case 'CoverSettled': {
          const id = log.args.policyId.toString()
          if (insert('cover_payments', id, log.args.paidAssets.toString(), ...at)) lookNow(id)
          break
        }
        case 'CoverClosed': {
          const id = log.args.policyId.toString()
          insert('covers_closed', id, at[0])
          database.run('UPDATE covers SET look_at = NULL WHERE policy_id = ?', id)
          break
        }
      }
    },
    missing: createCoversCheck(chain, database),
  }
  const follower = createFollower(chain, database, followed, { log: serviceLog })
  const learnTerms = createTermsReader(chain, database, { book, store: coverStore })

  return {
    missing: () => [...follower.missing(), ...packs.missing()],
    async sync(head) {
      await packs.sync(head)
      await follower.sync(head)
      await learnTerms(head)
    },
    active: () => database.get<{ n: number }>('SELECT count(*) AS n FROM covers WHERE look_at IS NOT NULL')?.n ?? 0,
    due: (nowSeconds, limit) =>
      database
        .all<{ policy_id: string; pool: Hex; cover_hash: Hex }>(
          `SELECT policy_id, pool, cover_hash FROM covers
           WHERE look_at <= ? AND EXISTS (SELECT 1 FROM cover_parts WHERE cover_parts.cover_hash = covers.cover_hash)
           ORDER BY look_at LIMIT ?`,
          nowSeconds,
          limit,
        )
        .map(row => ({ policyId: BigInt(row.policy_id), pool: row.pool, coverHash: row.cover_hash })),
    nextDueAt: nowSeconds =>
      database.get<{ at: number | null }>('SELECT min(look_at) AS at FROM covers WHERE look_at > ?', nowSeconds)?.at ??
      undefined,
    partsOf: coverHash =>
      database
        .all<PartRow>('SELECT * FROM cover_parts WHERE cover_hash = ? ORDER BY part', coverHash)
        .map(row => ({ deadline: row.deadline_s, packs: packs.ofWindow(row.feed_id, row.from_s, row.to_s) })),
    lookAgain: times =>
      database.atomically(() => {
        for (const [policyId, at] of times)
          database.run(
            'UPDATE covers SET look_at = ? WHERE policy_id = ? AND look_at IS NOT NULL',
            at,
            policyId.toString(),
          )
      }),
  }
}

interface PartRow {
  feed_id: Hex
  from_s: number
  to_s: number
  deadline_s: number
}
