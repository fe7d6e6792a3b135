import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { type Chain, type Head, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { createFollower, type Followed } from '@nexus/runtime/events/follow'
import { readEvents } from '@nexus/runtime/events/read'
import type { Log as ServiceLog } from '@nexus/runtime/service/log'
import { getAbiItem, type Log } from 'viem'
import type { PackInHistory } from './when.ts'

/** The history of each window, as last seen. Its tables are those of `coversMigration`. */
export interface Packs {
  /** @throws NexusError `chain-unavailable`, retryable */
  sync(head: Head): Promise<void>
  /** Events that an endpoint has lost, in words: the registry knows of them. Empty when all is well. */
  missing(): readonly string[]
  /** In the order in which they were anchored. */
  ofWindow(feedId: Hex, from: number, to: number): PackInHistory[]
  /** Of this window and of those inside it, in the same order. */
  within(feedId: Hex, from: number, to: number): PackInHistory[]
  /** Packs whose dispute is open at this time, in unix seconds. */
  disputed(nowSeconds: number): Hex[]
  /** Calls back with each pack that is new, or that became final, disputed or void. */
  watch(changed: (aepId: Hex) => void): void
}

export interface PacksOptions {
  registry: Hex
  fromBlock: number
  /** Told of events that an endpoint lost. */
  log?: ServiceLog | undefined
}

const events = [
  getAbiItem({ abi: windowRegistryAbi, name: 'PackListed' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepAnchored' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepDisputed' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'DisputeExtended' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepUpheld' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepVoided' }),
] as const
type PackLog = Log<bigint, number, false, undefined, true, typeof events>

/** The history of one window, as the contracts take it. */
export const storedHistory = (database: Store, { feedId, from, to }: { feedId: Hex; from: number; to: number }) =>
  database.all<Pick<PackInHistory, 'aepId' | 'listedAt'>>(
    `SELECT aep_id AS aepId, listed_at AS listedAt FROM packs WHERE feed_id = ? AND from_s = ? AND to_s = ?
     ORDER BY block_number, log_index`,
    feedId,
    from,
    to,
  )

export function createPacks(chain: Chain, database: Store, { registry, fromBlock, log }: PacksOptions): Packs {
  const watchers: ((aepId: Hex) => void)[] = []
  const count = (table: 'anchors' | 'packs') =>
    database.get<{ n: number }>(`SELECT count(*) AS n FROM ${table}`)?.n ?? 0

  const followed: Followed<PackLog> = {
    name: 'packs',
    fromBlock,
    read: (from, to) =>
      readChain(() =>
        readEvents(chain.client, { address: registry, abi: events, fromBlock: from, toBlock: to, strict: true }),
      ),
    forget(from) {
      for (const table of ['packs', 'pack_ends']) database.run(`DELETE FROM ${table} WHERE block_number >= ?`, from)
    },
    apply({ eventName, args, blockNumber, logIndex }) {
      const at = [Number(blockNumber), logIndex] as const
      const { changes } =
        eventName === 'PackListed'
          ? database.run(
              'INSERT INTO packs VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING',
              ...[args.aepId, args.feedId, args.from, args.to, args.listedAt, ...at],
            )
          : database.run(
              'INSERT INTO pack_ends VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING',
              args.aepId,
              'finalAt' in args ? args.finalAt : 'upheldAt' in args ? args.upheldAt : null,
              ...at,
            )
      if (changes > 0) for (const changed of watchers) changed(args.aepId)
    },
    // each anchor is a pack in the history of its window
    async missing() {
      const unlisted = count('anchors') - count('packs')
      return unlisted > 0 ? [`the listing of ${unlisted} packs`] : []
    },
  }
  // Earlier keepers followed packs together with covers. Reading them again could lose those that an endpoint no longer gives.
  database.run(
    `INSERT INTO followed SELECT 'packs', block_number FROM followed WHERE name = 'covers' ON CONFLICT DO NOTHING`,
  )
  const follower = createFollower(chain, database, followed, { log })

  const ends = 'SELECT json_group_array(final_at) FROM pack_ends WHERE aep_id = packs.aep_id AND final_at IS NOT NULL'
  const select = (where: string, feedId: Hex, from: number, to: number): PackInHistory[] =>
    database
      .all<{ aep_id: Hex; listed_at: number; ends: string }>(
        `SELECT aep_id, listed_at, (${ends}) AS ends FROM packs WHERE feed_id = ? AND ${where}
         ORDER BY block_number, log_index`,
        ...[feedId, from, to],
      )
      .map(row => ({ aepId: row.aep_id, listedAt: row.listed_at, finalAt: JSON.parse(row.ends) as number[] }))

  return {
    missing: follower.missing,
    async sync(head) {
      await follower.sync(head)
    },
    ofWindow: (feedId, from, to) => select('from_s = ? AND to_s = ?', feedId, from, to),
    within: (feedId, from, to) => select('from_s >= ? AND to_s <= ?', feedId, from, to),
    // The anchoring writes a pack's first end, a dispute its second, and a ruling one without a time.
    disputed: nowSeconds =>
      database
        .all<{ aep_id: Hex }>(
          'SELECT aep_id FROM pack_ends GROUP BY aep_id HAVING count(*) > 1 AND count(final_at) = count(*) AND max(final_at) > ?',
          nowSeconds,
        )
        .map(row => row.aep_id),
    watch: changed => void watchers.push(changed),
  }
}
