import { max, min } from '@nexus/kit/bigint'
import { tryAgainError } from '@nexus/kit/errors'
import { isRefusal, wordsOf } from '../rpc/failures.ts'
import { type Retrying, sendWithRetries } from '../rpc/retry.ts'
import type { Blocks } from './logs.ts'

/** As nodes take it: nothing, or one of several, at each place. */
export interface EventFilter {
  address?: string | readonly string[] | undefined
  topics?: readonly (string | readonly string[] | null)[] | undefined
}

export interface RpcEvent {
  address: string
  topics: readonly string[]
  blockNumber: string
  logIndex: string
}

interface EventsCheck extends Retrying {
  host: string
}

/** Makes whole what one endpoint gave of some blocks. @throws NexusError `events-missing` when that cannot be done */
export type CompleteEvents = (
  filter: EventFilter,
  blocks: Blocks,
  events: readonly RpcEvent[],
) => Promise<readonly RpcEvent[]>

interface Header {
  number: string
  hash: string
  logsBloom?: string
  transactions: readonly string[]
}

/** So many blocks an endpoint's events may be behind its head, and still be completed. */
const LATE_BLOCKS = 128n
const FIRST_BLOCKS = 16n
const HEADERS_AT_ONCE = 16

const hex = (block: bigint) => `0x${block.toString(16)}`
const hasEvents = ({ logsBloom }: Header) => /[1-9a-f]/i.test((logsBloom ?? '0x').slice(2))
const range = (from: bigint, to: bigint) => Array.from({ length: Number(to - from) + 1 }, (_, n) => from + BigInt(n))

/** @throws NexusError `block-missing` when the node does not have the block */
async function headerOf(check: EventsCheck, block: bigint): Promise<Header> {
  const { host } = check
  let words = 'no such block'
  const header = await sendWithRetries(check, 'eth_getBlockByNumber', [hex(block), false]).catch(error => {
    if (!isRefusal(error)) throw error
    words = wordsOf(error)
  })
  if (header) return header as Header // as the method is specified
  throw tryAgainError(
    'block-missing',
    `${host} does not have block ${block} (${words}): name an endpoint that keeps all blocks since the deployment, and the manifest, which says when that was`,
    { host, block: Number(block) },
  )
}

/** Few first: the search mostly ends there. A header that is never reached may be missing. */
async function* headersOf(check: EventsCheck, blocks: readonly bigint[]): AsyncGenerator<Header> {
  for (
    let first = 0, atOnce = 1;
    first < blocks.length;
    first += atOnce, atOnce = Math.min(3 * atOnce, HEADERS_AT_ONCE)
  ) {
    const some = blocks.slice(first, first + atOnce)
    for (const header of await Promise.allSettled(some.map(block => headerOf(check, block)))) {
      if (header.status === 'rejected') throw header.reason
      yield header.value
    }
  }
}

const unlessMissing = (error: { code?: unknown }): undefined => {
  if (error.code !== 'block-missing') throw error
}

/** The first of these blocks whose header says that it has events. */
async function firstWithEvents(check: EventsCheck, blocks: readonly bigint[]): Promise<Header | undefined> {
  const search = async (some: readonly bigint[]) => {
    for await (const header of headersOf(check, some)) if (hasEvents(header)) return header
    return undefined
  }
  return (await search(blocks.slice(0, 1))) ?? search(await withoutIdle(check, blocks.slice(1)))
}

/** Leaves out those of some consecutive blocks that used no gas. On a quiet chain, one request replaces one for each header. */
async function withoutIdle({ send }: EventsCheck, blocks: readonly bigint[]): Promise<readonly bigint[]> {
  if (blocks.length < 4) return blocks
  const [oldest, newest] = [blocks.reduce(min), blocks.reduce(max)]
  const history = await send('eth_feeHistory', [hex(BigInt(blocks.length)), hex(newest), []]).catch(() => null) // headers tell it too
  const { oldestBlock, gasUsedRatio } = (history ?? {}) as { oldestBlock?: string; gasUsedRatio?: unknown[] }
  if (oldestBlock !== hex(oldest) || gasUsedRatio?.length !== blocks.length) return blocks
  return blocks.filter(block => gasUsedRatio[Number(block - oldest)] !== 0)
}

/** Whether an endpoint gives events of a block whose header says that it has some. */
async function givesEvents(check: EventsCheck, { number }: Header): Promise<boolean> {
  const events = (await sendWithRetries(check, 'eth_getLogs', [{ fromBlock: number, toBlock: number }])) as unknown[]
  return events.length > 0
}

/** @throws NexusError `events-missing` for the first of these blocks that has events, when the endpoint gives none of them */
async function requireEvents(check: EventsCheck, blocks: readonly bigint[]): Promise<void> {
  const header = await firstWithEvents(check, blocks)
  if (!header || (await givesEvents(check, header))) return
  const { host } = check
  const block = Number(header.number)
  throw tryAgainError(
    'events-missing',
    `${host} gives no events of block ${block}, though there are some: name an endpoint that keeps all events, such as an archive node's`,
    { host, block },
  )
}

