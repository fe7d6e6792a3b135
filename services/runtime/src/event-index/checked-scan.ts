import { tryAgainError } from '@nexus/kit/errors'
import type { ReadCached } from '../events/cache.ts'
import type { EventFilter } from '../events/late-events.ts'
import { inOrder } from '../events/ranges.ts'
import { isLogsRefused } from '../events/scans.ts'
import type { Scanner } from '../events/source.ts'
import { causeOf } from '../rpc/failures.ts'
import { alternatives, type EventIndex } from './format.ts'

/**
 * Scans one endpoint for the builder. A pruned endpoint answers as if nothing had happened, and the hole would stay for ever. Nodes prune
 * the oldest events first, so the endpoint must give the newest event of the index that is being extended.
 */
export function checkedScan(source: Scanner, extended: () => EventIndex | undefined): ReadCached {
  let checked: EventIndex | undefined

  /** Some endpoints limit the addresses or topics in a filter. */
  const scan: ReadCached = async (filter, blocks) => {
    const pace = { ...source.pace }
    try {
      return await source.scan(filter, blocks)
    } catch (error) {
      const halves = causeOf(error, isLogsRefused) && halve(filter)
      if (!halves) throw error
      Object.assign(source.pace, pace)
      return inOrder([...(await scan(halves[0], blocks)), ...(await scan(halves[1], blocks))])
    }
  }

  return async (filter, blocks) => {
    const [events, index] = [await scan(filter, blocks), extended()]
    if (index && index !== checked) await requireNewestEvent(source, index)
    checked = index
    return events
  }
}

async function requireNewestEvent({ host, scanFinal }: Scanner, { events }: EventIndex): Promise<void> {
  const [newest] = events
    .map(({ address, blocks }) => ({ address, block: blocks?.at(-1) ?? 0 }))
    .sort((a, b) => b.block - a.block)
  if (!newest?.block) return
  const { address, block } = newest
  if ((await scanFinal({ address }, { from: BigInt(block), to: BigInt(block) })).length > 0) return
  const message = `${host} no longer gives the events of block ${block}: name an endpoint that keeps all events`
  throw tryAgainError('events-missing', message, { host, block })
}

/** Splits the longest list of a filter. @returns undefined if no list has two items */
function halve({ address, topics = [] }: EventFilter): [EventFilter, EventFilter] | undefined {
  const lists = [address, ...topics].map(alternatives)
  const longest = lists.reduce((a, b) => (b.length > a.length ? b : a))
  if (longest.length < 2) return undefined
  const place = lists.indexOf(longest)
  const using = (part: string[]) =>
    place === 0 ? { address: part, topics } : { address, topics: topics.with(place - 1, part) }
  return [using(longest.slice(0, longest.length >> 1)), using(longest.slice(longest.length >> 1))]
}
