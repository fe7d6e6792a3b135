import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { PoolCover, Product } from '@nexus/cover/onchain/pools/settle'
import type { Hex } from '@nexus/kit/canonical'
import { unpackHeader } from '@nexus/kit/report'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { deadlines, isAccepted } from '@nexus/runtime/pools/rules'
import { openPoolsContract, type PoolsContract } from '@nexus/runtime/pools/terms'
import { type BatchReader, createBatchReader, isChainDown } from '@nexus/runtime/rpc/batch-reader'
import { errorFields, type Log as ServiceLog } from '@nexus/runtime/service/log'
import { SETTLING_SECONDS } from '@nexus/runtime/unpaid/pools'
import { getAbiItem, toHex } from 'viem'
import { createSharedFollower, type SharedFollower } from '../tasks/follower.ts'
import { eventsOf, sourceOf } from '../tasks/job.ts'
import { openTasks } from '../tasks/tables.ts'
import type { Covers } from './book.ts'
import type { Packs } from './packs.ts'
import { readRegistryTime } from './registry-time.ts'
import { tellUnread } from './terms.ts'
import type { PackInHistory, RegistryTime } from './when.ts'

/** For the keeper's own database, after `coversMigration`. */
export const poolCoversMigration = `
  CREATE TABLE pool_covers (
    cover_id TEXT PRIMARY KEY, block_number INTEGER NOT NULL,
    -- As in covers.
    look_at INTEGER
  ) STRICT;
  CREATE INDEX pool_covers_due ON pool_covers (look_at);
  CREATE TABLE pool_covers_closed (cover_id TEXT PRIMARY KEY, block_number INTEGER NOT NULL) STRICT;
  -- Of the product that counts now: another one can take its place. Deadlines are on the registry's running time.
  CREATE TABLE pool_cover_terms (
    cover_id TEXT PRIMARY KEY, feed_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL, deadline_s INTEGER NOT NULL,
    min_eql INTEGER NOT NULL, accepts_provisional INTEGER NOT NULL, pays_any_reading INTEGER NOT NULL, block_number INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX pool_cover_terms_window ON pool_cover_terms (feed_id, from_s, to_s);
`

/** A cover has a row for each part of a basket, and for each fallback. The first version has no cutoff. */
export const poolPartsMigration = `
  ALTER TABLE pool_cover_terms RENAME TO single_terms;
  CREATE TABLE pool_cover_terms (
    cover_id TEXT NOT NULL, feed_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL, deadline_s INTEGER NOT NULL,
    min_eql INTEGER NOT NULL, accepts_provisional INTEGER NOT NULL, pays_any_reading INTEGER NOT NULL, block_number INTEGER NOT NULL,
    cutoff_at INTEGER, place INTEGER NOT NULL, PRIMARY KEY (cover_id, place)
  ) STRICT;
  INSERT INTO pool_cover_terms SELECT *, NULL, 0 FROM single_terms;
  DROP TABLE single_terms;
  CREATE INDEX pool_cover_terms_window ON pool_cover_terms (feed_id, from_s, to_s);
`

export interface PoolCoversOptions {
  /** The CoverPools contract. */
  pools: Hex
  registry: Hex
  fromBlock: number
  packs: Packs
  /** Whether the endpoint has lost other events. The contract has no list of its covers, so only this can show that some were missed. */
  isDoubted?: () => boolean
  log?: ServiceLog | undefined
  /** Left out, it makes its own. */
  follower?: SharedFollower | undefined
  /** Left out, it makes its own. */
  contract?: PoolsContract | undefined
}

const events = [
  getAbiItem({ abi: coverPoolsAbi, name: 'CoverBought' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'ProductReplaced' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'CoverClosed' }),
] as const

/** Covers whose terms are read in one pass. */
const MAX_TERMS = 500

interface TermsRow {
  feed_id: Hex
  from_s: number
  to_s: number
  deadline_s: number
  min_eql: number
  accepts_provisional: number
  pays_any_reading: number
  cutoff_at: number | null
}

/** One product of a cover. */
type Terms = Product & { from: number; to: number; deadline: number; cutoffAt: number | null }

const idText = (coverId: bigint) => toHex(coverId, { size: 32 })

