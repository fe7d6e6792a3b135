/** The final events of PayoutRuns, in a bridge's or member's own store. They grow with batches and runs, and never with people. */
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { RUN_EVENTS, type RunEvent, type RunRecord } from '@nexus/cover/runs/history'
import type { ListSource } from '@nexus/cover/runs/list'
import { openRuns } from '@nexus/cover/runs/reader'
import type { RunsView } from '@nexus/cover/runs/view'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import { blockTimes } from '@nexus/runtime/chain/reader'
import type { Store } from '@nexus/runtime/database/sqlite'
import { LATE_BLOCKS } from '@nexus/runtime/events/follow'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { compareEndpoints, type DecodedLog } from './lost-events.ts'

/** `at`: the block's time, in unix seconds; 0 for an enrolment. */
export type TimedEvent = RunEvent & { at: number }

/** A run at the last final block. The same object serves until the run has another event. */
export interface FollowedRun extends RunRecord {
  events: readonly TimedEvent[]
}

const FOLLOWED = [...RUN_EVENTS, 'RunReported', 'RunBondReleased']
const abi = payoutRunsAbi.filter(item => item.type === 'event' && FOLLOWED.includes(item.name))
/** A stranger's wrong run is a reason to read everything again, so that must be rare. */
const REREAD_MS = 3_600_000

const toJson = (event: object): string =>
  JSON.stringify(event, (_, value) => (typeof value === 'bigint' ? `${value}n` : value))
const fromJson = (text: string): TimedEvent =>
  JSON.parse(text, (_, value) =>
    typeof value === 'string' && /^\d+n$/.test(value) ? BigInt(value.slice(0, -1)) : value,
  )

const readCursor = (own: Store, key: string): number | undefined =>
  own.get<{ block_number: number }>('SELECT block_number FROM run_cursor WHERE contract = ?', key)?.block_number

function saveCursor(own: Store, key: string, block: number): void {
  own.run(
    'INSERT INTO run_cursor (contract, block_number) VALUES (?, ?) ON CONFLICT (contract) DO UPDATE SET block_number = excluded.block_number',
    key,
    block,
  )
}

export const openAssetsOf = ({ run, paidAssets, returnedAssets }: RunRecord): bigint =>
  run.assets - paidAssets - returnedAssets

/** Whether the contract holds nothing of the run any more. Only a late reversal can still change it. */
export const isFinished = (record: FollowedRun): boolean =>
  record.returnedAssets === record.run.assets ||
  (openAssetsOf(record) === 0n && record.events.some(({ eventName }) => eventName === 'RunBondReleased'))

interface Options {
  payoutRuns: Hex
  fromBlock: number
  lists: ListSource
}

