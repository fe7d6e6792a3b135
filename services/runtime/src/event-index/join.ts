import type { EventSource } from '../events/cache-types.ts'
import type { EventFilter } from '../events/late-events.ts'
import { askForLogs } from '../events/logs.ts'
import { readAnchor } from '../events/source.ts'
import { isRefusal } from '../rpc/failures.ts'
import { ascending, type EventIndex, type Listing, lookUp } from './format.ts'

/** Compares an index with the reader's own endpoint. @returns why it cannot be used, or undefined if it can */
export async function findMismatch(source: Pick<EventSource, 'host' | 'send'>, { anchor, events }: EventIndex) {
  const block = await readAnchor(source, anchor.number)
  if (!block) return `${source.host} does not have block ${anchor.number}, at which the index ends`
  if (block.hash !== anchor.hash) return `the index belongs to a chain with another block ${anchor.number}`
  // Endpoints lose the oldest events by pruning and the newest by lagging, and then answer as if there were none.
  const listed = ascending(events.flatMap(({ blocks }) => blocks ?? []))
  for (const number of new Set([listed[0], listed.at(-1)])) {
    if (number === undefined) return 'the index lists no events'
    const event = events.find(({ blocks }) => blocks?.includes(number))
    const range = { from: BigInt(number), to: BigInt(number) }
    const found = await askForLogs(source.send, { address: event?.address }, range).catch(error => {
      if (!isRefusal(error)) throw error
      return []
    })
    if (found.length === 0) return `${source.host} gives no event of block ${number}, which the index lists`
  }
  return undefined
}

/** An index that matches the endpoint. It has no URL if it is the reader's own scan. */
export interface CheckedIndex {
  url?: string
  index: EventIndex
}

/**
 * Lists the indexes that end at most `maxLag` blocks before the newest, or before the last block that is wanted. The others are stale.
 * They are not trusted, because a stopped node must not slow everybody down.
 */
export function listFresh(indexes: readonly CheckedIndex[], lastBlock: number, maxLag: number): CheckedIndex[] {
  const newest = Math.min(lastBlock, Math.max(...indexes.map(({ index }) => index.anchor.number)))
  return indexes.filter(({ index }) => newest - index.anchor.number <= maxLag)
}

/**
 * Joins what indexes say about a filter. The listing covers only what every fresh index does, so one honest index among them makes it
 * complete. Stale indexes only add their blocks.
 */
export function joinIndexes(
  fresh: readonly CheckedIndex[],
  stale: readonly CheckedIndex[],
  filter: EventFilter,
): (Listing & { trusted: string[] }) | undefined {
  const own = fresh.find(({ url }) => url === undefined)
  const ownListing = own && lookUp(own.index, filter)
  if (ownListing) return { ...ownListing, trusted: [] }
  const listings = fresh.flatMap(({ index }) => lookUp(index, filter) ?? [])
  if (listings.length < fresh.length) return undefined
  const all = [...listings, ...stale.flatMap(({ index }) => lookUp(index, filter) ?? [])]
  return {
    from: Math.max(...listings.map(({ from }) => from)),
    to: Math.min(...listings.map(({ to }) => to)),
    blocks: ascending(all.flatMap(({ blocks }) => blocks)),
    trusted: fresh.flatMap(({ url }) => url ?? []),
  }
}