export const countOpenCovers = (database: Store): number =>
  database.get<{ n: number }>('SELECT count(*) AS n FROM pool_covers WHERE look_at IS NOT NULL')?.n ?? 0

/** Adds covers that the contract's state calls open, and that no event has named. @returns how many were new */
export function addPoolCovers(database: Store, coverIds: readonly bigint[]): number {
  const add = (coverId: bigint) =>
    database.run(
      `INSERT INTO pool_covers SELECT ?1, 0, 0 WHERE ?1 NOT IN (SELECT cover_id FROM pool_covers_closed)
       ON CONFLICT DO NOTHING`,
      idText(coverId),
    ).changes
  return database.atomically(() => coverIds.filter(add).length)
}

/** The covers that pools with fixed offers have sold. One cover is that of all holders; its hash is its ID. */
export function createPoolCovers(chain: Chain, database: Store, options: PoolCoversOptions): Covers {
  const { pools, registry, fromBlock, packs, isDoubted = () => false, log } = options
  const contract = options.contract ?? openPoolsContract(pools)
  packs.watch(
    aepId =>
      void database.run(
        `UPDATE pool_covers SET look_at = 0 WHERE look_at IS NOT NULL AND cover_id IN (
           SELECT cover_id FROM pool_cover_terms AS terms JOIN packs ON packs.feed_id = terms.feed_id
             AND packs.from_s >= terms.from_s AND packs.to_s <= terms.to_s
           WHERE aep_id = ?)`,
        aepId,
      ),
  )

  const follower =
    options.follower ?? createSharedFollower(chain, database, { fromBlock, tasks: openTasks(database), isDoubted, log })
  follower.add({
    ...sourceOf('pool-covers', pools, events, ({ eventName, args, blockNumber }) => {
      const id = idText(args.coverId)
      const at = Number(blockNumber)
      if (eventName === 'CoverBought')
        database.run(
          `INSERT INTO pool_covers VALUES (?, ?, (SELECT 0 WHERE ? NOT IN (SELECT cover_id FROM pool_covers_closed)))
           ON CONFLICT DO NOTHING`,
          ...[id, at, id],
        )
      else if (eventName === 'ProductReplaced') {
        database.run('DELETE FROM pool_cover_terms WHERE cover_id = ?', id)
        database.run('UPDATE pool_covers SET look_at = 0 WHERE cover_id = ? AND look_at IS NOT NULL', id)
      } else {
        database.run('INSERT INTO pool_covers_closed VALUES (?, ?) ON CONFLICT DO NOTHING', id, at)
        database.run('UPDATE pool_covers SET look_at = NULL WHERE cover_id = ?', id)
      }
      return []
    }),
    forget(from) {
      database.run(
        'UPDATE pool_covers SET look_at = 0 WHERE cover_id IN (SELECT cover_id FROM pool_covers_closed WHERE block_number >= ?)',
        from,
      )
      for (const table of ['pool_covers', 'pool_covers_closed', 'pool_cover_terms'])
        database.run(`DELETE FROM ${table} WHERE block_number >= ?`, from)
    },
  })

  // These change packs without naming them.
  const holds = eventsOf(windowRegistryAbi, 'CommitteeHeld', 'CommitteeDiscredited')
  follower.add(
    sourceOf('committee-holds', registry, holds, () => {
      database.run('UPDATE pool_covers SET look_at = 0 WHERE look_at IS NOT NULL')
      return []
    }),
  )

  async function readFirstVersion(reader: BatchReader, coverId: bigint, time: RegistryTime): Promise<Terms[]> {
    const { productsAt: address } = await contract.deployment(reader)
    const { offer } = await reader.read<PoolCover>({
      address: pools,
      abi: coverPoolsAbi,
      functionName: 'coverOf',
      args: [coverId],
    })
    const { productId, from, to } = offer
    const product = await reader.read<Product>({
      address,
      abi: coverProductsAbi,
      functionName: 'productOf',
      args: [productId],
    })
    // Pauses since the pool was opened extend this: then the cover is looked at each day until it is over.
    const reportBy = to + product.reportSeconds - time.pausedSeconds
    const deadline = product.paysAnyReading ? reportBy + time.challengeSeconds + SETTLING_SECONDS : reportBy
    return [{ ...product, from, to, deadline, cutoffAt: null }]
  }

  async function readTerms(reader: BatchReader, coverId: bigint, time: RegistryTime): Promise<Terms[]> {
    if ((await contract.deployment(reader)).version === 1) return readFirstVersion(reader, coverId, time)
    const terms = await contract.termsOf(reader, coverId)
    return terms.products.map(one => ({ ...one, ...deadlines(one, terms.query) }))
  }

  /** Reads the terms that the database does not have. Those that cannot be read are asked again, and hold up no others. */
  async function learnTerms(head: Head): Promise<void> {
    const ids = database
      .all<{ cover_id: Hex }>(
        `SELECT cover_id FROM pool_covers
         WHERE look_at IS NOT NULL AND cover_id NOT IN (SELECT cover_id FROM pool_cover_terms) ORDER BY random() LIMIT ?`,
        MAX_TERMS,
      )
      .map(row => row.cover_id)
    if (ids.length === 0) return tellUnread(pools, 0)
    const reader = createBatchReader(chain, head)
    const time = await readRegistryTime(chain, head, registry)
    const found = await Promise.allSettled(ids.map(id => readTerms(reader, BigInt(id), time)))
    const failures = found.flatMap(one => (one.status === 'rejected' ? [one.reason] : []))
    database.atomically(() => {
      for (const [n, id] of ids.entries())
        for (const [place, terms] of found[n]?.status === 'fulfilled' ? found[n].value.entries() : [])
          database.run(
            'INSERT INTO pool_cover_terms VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING',
            id,
            terms.feedId,
            terms.from,
            terms.to,
            terms.deadline,
            terms.minEql,
            terms.acceptsProvisional ? 1 : 0,
            terms.paysAnyReading ? 1 : 0,
            Number(head.number),
            terms.cutoffAt,
            place,
          )
    })
    if (failures.some(isChainDown)) throw failures.find(isChainDown)
    if (failures.length > 0) log?.warn(errorFields(failures[0]), 'the terms of a cover could not be read')
    tellUnread(pools, failures.length)
  }

  /** Of a whole window all its packs; of any reading those that the product accepts. */
  function packsFor(terms: TermsRow): PackInHistory[] {
    const window = [terms.feed_id, terms.from_s, terms.to_s] as const
    if (terms.pays_any_reading === 0) return packs.ofWindow(...window)
    return packs.within(...window).filter(({ aepId }) => {
      const anchor = database.get<{ header: Hex }>('SELECT header FROM anchors WHERE aep_id = ?', aepId)
      if (!anchor) return false
      const product = { minEql: terms.min_eql, acceptsProvisional: terms.accepts_provisional === 1 }
      return isAccepted(product, unpackHeader(anchor.header))
    })
  }

  return {
    missing: () => [...follower.missing(), ...packs.missing()],
    async sync(head) {
      await packs.sync(head)
      await follower.sync(head)
      await learnTerms(head)
    },
    active: () => countOpenCovers(database),
    due: (nowSeconds, limit) =>
      database
        .all<{ cover_id: Hex }>(
          `SELECT cover_id FROM pool_covers JOIN pool_cover_terms USING (cover_id) WHERE look_at <= ? AND place = 0
           ORDER BY look_at LIMIT ?`,
          nowSeconds,
          limit,
        )
        .map(row => ({ policyId: BigInt(row.cover_id), pool: pools, coverHash: row.cover_id })),
    nextDueAt: nowSeconds =>
      database.get<{ at: number | null }>('SELECT min(look_at) AS at FROM pool_covers WHERE look_at > ?', nowSeconds)
        ?.at ?? undefined,
    partsOf: coverId =>
      database
        .all<TermsRow>('SELECT * FROM pool_cover_terms WHERE cover_id = ? ORDER BY place', coverId)
        .map(terms => ({ deadline: terms.deadline_s, cutoffAt: terms.cutoff_at ?? undefined, packs: packsFor(terms) })),
    lookAgain: times =>
      database.atomically(() => {
        for (const [coverId, at] of times)
          database.run(
            'UPDATE pool_covers SET look_at = ? WHERE cover_id = ? AND look_at IS NOT NULL',
            at,
            idText(coverId),
          )
      }),
  }
}
