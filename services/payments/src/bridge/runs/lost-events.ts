/**
 * Finds the final events that an endpoint has lost. It reports no error for them, and the contract has no count that would show a run whose
 * opening is missing. So each endpoint is searched for events that the store lacks. Money moves by them, and a spare endpoint is not trusted:
 * an event counts only if another one has it in its receipt.
 */
import { hash } from 'node:crypto'
import { once } from 'node:events'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Chain } from '@nexus/runtime/chain/chain'
import { readEvents } from '@nexus/runtime/events/read'
import { createEndpoints, type Endpoints } from '@nexus/runtime/rpc/endpoints'
import { hostOf } from '@nexus/runtime/service/secrets'
import {
  type Abi,
  createPublicClient,
  custom,
  decodeEventLog,
  type Hex,
  isHash,
  type Log,
  type PublicClient,
} from 'viem'

/** An event that one endpoint has lost is so much late, if another has it. */
const COMPARE_MS = 600_000
/** Payments wait for a comparison, so it ends after this time. The next one goes on with the rest. */
const PATIENCE_MS = 30_000
/** An endpoint that has failed is not asked out of turn for this time. */
const PAUSE_MS = 120_000
/** This is the most that one endpoint may answer in one comparison. */
const MAX_CHARACTERS = 64_000_000
const DISPUTED = 'events-disputed'

type FinalLog = Log<bigint, number, false>
export type DecodedLog = Pick<FinalLog, 'blockNumber' | 'logIndex' | 'transactionHash'> & {
  eventName: string
  args: unknown
}

interface Range {
  from: number
  to: number
}

interface Source {
  /** It names the endpoint in the store, without the key in its URL. */
  id: string
  host: string
  /** The connection is its own, so that no failure of a comparison changes the endpoint in use. */
  connection: Endpoints
  /** Oldest first. The newest blocks are searched first, so that old ones which it refuses hold up nothing. */
  unsearched: Range[]
  listedTo: number
  failedAtMs: number
  /** The block of an event that only it reports. */
  disputedAt?: number
}

interface Comparison {
  address: Hex
  abi: Abi
  isKnown(log: Pick<FinalLog, 'blockNumber' | 'logIndex'>): boolean
  keep(logs: readonly DecodedLog[]): Promise<void>
  /** @returns the block up to which an endpoint was searched */
  readSearchedTo(id: string): number
  saveSearchedTo(id: string, block: number): void
}

/** An endpoint can add fields to a log, even `args`. Only these are compared, and nothing else is used. */
const describeLog = ({ address, blockHash, blockNumber, logIndex, topics, data }: FinalLog): string =>
  JSON.stringify([address, blockHash, `${blockNumber}`, logIndex, topics, data]).toLowerCase()

/** Makes the client of one comparison. It stops asking when its time or its room is used up. */
function connect({ connection, host }: Source, signal: AbortSignal): PublicClient {
  let room = MAX_CHARACTERS
  async function request(call: { method: string }): Promise<unknown> {
    const [transport] = connection.separately?.() ?? []
    if (!transport || signal.aborted || room < 0) throw new Error(`${host} is not asked any more in this comparison`)
    const answer = await transport({}).request(call)
    room -= JSON.stringify(answer).length
    return answer
  }
  return createPublicClient({ transport: custom({ request }, { retryCount: 0 }) })
}

function listNewBlocks(source: Source, finalBlock: number): void {
  if (finalBlock <= source.listedTo) return
  const newest = source.unsearched.at(-1)
  if (newest?.to === source.listedTo) newest.to = finalBlock
  else source.unsearched.push({ from: source.listedTo + 1, to: finalBlock })
  source.listedTo = finalBlock
}

