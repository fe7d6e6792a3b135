import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { erc20Abi, getAbiItem, type Log } from 'viem'
import { type Chain, readChain } from '../chain/chain.ts'
import type { Store } from '../database/sqlite.ts'
import { stepOf } from '../events/follow.ts'
import { readEvents } from '../events/read.ts'
import { type CoverContracts, poolContractsOf } from './config.ts'

/** For the service's own database, after `followMigration`. */
export const unpaidMigration = `
  CREATE TABLE cover_events (
    block_number INTEGER NOT NULL, log_index INTEGER NOT NULL, contract TEXT NOT NULL, kind TEXT NOT NULL, id TEXT NOT NULL,
    value TEXT NOT NULL, PRIMARY KEY (block_number, log_index)
  ) STRICT;
  CREATE INDEX cover_events_id ON cover_events (contract, kind, id);
`

const events = [
  getAbiItem({ abi: policyBookAbi, name: 'PolicyBound' }),
  getAbiItem({ abi: coverBookAbi, name: 'CoverBound' }),
  getAbiItem({ abi: coverBookAbi, name: 'PoolListed' }), // the same in both books
  getAbiItem({ abi: coverPoolsAbi, name: 'PoolOpened' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'CoverBought' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'CoverClosed' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'Collected' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepDisputed' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepVoided' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepMarkedFalse' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'PackListed' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'ConfigurationAnnounced' }),
] as const

type Kind = 'pool' | 'policy' | 'collected' | 'gift' | 'pack' | 'doubted' | 'false' | 'committee'

/** The low 16 bits of a token of CoverPools are its place in its pool. */
const poolIdOf = (id: bigint) => `${(id >> 16n) << 16n}`
export const windowKey = ({ feedId, from, to }: { feedId: Hex; from: number; to: number }) => `${feedId} ${from} ${to}`

function rowOf({
  eventName,
  args,
}: Log<bigint, number, false, undefined, true, typeof events>): [Kind, string, string] {
  switch (eventName) {
    case 'PolicyBound':
    case 'CoverBound':
      return ['policy', `${args.policyId}`, '']
    case 'PoolListed':
      return ['pool', args.pool.toLowerCase(), '']
    case 'PoolOpened':
      return ['pool', `${args.poolId}`, '']
    case 'CoverBought':
    case 'CoverClosed':
      return ['pool', poolIdOf(args.coverId), '']
    case 'Collected':
      return ['collected', poolIdOf(args.id), `${args.assets}`]
    case 'PackListed':
      return ['pack', windowKey(args), `${args.aepId} ${args.listedAt}`]
    case 'AepDisputed':
    case 'AepVoided':
      return ['doubted', args.aepId, '']
    case 'AepMarkedFalse':
      return ['false', args.aepId, '']
    case 'ConfigurationAnnounced':
      return ['committee', `${args.configVersion}`, '']
  }
}

export type EventsOptions = CoverContracts & { registry: Hex; fromBlock: number }
export type CoverEvents = ReturnType<typeof openCoverEvents>

const CURSOR = 'cover-events'
/** Late events and reorganisations are within so many blocks. */
export const RECENT_BLOCKS = 128

/** The events that name pools, covers and packs. One request reads them for all contracts, and each block is read once. */
export function openCoverEvents({ client, config }: Chain, store: Store, options: EventsOptions, signal: AbortSignal) {
  const { registry, policyBook, covers, fromBlock } = options
  const pools = poolContractsOf(options)
  const address = [registry, policyBook, covers?.book, ...pools].flatMap(one => one ?? [])
  // Stored gifts to a network's first pools name no receiver.
  const giftId = (to: Hex) => (to === pools[0] ? '' : to)

  const keep = (log: Pick<Log<bigint, number, false>, 'blockNumber' | 'logIndex' | 'address'>, row: string[]) =>
    store.run(
      'INSERT OR REPLACE INTO cover_events VALUES (?, ?, ?, ?, ?, ?)',
      ...[log.blockNumber, log.logIndex, log.address.toLowerCase(), ...row],
    )

  function* ranges(first: number, last: number, step = config.logBlocks) {
    for (let from = Math.max(first, fromBlock); from <= last; from += step) {
      signal.throwIfAborted()
      yield { fromBlock: BigInt(from), toBlock: BigInt(Math.min(last, from + step - 1)) }
    }
  }
  const logsOf = (range: { fromBlock: bigint; toBlock: bigint }) =>
    readChain(() => readEvents(client, { address, abi: events, ...range, strict: true }))
  const cursor = () =>
    store.get<{ n: number }>('SELECT block_number AS n FROM followed WHERE name = ?', CURSOR)?.n ?? -1

  return {
    /** The last block that was read. */
    cursor,
    /** The IDs that a contract's events have named since this block, or shortly before it. */
    namedSince: (contract: Hex, block: number): string[] =>
      store
        .all<{ id: string }>(
          'SELECT DISTINCT id FROM cover_events WHERE block_number > ? AND +contract = ?', // by the blocks' index
          block - RECENT_BLOCKS,
          contract,
        )
        .map(({ id }) => id),
    /** Reads up to a block. @param again so many blocks before it are read again, since a reorganisation may have changed them */
    async sync(last: number, again = 0): Promise<void> {
      const first = Math.max(fromBlock, Math.min(cursor(), last) + 1 - again)
      for (const range of ranges(first, last, stepOf(config.logBlocks, last - first))) {
        const logs = await logsOf(range)
        store.atomically(() => {
          store.run('DELETE FROM cover_events WHERE block_number >= ?', range.fromBlock)
          for (const log of logs) keep(log, rowOf(log))
          store.run('INSERT OR REPLACE INTO followed VALUES (?, ?)', CURSOR, range.toBlock)
        })
      }
    },
    /** Adds events that were missed, and takes none away: the endpoint may have lost old ones. */
    async add(first: number, last: number): Promise<void> {
      for (const range of ranges(first, last)) {
        const logs = await logsOf(range)
        store.atomically(() => {
          for (const log of logs) keep(log, rowOf(log))
        })
      }
    },
    /** Finds tokens that somebody sent to a contract without calling it. They belong to no pool. */
    async addGifts(first: number, last: number, tokens: readonly Hex[], to: Hex): Promise<void> {
      const transfers = { abi: erc20Abi, eventName: 'Transfer', args: { to } } as const
      for (const range of ranges(first, last)) {
        const sent = await readChain(() =>
          readEvents(client, { ...transfers, address: [...tokens], ...range, strict: true }),
        )
        const own =
          sent.length === 0
            ? []
            : await readChain(() => readEvents(client, { address: to, abi: coverPoolsAbi, ...range }))
        const calls = new Set(own.map(({ transactionHash }) => transactionHash))
        for (const log of sent.filter(({ transactionHash }) => !calls.has(transactionHash))) {
          // The receipt decides: an endpoint may have left out events.
          const { logs } = await readChain(() => client.getTransactionReceipt({ hash: log.transactionHash }))
          if (!logs.some(one => one.address.toLowerCase() === to)) keep(log, ['gift', giftId(to), `${log.args.value}`])
        }
      }
    },
    gifts(token: Hex, to: Hex): string[] {
      return this.values(token, 'gift', giftId(to))
    },
    ids: (contract: Hex, kind: Kind): string[] =>
      store
        .all<{ id: string }>('SELECT DISTINCT id FROM cover_events WHERE contract = ? AND kind = ?', contract, kind)
        .map(({ id }) => id),
    firstBlock: (contract: Hex, kind: Kind, id: string): number =>
      store.get<{ n: number | null }>(
        'SELECT min(block_number) AS n FROM cover_events WHERE contract = ? AND kind = ? AND id = ?',
        contract,
        kind,
        id,
      )?.n ?? Number.MAX_SAFE_INTEGER,
    /** In the order of the chain. */
    values: (contract: Hex, kind: Kind, id: string): string[] =>
      store
        .all<{ value: string }>(
          'SELECT value FROM cover_events WHERE contract = ? AND kind = ? AND id = ? ORDER BY block_number, log_index',
          ...[contract, kind, id],
        )
        .map(({ value }) => value),
  }
}
