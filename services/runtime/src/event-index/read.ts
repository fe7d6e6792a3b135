import type { ReadCached } from '../events/cache.ts'
import type { EventSource } from '../events/cache-types.ts'
import { type EventFilter, matches, type RpcEvent } from '../events/late-events.ts'
import { type Blocks, REQUESTS_AT_ONCE } from '../events/logs.ts'
import { type Anchor, type EventTable, gapsIn, isCovered, packBlocks } from '../events/ranges.ts'
import { isLogsRefused } from '../events/scans.ts'
import { readAnchor, readCachedAnchor, type Scanner } from '../events/source.ts'
import { causeOf } from '../rpc/failures.ts'
import { queues } from '../service/queues.ts'
import { findBlockBefore } from './creation.ts'
import { alternatives, ascending, type EventIndex, lookUp, MAX_CONTRACTS } from './format.ts'
import type { Hints, PublishedIndex } from './hints.ts'
import { type CheckedIndex, findMismatch, joinIndexes, listFresh } from './join.ts'
import type { NetworkScope } from './scope.ts'

export interface IndexedReaderOptions {
  scope: NetworkScope
  table: EventTable
  /** Reads every block, through the kept scan. */
  scan: ReadCached
  hints?: Hints | undefined
  ownScan?: (() => EventIndex | undefined) | undefined
}

/** Reads the part of some blocks that indexes cover. @returns that part and its events, or undefined if there is none */
export type ReadIndexed = (
  filter: EventFilter,
  blocks: Blocks,
) => Promise<(Blocks & { events: RpcEvent[] }) | undefined>

/** The usable indexes, from one download to the next. */
interface View {
  indexes: CheckedIndex[]
  final: Anchor
  /** Each block that any index lists. */
  blocks: number[]
  /** Each contract that any index covers, and the manifest's. */
  contracts: string[]
  /** The contracts and tokens of which any index lists an event. */
  emitters: Set<string>
  /** Asks each question once. */
  once: Pick<EventSource, 'host' | 'send' | 'clock'>
}

/** To trust one more index, a reader scans up to so many more ranges. */
const MAX_LAG_RANGES = 5
const RANGES_PER_SAVE = 64

/**
 * Takes the blocks that indexes list from the reader's own endpoint. Each range is fetched once, for all the network's contracts. Only
 * what the endpoint answered is kept, under keys of its own: a skipped block is never recorded as empty.
 */