/** Some nodes have no events of old blocks and answer as if nothing had happened. */
const requireFirstEvents = (check: EventsCheck, { from, to }: Blocks): Promise<void> =>
  requireEvents(check, range(from, min(to, from + FIRST_BLOCKS - 1n)))

/**
 * Whether the endpoint is seen to have the events of all blocks from the last of these starts on. Nodes prune the oldest events first,
 * so it is enough that it gives those of the first block with events after any start. False where the blocks there have none.
 * @param firsts remembers that block for each start, which spares the next call the search
 */
export async function keepsEventsFrom(
  check: EventsCheck,
  starts: readonly bigint[],
  last: bigint,
  firsts = new Map<bigint, bigint>(),
): Promise<boolean> {
  for (const start of starts) {
    const blocks = range(firsts.get(start) ?? start, min(last, start + FIRST_BLOCKS - 1n))
    const header = await firstWithEvents(check, blocks).catch(unlessMissing)
    if (header) {
      firsts.set(start, BigInt(header.number))
      return givesEvents(check, header)
    }
    firsts.delete(start) // the chain may have been replaced
  }
  return false
}

/** The last blocks, if the endpoint does not give the events of all of them yet. */
async function lateBlocks(check: EventsCheck, to: bigint): Promise<Blocks | undefined> {
  const from = max(0n, to - LATE_BLOCKS + 1n)
  // The search goes backwards, and may reach the blocks that the node has dropped.
  const unlessDropped = (error: { code?: unknown; details?: { block?: number } }) => {
    if (error.details?.block === Number(to)) throw error
    return unlessMissing(error)
  }
  const newest = await firstWithEvents(check, range(from, to).reverse()).catch(unlessDropped)
  if (!newest || (await givesEvents(check, newest))) return undefined
  if (from > 0n)
    await requireEvents(check, range(max(0n, from - FIRST_BLOCKS), from - 1n).reverse()).catch(unlessDropped)
  return { from, to }
}

const isOneOf = (value: string | undefined, wanted: string | readonly string[] | null | undefined): boolean =>
  !wanted?.length || [wanted].flat().some(one => one.toLowerCase() === value?.toLowerCase())

export const matches = ({ address, topics = [] }: EventFilter, event: RpcEvent): boolean =>
  isOneOf(event.address, address) && topics.every((wanted, n) => isOneOf(event.topics[n], wanted))

async function receiptsOf({ send }: EventsCheck, { number, transactions }: Header): Promise<{ logs: RpcEvent[] }[]> {
  const all = await send('eth_getBlockReceipts', [number]).catch(() => null) // not every node has it
  const receipts = all ?? (await Promise.all(transactions.map(hash => send('eth_getTransactionReceipt', [hash]))))
  return receipts as { logs: RpcEvent[] }[]
}

/** Receipts are there before a node has their events in its index. */
async function eventsOfReceipts(check: EventsCheck, { from, to }: Blocks): Promise<RpcEvent[]> {
  const found: RpcEvent[] = []
  for await (const header of headersOf(check, range(from, to)))
    if (hasEvents(header)) for (const { logs } of await receiptsOf(check, header)) found.push(...logs)
  return found
}

interface Late {
  blocks: Blocks
  events: readonly RpcEvent[]
}

/** @param onLate told once when the endpoint gives events late */
export function createCompletion(check: EventsCheck, onLate: () => void): CompleteEvents {
  let firstGiven: bigint | undefined
  let isTold = false
  /** The last answer, by the last block; one command asks for many kinds of events up to the same block. */
  let last: { to: bigint; late: Promise<Late | undefined> } | undefined

  async function lookFor(to: bigint): Promise<Late | undefined> {
    const blocks = await lateBlocks(check, to)
    if (!blocks) return undefined
    if (!isTold) onLate()
    isTold = true
    return { blocks, events: await eventsOfReceipts(check, blocks) }
  }

  return async (filter, blocks, events) => {
    if (blocks.from === blocks.to && events.length > 0) return events // the endpoint has indexed this block
    if (firstGiven === undefined || blocks.from < firstGiven) {
      await requireFirstEvents(check, blocks)
      firstGiven = blocks.from
    }
    if (last?.to !== blocks.to) last = { to: blocks.to, late: lookFor(blocks.to) }
    const late = await last.late.catch(error => {
      last = undefined // the next query looks again
      throw error
    })
    if (!late) return events
    const isLate = ({ blockNumber }: RpcEvent) => BigInt(blockNumber) >= late.blocks.from
    const isWanted = (event: RpcEvent) => BigInt(event.blockNumber) >= blocks.from && matches(filter, event)
    return [...events.filter(event => !isLate(event)), ...late.events.filter(isWanted)]
  }
}
