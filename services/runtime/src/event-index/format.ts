/** The event index, as standards/event-index.md defines it. Pages load this file, so it parses without a schema library. */
import { inputError } from '@nexus/kit/errors'
import type { EventFilter } from '../events/late-events.ts'
import type { Anchor } from '../events/ranges.ts'

export const EVENT_INDEX_FORMAT = 'nexus-event-index/1'
/** Where the index lies below an operator's public URL, or below a site. */
export const EVENT_INDEX_PATH = 'network/event-index.json'
export const MAX_INDEX_BYTES = 2_000_000
/** Geth takes at most 1,000 addresses in a filter. */
export const MAX_CONTRACTS = 900
/** The first topic of ERC-20's `Transfer`. */
export const TRANSFER = '0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef'

/** The blocks that hold one event of one contract. */
export interface IndexedEvent {
  address: string
  topic: string
  /** Null if there are too many to list. */
  blocks: number[] | null
  /** The same blocks by `subjectKey`. Null if there are too many to list. */
  subjects: Record<string, number[]> | null
}

/** All addresses and hashes are in lower case. */
export interface EventIndex {
  format: typeof EVENT_INDEX_FORMAT
  chainId: number
  registry: string
  fromBlock: number
  /** The last block that the index covers. */
  anchor: Anchor
  /** The contracts whose events are all listed, each with the block from which transfers to it are listed too. */
  contracts: Record<string, number>
  /** The tokens whose transfers from and to those contracts are listed. */
  tokens: string[]
  events: IndexedEvent[]
  /** How many of the contracts each factory has made. Only the builder reads it. */
  made?: Record<string, number>
}

/** Shortens an indexed argument. Two subjects with one key only cost a request. */
export const subjectKey = (position: number, topic: string): string => `${position}:${BigInt(topic) % 4_294_967_291n}`

/** Lists the alternatives at one place of a filter. An empty list matches everything. */
export const alternatives = (value: string | readonly string[] | null | undefined): string[] =>
  [value ?? []].flat().map(one => one.toLowerCase())

export const ascending = (blocks: Iterable<number>): number[] => [...new Set(blocks)].sort((a, b) => a - b)

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const isAddress = (value: unknown) => typeof value === 'string' && /^0x[0-9a-f]{40}$/.test(value)
const isHash = (value: unknown) => typeof value === 'string' && /^0x[0-9a-f]{64}$/.test(value)
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0
const isListOf = (value: unknown, isItem: (item: unknown) => boolean) => Array.isArray(value) && value.every(isItem)

function check(isValid: boolean, field: string): asserts isValid {
  if (!isValid) throw inputError('event-index-invalid', `the field "${field}" of the index is invalid`, { field })
}

/** @throws NexusError `event-index-invalid` */
export function parseEventIndex(text: string): EventIndex {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    throw inputError('event-index-invalid', 'the index is not JSON')
  }
  check(isRecord(json) && json['format'] === EVENT_INDEX_FORMAT, 'format')
  const { chainId, registry, fromBlock, anchor, contracts, tokens, events } = json
  check(isCount(chainId), 'chainId')
  check(isAddress(registry), 'registry')
  check(isCount(fromBlock), 'fromBlock')
  check(isRecord(anchor) && isCount(anchor['number']) && isHash(anchor['hash']), 'anchor')
  const isBlock = (block: unknown) => isCount(block) && fromBlock <= block && block <= Number(anchor['number'])
  check(isRecord(contracts) && Object.keys(contracts).length <= MAX_CONTRACTS, 'contracts')
  check(Object.keys(contracts).every(isAddress) && Object.values(contracts).every(isBlock), 'contracts')
  check(isListOf(tokens, isAddress), 'tokens')
  const isBlocks = (blocks: unknown) => isListOf(blocks, isBlock)
  const isEvent = (event: unknown) => {
    if (!isRecord(event)) return false
    const { address, topic, blocks, subjects } = event
    const hasSubjects = subjects === null || (isRecord(subjects) && Object.values(subjects).every(isBlocks))
    return isAddress(address) && isHash(topic) && (blocks === null || isBlocks(blocks)) && hasSubjects
  }
  check(isListOf(events, isEvent), 'events')
  return json as unknown as EventIndex // every field was checked above
}

/** What an index says about a filter: between two blocks, both included, only the listed ones have events that match. */
export interface Listing {
  from: number
  to: number
  blocks: number[]
}

/** @returns undefined if the index does not cover the filter */
export function lookUp(index: EventIndex, filter: EventFilter): Listing | undefined {
  const addresses = new Set(alternatives(filter.address))
  const topics = (filter.topics ?? []).map(alternatives)
  const from = coveredFrom(index, [...addresses], topics)
  if (from === undefined) return undefined
  const [names = [], ...args] = topics
  const wanted = args.map((values, n) => values.map(value => subjectKey(n + 1, value))).filter(keys => keys.length > 0)
  const found: number[][] = []
  for (const { address, topic, blocks, subjects } of index.events) {
    if (!addresses.has(address) || (names.length > 0 && !names.includes(topic))) continue
    if (!blocks) return undefined
    const sets = subjects ? wanted.map(keys => new Set(keys.flatMap(key => subjects[key] ?? []))) : []
    found.push(blocks.filter(block => sets.every(set => set.has(block))))
  }
  return { from, to: index.anchor.number, blocks: ascending(found.flat()) }
}

function coveredFrom(index: EventIndex, addresses: string[], [names, senders = [], recipients = []]: string[][]) {
  const { contracts, tokens, fromBlock } = index
  const areContracts = (list: string[]) => list.length > 0 && list.every(one => Object.hasOwn(contracts, one))
  if (areContracts(addresses)) return fromBlock
  if (addresses.length === 0 || !addresses.every(one => tokens.includes(one)) || `${names}` !== TRANSFER)
    return undefined
  const addressIn = (topic: string) => topic.replace(/^0x0{24}/, '0x')
  if (areContracts(senders.map(addressIn))) return fromBlock
  // An address can receive tokens before a factory puts a contract there.
  const accounts = recipients.map(addressIn)
  return areContracts(accounts) ? Math.max(...accounts.map(one => contracts[one] ?? fromBlock)) : undefined
}