export function followRuns(chain: Chain, own: Store, { payoutRuns: address, fromBlock, lists }: Options) {
  const { client, config } = chain
  const reader = openRuns({ client, chainId: config.chainId, payoutRuns: address, fromBlock: BigInt(fromBlock), lists })
  const stored = readCursor(own, address)
  // A cursor of another contract, with its events.
  if (stored === undefined) for (const table of ['run_events', 'run_cursor']) own.run(`DELETE FROM ${table}`)
  let cursor = stored ?? fromBlock - 1
  let events: TimedEvent[] = []
  let runs = new Map<Hex, FollowedRun>()
  let isLoaded = false
  let rereadAtMs = Number.NEGATIVE_INFINITY
  /** How many events were found in blocks that had been read, and how many of these the runs show. */
  const repairs = { found: 0, loaded: 0 }

  const isKnown = ({ blockNumber, logIndex }: Pick<DecodedLog, 'blockNumber' | 'logIndex'>): boolean =>
    own.get('SELECT 1 FROM run_events WHERE block_number = ? AND log_index = ?', Number(blockNumber), logIndex) !==
    undefined

  /** @param to the last block that is read now */
  async function keep(logs: readonly DecodedLog[], to = cursor): Promise<void> {
    const timeOf = blockTimes(chain)
    const rows: [block: number, logIndex: number, event: string][] = []
    for (const { eventName, args, blockNumber, transactionHash, logIndex } of logs) {
      const at = eventName === 'Enrolled' ? 0 : await readChain(() => timeOf(blockNumber))
      rows.push([
        Number(blockNumber),
        logIndex,
        toJson({ eventName, args, blockNumber, transactionHash, logIndex, at }),
      ])
    }
    if (rows.length > 0) isLoaded = false
    own.atomically(() => {
      for (const row of rows)
        own.run('INSERT OR IGNORE INTO run_events (block_number, log_index, event) VALUES (?, ?, ?)', ...row)
      saveCursor(own, address, Math.max(cursor, to))
    })
    repairs.found += rows.filter(([block]) => block <= cursor).length
    cursor = Math.max(cursor, to)
  }

  async function readBlocks(first: number, last: number): Promise<void> {
    for (let from = Math.max(fromBlock, first); from <= last; from += config.logBlocks) {
      const to = Math.min(last, from + config.logBlocks - 1)
      const logs = await readChain(() =>
        readEvents(client, { address, abi, fromBlock: BigInt(from), toBlock: BigInt(to), strict: true }),
      )
      await keep(
        logs.filter(log => !isKnown(log)),
        to,
      )
    }
  }

  const compare = compareEndpoints(chain, {
    address,
    abi,
    isKnown,
    keep,
    readSearchedTo: id => readCursor(own, `${address} ${id}`) ?? fromBlock - 1,
    saveSearchedTo: (id, block) => saveCursor(own, `${address} ${id}`, block),
  })

  /** @returns whether there is anything new */
  function load(): boolean {
    if (isLoaded) return false
    const rows = own.all<{ event: string }>('SELECT event FROM run_events ORDER BY block_number, log_index')
    const all = rows.map(({ event }) => fromJson(event))
    const byRun = Map.groupBy(all, ({ args }) => (args && 'runId' in args ? args.runId : undefined))
    runs = new Map(
      Array.from(reader.view(all).runs, ([runId, record]) => {
        const [before, its = []] = [runs.get(runId), byRun.get(runId)]
        return [runId, before?.events.length === its.length ? before : { ...record, events: its }]
      }),
    )
    events = all
    isLoaded = true
    repairs.loaded = repairs.found
    return all.length > 0
  }

  /** An endpoint can lose events. This asks the others, and at most once an hour reads all again. @returns whether it found any */
  async function reread(): Promise<boolean> {
    await compare(cursor, { isUrgent: true })
    if (performance.now() - rereadAtMs >= REREAD_MS) {
      await readBlocks(fromBlock, cursor)
      rereadAtMs = performance.now()
    }
    return load()
  }

  return {
    address,
    reread,
    /** It grows whenever a lost event is found. What was concluded before may then be wrong. */
    countRepairs: (): number => repairs.loaded,
    /** @returns whether there is anything new */
    async sync(finalBlock: bigint): Promise<boolean> {
      if (finalBlock > cursor) await readBlocks(cursor + 1 - LATE_BLOCKS, Number(finalBlock))
      await compare(cursor)
      try {
        return load()
      } catch {
        return reread() // an event's run was missing
      }
    },
    find: (runId: Hex): FollowedRun | undefined => runs.get(runId),
    /** Oldest first. @param providers in lower case */
    list: (...providers: string[]): FollowedRun[] =>
      [...runs.values()].filter(({ run }) => providers.includes(run.provider.toLowerCase())),
    /** A new one, which tries again to read the lists that an earlier one could not. */
    view: (): RunsView => reader.view(events),
    /** At the latest block. */
    readProgress: (runId: Hex) =>
      readChain(() => client.readContract({ address, abi: payoutRunsAbi, functionName: 'progressOf', args: [runId] })),
  }
}
export type FollowedRuns = ReturnType<typeof followRuns>
