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
import { type EventClient, readEvents } from '@nexus/runtime/events/read'
import { createPublicClient, type Hex, type PublicClient } from 'viem'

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
/** An event that one endpoint has lost is so much late, if another has it. */
const COMPARE_MS = 600_000

const toJson = (event: object): string =>
  JSON.stringify(event, (_, value) => (typeof value === 'bigint' ? `${value}n` : value))
const fromJson = (text: string): TimedEvent =>
  JSON.parse(text, (_, value) =>
    typeof value === 'string' && /^\d+n$/.test(value) ? BigInt(value.slice(0, -1)) : value,
  )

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
  const stored = own.get<{ block_number: number }>('SELECT block_number FROM run_cursor WHERE contract = ?', address)
  // A cursor of another contract, with its events.
  if (!stored) for (const table of ['run_events', 'run_cursor']) own.run(`DELETE FROM ${table}`)
  let cursor = stored?.block_number ?? fromBlock - 1
  let events: TimedEvent[] = []
  let runs = new Map<Hex, FollowedRun>()
  let isLoaded = false
  let rereadAtMs = Number.NEGATIVE_INFINITY

  /** Up to this block, all endpoints were asked. After a start, one request looks back. */
  let comparedTo = cursor - config.logBlocks
  let comparedAtMs = Number.NEGATIVE_INFINITY

  /** @returns whether it found a new event */
  async function readRange(from: number, to: number, source: EventClient = client): Promise<boolean> {
    const logs = await readChain(() =>
      readEvents(source, { address, abi, fromBlock: BigInt(from), toBlock: BigInt(to), strict: true }),
    )
    const timeOf = blockTimes(chain)
    const rows: [block: number, logIndex: number, event: string][] = []
    for (const { eventName, args, blockNumber, transactionHash, logIndex } of logs) {
      const place = [Number(blockNumber), logIndex] as const
      if (own.get('SELECT log_index FROM run_events WHERE block_number = ? AND log_index = ?', ...place)) continue
      const at = eventName === 'Enrolled' ? 0 : await readChain(() => timeOf(blockNumber))
      rows.push([...place, toJson({ eventName, args, blockNumber, transactionHash, logIndex, at })])
    }
    if (rows.length > 0) isLoaded = false
    own.atomically(() => {
      for (const row of rows)
        own.run('INSERT OR IGNORE INTO run_events (block_number, log_index, event) VALUES (?, ?, ?)', ...row)
      own.run(
        'INSERT INTO run_cursor (contract, block_number) VALUES (?, ?) ON CONFLICT (contract) DO UPDATE SET block_number = excluded.block_number',
        address,
        Math.max(cursor, to),
      )
    })
    cursor = Math.max(cursor, to)
    return rows.length > 0
  }

  async function readBlocks(first: number, last: number): Promise<void> {
    for (let from = Math.max(fromBlock, first); from <= last; from += config.logBlocks)
      await readRange(from, Math.min(last, from + config.logBlocks - 1))
  }

  /** An endpoint that is behind can still have blocks that a reorg has replaced. */
  async function readIfSameChain(from: number, to: number, source: PublicClient): Promise<boolean> {
    const blockNumber = BigInt(to)
    const [final, its] = await Promise.all([client.getBlock({ blockNumber }), source.getBlock({ blockNumber })])
    if (its.hash !== final.hash) throw new Error(`an endpoint has another block ${to}`)
    return readRange(from, to, source)
  }

  /**
   * Asks every endpoint for the blocks that only one has answered. An endpoint that has lost its index reports no error, and the contract
   * has no count that would show a run whose opening is missing. After a failure, the same blocks are asked for the next time.
   */
  async function compareEndpoints(): Promise<void> {
    comparedAtMs = Date.now()
    const sources = chain.endpoints?.separately?.().map(transport => createPublicClient({ transport })) ?? []
    while (sources.length > 1 && comparedTo < cursor) {
      const from = Math.max(fromBlock, comparedTo + 1)
      const to = Math.min(cursor, from + config.logBlocks - 1)
      if (from > to) return
      const answers = await Promise.allSettled(sources.map(source => readIfSameChain(from, to, source)))
      if (answers.some(one => one.status === 'fulfilled' && one.value))
        chain.endpoints?.distrust('it lacks events of payout runs')
      if (answers.some(({ status }) => status === 'rejected')) return
      comparedTo = to
    }
  }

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
    return all.length > 0
  }

  /** An endpoint can lose events. This reads all of them again, at most once an hour. @returns whether it found any */
  async function reread(): Promise<boolean> {
    if (performance.now() - rereadAtMs < REREAD_MS) return false
    await readBlocks(fromBlock, cursor)
    rereadAtMs = performance.now()
    return load()
  }

  return {
    address,
    reread,
    /** @returns whether there is anything new */
    async sync(finalBlock: bigint): Promise<boolean> {
      if (finalBlock > cursor) await readBlocks(cursor + 1 - LATE_BLOCKS, Number(finalBlock))
      if (Math.abs(Date.now() - comparedAtMs) >= COMPARE_MS) await compareEndpoints()
      try {
        return load()
      } catch {
        // An event's run was missing.
        await compareEndpoints()
        return (await reread()) || load()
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
