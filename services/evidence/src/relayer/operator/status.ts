import { existsSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { connectChain, readChain, requireChainId } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import { addressIn } from '@nexus/runtime/keys/keystore'
import type { MeasuringReport } from '@nexus/runtime/unpaid/measuring'
import { COMPACT_EXTENSION, sharedFolder } from '../../aep/stored-pack.ts'
import type { RelayerConfig } from '../config.ts'
import { missedBy } from '../missed.ts'
import { doubtfulUpTo } from '../recovery.ts'
import { openBucketLedger } from '../s3/ledger.ts'
import { openState, type PackRecord } from '../state.ts'
import type { WitnessStatus } from '../witness.ts'
import { type CoverDeps, readCovers } from './covers.ts'
import { readWitnessStatuses } from './mirrors.ts'
import { withDatabaseCopy } from './snapshot.ts'

export interface FeedStatus {
  feedId: Hex
  /** The names of the largest open covers on it, and of the newest closed ones. They are strangers' texts. */
  covers: string[]
  /** Packs that this operator signed. */
  signed: number
  refused: number
  /** Packs that others anchored without it while it was in the committee. */
  missed: number
  waiting: number
  /** Of the latest anchor. */
  latestSequence: number
  /** Sequences up to this one are signed only with the receipts of peers, since the database was lost or restored; null for none. */
  unsignedUpTo: number | null
}

export interface OperatorStatus {
  operator: Hex
  balanceWei: bigint
  committee: { version: number; quorum: number; isMember: boolean } | null
  /** What each mirror needs of this operator, if the network has mirrors. It may stop only when none needs it. */
  mirrors?: WitnessStatus[]
  /** Since its database was lost or restored, the operator needs the receipts of peers for every new pack, until the chain is final. */
  isRecovering: boolean
  measuring: MeasuringReport
  feeds: FeedStatus[]
  waiting: { aepId: Hex; feedId: Hex; sequence: number; for: string }[]
  disk: { packs: number; packBytes: number; databaseBytes: number }
  /** With `packs.s3`: what the relayer has stored or listed there. The bucket is not asked. */
  bucket?: { url: string; packs: number; packBytes: number }
}

/** The packs that an operator signed, refused and missed: from a copy of its database, brought up to date with the chain. The relayer may be running. */
export async function statusOf(config: RelayerConfig, deps: CoverDeps = {}): Promise<OperatorStatus> {
  const operator = await addressIn(config.operator)
  const chain = connectChain(config.chain)
  await requireChainId(chain)
  const balanceWei = await readChain(() => chain.client.getBalance({ address: operator }))
  return withDatabaseCopy(config.databaseFile, async store => {
    const { registry: address, fromBlock } = config.chain
    const registry = createRegistry(chain, store, { address, fromBlock })
    await registry.sync()
    const configuration = registry.configuration()
    const memberOf = (version: number) => registry.configurationOf(version)?.operators.includes(operator) ?? false
    const missed = missedBy(operator, store, registry)
    const state = openState(store)
    const unjudged = state.received().flatMap(aepId => state.pack(aepId) ?? [])
    const unanchored = state.unanchored()
    const waiting = [...unjudged, ...unanchored]
    const { measuring, names } = await readCovers({ ...deps, config, chain, store, registry })
    const mirrors = await readWitnessStatuses({ config, chain, store, registry, operator })
    const { s3 } = config.packs
    const all = new Set([...(config.feeds ?? feedsIn(store))])
    return {
      operator,
      balanceWei,
      committee: configuration
        ? { version: configuration.version, quorum: configuration.quorum, isMember: memberOf(configuration.version) }
        : null,
      ...(mirrors && { mirrors }),
      isRecovering: doubtfulUpTo(store, '0x') === Number.POSITIVE_INFINITY,
      measuring,
      feeds: [...all].map(feedId => {
        const count = (sql: string) => store.get<{ n: number }>(sql, feedId)?.n ?? 0
        const doubtful = doubtfulUpTo(store, feedId)
        return {
          feedId,
          covers: [...(names.get(feedId) ?? [])],
          signed: count('SELECT count(*) AS n FROM commitments WHERE feed_id = ?'),
          refused: count(`SELECT count(*) AS n FROM packs WHERE state = 'refused' AND feed_id = ?`),
          missed: missed.filter(one => one.feedId === feedId).length,
          waiting: waiting.filter(({ report }) => report.feedId === feedId).length,
          latestSequence: count('SELECT coalesce(max(sequence), 0) AS n FROM anchors WHERE feed_id = ?'),
          unsignedUpTo: doubtful === 0 || !Number.isFinite(doubtful) ? null : doubtful,
        }
      }),
      waiting: waiting.map(pack => ({
        aepId: pack.aepId,
        feedId: pack.report.feedId,
        sequence: pack.report.sequence,
        for: pack.state === 'accepted' ? 'other operators, to anchor it' : reasonOf(pack),
      })),
      disk: diskOf(config),
      ...(s3 && { bucket: { url: s3.url, ...openBucketLedger(store, s3.url).totals() } }),
    }
  })
}

function diskOf({ storeDir, databaseFile }: RelayerConfig): OperatorStatus['disk'] {
  const list = (folder: string) => (existsSync(folder) ? readdirSync(folder).map(name => path.join(folder, name)) : [])
  const packs = list(storeDir).filter(file => ['.zip', COMPACT_EXTENSION].includes(path.extname(file)))
  const sizeOf = (file: string) => statSync(file, { throwIfNoEntry: false })?.size ?? 0 // removed meanwhile
  const packBytes = [...packs, ...list(sharedFolder(storeDir))].reduce((sum, file) => sum + sizeOf(file), 0)
  return { packs: packs.length, packBytes, databaseBytes: sizeOf(databaseFile) }
}

const feedsIn = (store: Store): Hex[] =>
  store.all<{ feed_id: Hex }>('SELECT feed_id FROM packs UNION SELECT feed_id FROM anchors').map(row => row.feed_id)

const reasonOf = ({ differences: [first] }: PackRecord): string =>
  first ? [first.check, first.mine, first.theirs].filter(Boolean).join(': ') : 'its turn to be checked'