export function createIndexedReader(source: Scanner, options: IndexedReaderOptions): ReadIndexed {
  const { scope, table, scan, hints, ownScan } = options
  const inTurn = queues()
  let current: { published: unknown; own: unknown; view: View | undefined } | undefined
  /** Whose contracts a request names. It narrows when the endpoint refuses. */
  let width: 'indexes' | 'manifest' | 'query' = 'indexes'

  async function openView(): Promise<View | undefined> {
    const [published, own] = [await hints?.load(), ownScan?.()]
    if (!current || current.published !== published || current.own !== own)
      current = { published, own, view: await checkIndexes(source, options, published ?? [], own) }
    return current.view
  }

  /** @returns undefined if the endpoint refused the contracts that only the indexes name */
  async function fetchRange(asked: EventFilter, range: Blocks, hasStrangers: boolean) {
    if (!hasStrangers) return source.scanFinal(asked, range)
    // An index could name a busy contract of strangers. Splitting the range for it would cost more than a scan.
    return source.tryOnce(asked, range, { ...source.pace })
  }

  async function fetchBlocks(view: View, filter: EventFilter, blocks: Blocks, needed: number[]): Promise<RpcEvent[]> {
    const contracts = { indexes: view.contracts, manifest: scope.contracts, query: [] as string[] }[width]
    const listed = alternatives(filter.address).filter(address => view.emitters.has(address))
    const isShared = listed.every(address => contracts.includes(address))
    const asked: EventFilter = isShared ? { address: contracts } : filter
    let entry = await table(JSON.stringify(['ranges', source.host, asked.address, asked.topics]).toLowerCase())
    if (entry.anchor && entry.anchor.hash !== view.final.hash)
      if ((await readCachedAnchor(view.once, entry.anchor.number))?.hash !== entry.anchor.hash) entry = entry.clear()
    const kept = entry.find(filter, blocks)
    const before = kept ? entry : { anchor: null, ranges: [] }
    const missing = needed.filter(block => gapsIn(before, { from: BigInt(block), to: BigInt(block) }).length > 0)
    // A scan may just have doubled the pace, to try it.
    const size = source.pace.tries ? source.pace.blocks / 2n : source.pace.blocks
    const ranges = packBlocks(isShared ? view.blocks : missing, size, new Set(missing))
    const found = [kept ?? []]
    const pace = { ...source.pace }
    const hasStrangers = isShared && contracts.length > scope.contracts.length
    let unsaved: { range: Blocks; events: RpcEvent[] }[] = []

    for (let done = 0; done < ranges.length;) {
      const some = ranges.slice(done, done + REQUESTS_AT_ONCE)
      const answers = await Promise.allSettled(some.map(range => fetchRange(asked, range, hasStrangers)))
      for (const [n, range] of some.entries()) {
        const answer = answers[n]
        if (answer?.status === 'rejected' && !(isShared && causeOf(answer.reason, isLogsRefused))) throw answer.reason
        if (answer?.status !== 'fulfilled' || !answer.value) {
          Object.assign(source.pace, pace)
          width = hasStrangers ? 'manifest' : 'query'
          const rest = needed.filter(block => block >= range.from)
          const from = BigInt(Math.max(Number(range.from), Number(blocks.from)))
          const earlier = found.flat().filter(({ blockNumber }) => Number(blockNumber) < from)
          return [...earlier, ...(await fetchBlocks(view, filter, { from, to: blocks.to }, rest))]
        }
        const events = answer.value.filter(event => !isCovered(before, event))
        unsaved.push({ range, events })
        found.push(events.filter(event => isIn(blocks, Number(event.blockNumber)) && matches(filter, event)))
      }
      done += some.length
      const allBlocks = Number(blocks.to - blocks.from) + 1
      source.onProgress?.({ host: source.host, doneBlocks: Math.round(allBlocks * (done / ranges.length)), allBlocks })
      if (unsaved.length < RANGES_PER_SAVE && done < ranges.length) continue
      const events = unsaved.flatMap(one => one.events)
      entry =
        (await entry.add(
          unsaved.map(({ range }) => range),
          events,
          view.final,
        )) ?? entry
      unsaved = []
    }
    return found.flat()
  }

  /** A contract that a factory made after an index ended has no earlier events, so that index covers it too. */
  async function withLaterContracts(indexes: CheckedIndex[], to: bigint): Promise<CheckedIndex[]> {
    const { listMade, OPENING_TOPICS } = await import('./factories.ts')
    const from = BigInt(Math.min(...indexes.map(({ index }) => index.anchor.number)) + 1)
    const made =
      scope.factories.length === 0
        ? []
        : listMade(await scan({ address: scope.factories, topics: [OPENING_TOPICS] }, { from, to }))
    return indexes.map(({ index, ...rest }) => {
      const later = made
        .filter(({ block }) => block > index.anchor.number)
        .map(({ address, block }) => [address, block])
      return { ...rest, index: { ...index, contracts: { ...index.contracts, ...Object.fromEntries(later) } } }
    })
  }

  /** Any other contract that an index lacks is covered up to its creation, where a factory's event or the chain's state shows that. */
  async function untilCreation(view: View, one: CheckedIndex, filter: EventFilter): Promise<CheckedIndex> {
    const { index } = one
    const lacking = alternatives(filter.address).filter(address => !Object.hasOwn(index.contracts, address))
    if (lacking.length === 0 || lacking.some(address => index.tokens.includes(address))) return one
    const named = lacking.filter(address => scope.contracts.includes(address))
    const ends = named.length > 0 ? [await findBlockBefore(view.once, index, named)] : []
    if (named.length < lacking.length) {
      const { listMade, OPENING_TOPICS } = await import('./factories.ts')
      const openings = { address: scope.factories.filter(one => one in index.contracts), topics: [OPENING_TOPICS] }
      const all = { from: BigInt(scope.fromBlock), to: BigInt(view.final.number) }
      const needed = lookUp(index, openings)?.blocks.filter(block => isIn(all, block)) ?? []
      const made = listMade(await inTurn('fetch', () => fetchBlocks(view, openings, all, needed)))
      const before = new Map(made.map(({ address, block }) => [address, block - 1]))
      ends.push(...lacking.filter(address => !named.includes(address)).map(address => before.get(address)))
    }
    if (!ends.every(end => end !== undefined)) return one
    const number = Math.min(index.anchor.number, ...ends)
    const contracts = { ...index.contracts, ...Object.fromEntries(lacking.map(address => [address, number])) }
    return { ...one, index: { ...index, contracts, anchor: { ...index.anchor, number } } }
  }

  /** An index that lacks a contract of the manifest is not trusted if another has them all. It would make everybody scan. */
  function listWhole(fresh: CheckedIndex[]): CheckedIndex[] {
    const findLacking = ({ index }: CheckedIndex) => scope.contracts.find(one => !Object.hasOwn(index.contracts, one))
    if (fresh.every(findLacking)) return fresh
    return fresh.filter(one => {
      const lacking = findLacking(one)
      if (one.url && lacking) hints?.ignore(one.url, `the index lacks the contract ${lacking} of the manifest`)
      return !one.url || !lacking
    })
  }

  async function findListing(view: View, filter: EventFilter, to: bigint) {
    const last = Math.min(view.final.number, Number(to))
    const fresh = listWhole(listFresh(view.indexes, last, MAX_LAG_RANGES * Number(source.pace.blocks)))
    const stale = view.indexes.filter(one => !fresh.includes(one))
    const listing = joinIndexes(fresh, stale, filter)
    if (listing) return listing
    const later = await withLaterContracts(fresh, to)
    const extended = joinIndexes(later, stale, filter)
    if (extended) return extended
    // Honest indexes can differ in a contract that was made after the wanted blocks.
    const isDisputed = to >= view.final.number && later.some(({ index }) => lookUp(index, filter))
    const shortened: CheckedIndex[] = []
    for (const one of later) {
      if (isDisputed && one.url && !lookUp(one.index, filter))
        hints?.ignore(one.url, 'the index does not cover a query that another covers, so Nexus scans for that query')
      shortened.push(await untilCreation(view, one, filter))
    }
    return joinIndexes(shortened, stale, filter)
  }

  return async (filter, wanted) => {
    const view = await inTurn('view', openView)
    if (!view) return undefined
    const last = Math.min(view.final.number, Number(wanted.to))
    const listing = await findListing(view, filter, wanted.to)
    if (!listing) return undefined
    const blocks = { from: BigInt(Math.max(listing.from, Number(wanted.from))), to: BigInt(Math.min(listing.to, last)) }
    if (blocks.from > blocks.to) return undefined
    const needed = listing.blocks.filter(block => isIn(blocks, block))
    const events = needed.length === 0 ? [] : await inTurn('fetch', () => fetchBlocks(view, filter, blocks, needed))
    if (listing.trusted.length > 0) hints?.record({ filter, blocks, trusted: listing.trusted })
    return { ...blocks, events }
  }
}

