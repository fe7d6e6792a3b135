/** The part of a payment member that stores lists, for each operator, in this process. It needs no chain. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { publishedMigration } from '@nexus/evidence/relayer/publish/ledger'
import type { MemberConfig } from '@nexus/payments/formats/config/bridge'
import { isPostgresUrl, openPostgres } from '@nexus/runtime/database/postgres'
import { openStore } from '@nexus/runtime/database/sqlite'
import { createServer } from '@nexus/runtime/http/server'
import { systemClock } from '@nexus/runtime/service/clock'
import { startService } from '@nexus/runtime/service/frame'
import { silentLog as log } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import type { Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { listBlobsMigration } from '../../services/payments/src/payouts/list-store/blobs.ts'
import { openMemberLists } from '../../services/payments/src/payouts/list-store/member.ts'
import type { ListDomain } from '../../services/payments/src/payouts/list-store/protocol.ts'
import { rateFilesMigration } from '../../services/payments/src/payouts/list-store/rate-files.ts'

const MIGRATIONS = [listBlobsMigration, publishedMigration, rateFilesMigration]

/** @param place a file, or the URL of a PostgreSQL database */
export const startListStore = (
  chain: ListDomain,
  key: Hex,
  place: string,
  settings: MemberConfig['lists'],
  port = 0,
  clock = systemClock,
) =>
  startService({ log }, async frame => {
    const store = frame.keep(
      'database',
      isPostgresUrl(place) ? openPostgres(place, 'nexus_lists', MIGRATIONS) : openStore(place, MIGRATIONS),
    )
    const lists = openMemberLists(
      { chain, providers: [], lists: settings },
      { store, account: privateKeyToAccount(key), log, clock },
    )
    const server = createServer(log, createMetrics('nexus_fiat_member'), {
      mostBodyBytes: 1_024,
      requestTimeoutMs: 60_000,
      mostConnections: 64,
      readiness: () => ({ ready: true }),
    })
    lists.serve(server, frame)
    return { store, lists, url: await frame.serve(server, { host: '127.0.0.1', port }) }
  })

/**
 * Give `urls` as a bridge's `members`, and as a manifest's `publicStores` and `listStores`.
 * @param operatorKeys of at least a quorum of the committee on chain
 * @param publishers a bridge's account, and `listKey(vault).address`
 */
export async function startListStores(
  chain: ListDomain,
  operatorKeys: readonly Hex[],
  publishers: readonly Hex[] = [],
) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-lists-'))
  const allowed = [...publishers]
  const start = (n: number, port?: number) =>
    startListStore(chain, operatorKeys[n] ?? '0x', path.join(folder, `${n}.db`), { publishers: allowed }, port)
  const running = await Promise.all(operatorKeys.map((_, n) => start(n)))
  const urls = running.map(({ url }) => url)
  return {
    urls,
    allow: (publisher: Hex) => void allowed.push(publisher),
    stop: async (n: number) => running[n]?.stop(),
    /** After `stop`, with the same URL and lists. */
    async start(n: number): Promise<void> {
      running[n] = await start(n, Number(new URL(`${urls[n]}`).port))
    },
    async close(): Promise<void> {
      await Promise.all(running.map(one => one.stop()))
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
export type ListStores = Awaited<ReturnType<typeof startListStores>>