/** @returns a function that compares the blocks up to a final one. With `isUrgent`, it compares the new ones without waiting for its turn */
export function compareEndpoints({ client, config, endpoints }: Chain, comparison: Comparison) {
  const { address, abi, isKnown, keep, readSearchedTo, saveSearchedTo } = comparison
  const urls = endpoints && config.rpcUrls.length > 1 ? config.rpcUrls : []
  const sources = urls.map((url): Source => {
    const id = hash('sha256', url).slice(0, 16)
    const connection = createEndpoints({ ...config, rpcUrls: [url] })
    return { id, host: hostOf(url), connection, unsearched: [], listedTo: readSearchedTo(id), failedAtMs: 0 }
  })
  let comparedAtMs = 0

  const readHash = async (from: PublicClient, block: number | bigint) =>
    (await from.getBlock({ blockNumber: BigInt(block) })).hash

  /** A witness that is behind can have the receipt from a block that a reorg has replaced. */
  async function isWitnessed(log: FinalLog, witnesses: readonly PublicClient[]): Promise<boolean> {
    if (!isHash(log.transactionHash) || log.blockHash !== (await readHash(client, log.blockNumber))) return false
    const confirm = async (witness: PublicClient) => {
      const { logs } = await witness.getTransactionReceipt({ hash: log.transactionHash })
      if (!logs.some(its => describeLog(its) === describeLog(log))) throw new Error('the receipt lacks the event')
      return true
    }
    return Promise.any(witnesses.map(confirm)).catch(() => false)
  }

  /** Keeps the events of a range that the store lacks. @returns the first that has no witness */
  async function searchRange(reader: PublicClient, witnesses: readonly PublicClient[], { from, to }: Range) {
    const filter = { address, abi, fromBlock: BigInt(from), toBlock: BigInt(to), strict: true }
    for (const log of await readEvents(reader, filter)) {
      const { blockNumber, logIndex, topics, data } = log
      const isAsked = blockNumber >= from && blockNumber <= to && log.address.toLowerCase() === address.toLowerCase()
      if (!isAsked || isKnown(log)) continue
      if (!(await isWitnessed(log, witnesses))) return log
      const { eventName, args } = decodeEventLog({ abi, topics, data })
      const transactionHash = log.transactionHash.toLowerCase() as Hex // it is a hash
      await keep([{ eventName: `${eventName}`, args, blockNumber, logIndex, transactionHash }])
    }
    return undefined
  }

  /** @param floor the search ends above this block */
  async function search(
    source: Source,
    readers: ReadonlyMap<Source, PublicClient>,
    floor: number,
    signal: AbortSignal,
  ) {
    const { unsearched, host } = source
    const reader = readers.get(source) as PublicClient // each has one
    const witnesses = [...readers.values()].filter(one => one !== reader)
    // An endpoint that is behind reports no error for blocks that it lacks.
    const [final, its] = await Promise.all([client, reader].map(one => readHash(one, source.listedTo)))
    if (its !== final) return
    for (let newest = unsearched.at(-1); newest && newest.to > floor; newest = unsearched.at(-1)) {
      const range = { from: Math.max(newest.from, newest.to - config.logBlocks + 1), to: newest.to }
      const disputed = await searchRange(reader, witnesses, range)
      if (signal.aborted) return // the next comparison may have begun
      if (disputed) {
        source.disputedAt = Number(disputed.blockNumber)
        const message = `${host} reports an event of payout runs in block ${source.disputedAt}, and no other endpoint confirms it, so it does not count`
        raiseAlarm({ code: DISPUTED, subject: host, message })
        return
      }
      const { disputedAt = -1 } = source
      if (range.from <= disputedAt && disputedAt <= range.to) clearAlarm(DISPUTED, host)
      source.failedAtMs = 0
      if (range.from > newest.from) newest.to = range.from - 1
      else unsearched.pop()
      if (unsearched.length === 0) saveSearchedTo(source.id, source.listedTo)
    }
  }

  return async (finalBlock: number, { isUrgent = false } = {}): Promise<void> => {
    const nowMs = Date.now()
    const isDue = Math.abs(nowMs - comparedAtMs) >= COMPARE_MS
    if (sources.length === 0 || !(isDue || isUrgent)) return
    if (isDue) comparedAtMs = nowMs
    const signal = AbortSignal.timeout(PATIENCE_MS)
    const readers = new Map(sources.map(source => [source, connect(source, signal)]))
    const searches = sources.map(async source => {
      if (!isDue && Math.abs(nowMs - source.failedAtMs) < PAUSE_MS) return
      const floor = isDue ? -1 : source.listedTo
      listNewBlocks(source, finalBlock)
      if ((source.unsearched.at(-1)?.to ?? -1) <= floor) return
      source.failedAtMs = nowMs
      await search(source, readers, floor, signal)
    })
    // What has failed stays unsearched, and holds up no other endpoint.
    await Promise.race([Promise.allSettled(searches), once(signal, 'abort')])
  }
}