const isIn = ({ from, to }: Blocks, block: number) => from <= block && block <= to

async function checkIndexes(
  source: Scanner,
  { scope, hints }: IndexedReaderOptions,
  published: readonly PublishedIndex[],
  own: EventIndex | undefined,
): Promise<View | undefined> {
  const answers = new Map<string, unknown>()
  const once: View['once'] = {
    host: source.host,
    clock: source.clock,
    async send(method, params) {
      const key = JSON.stringify([method, params])
      const answer = answers.get(key) ?? (await source.send(method, params)) // a missing block may yet come
      answers.set(key, answer)
      return answer
    },
  }
  const indexes: CheckedIndex[] = []
  const candidates: readonly CheckedIndex[] = own ? [{ index: own }, ...published] : published
  for (const candidate of candidates) {
    const mismatch = await findMismatch(once, candidate.index)
    if (mismatch === undefined) indexes.push(candidate)
    else if (candidate.url) hints?.ignore(candidate.url, mismatch)
  }
  const [newest] = indexes.map(({ index }) => index.anchor).sort((a, b) => b.number - a.number)
  if (!newest) return undefined
  const reported = await readAnchor(source, 'finalized')
  const final = reported && reported.number < newest.number ? reported : newest
  const named = indexes
    .flatMap(({ index }) => Object.keys(index.contracts))
    .filter(address => !scope.tokens.includes(address))
  const listed = indexes.flatMap(({ index }) => index.events.flatMap(({ blocks }) => blocks ?? []))
  return {
    indexes,
    final,
    blocks: ascending(listed).filter(block => block <= final.number),
    contracts: [...new Set([...scope.contracts, ...named])].slice(0, MAX_CONTRACTS).sort(),
    emitters: new Set(indexes.flatMap(({ index }) => index.events.map(({ address }) => address))),
    once,
  }
}
