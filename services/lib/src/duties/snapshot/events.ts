/** Answers many queries for events from few scans. */
import type { Manifest } from '@nexus/chain/manifest'
import { maxOf, minOf } from '@nexus/cover/onchain/pools/shares'
import { systemClock } from '@nexus/runtime/clock'
import { isTooFast } from '@nexus/runtime/failures'
import { type EventFilter, matches, type RpcEvent } from '@nexus/runtime/late-events'
import { askForLogs, type Blocks, newPace, readLogs } from '@nexus/runtime/logs'
import type { Client } from 'viem'
import type { Lane, Question } from './waves.ts'

export interface EventQuery {
  filter: EventFilter
  blocks: Blocks
}

type Choice = string | readonly string[] | null | undefined

const listOf = (choice: Choice): string[] => [choice ?? []].flat().map(one => one.toLowerCase())
const placesOf = ({ address, topics = [] }: EventFilter): string[][] => [address, ...topics].map(listOf)

function covers(wide: EventQuery, narrow: EventQuery): boolean {
  const wanted = placesOf(narrow.filter)
  const allows = (values: readonly string[], n: number) =>
    values.length === 0 || (wanted[n]?.length && wanted[n].every(one => values.includes(one)))
  return (
    wide.blocks.from <= narrow.blocks.from && narrow.blocks.to <= wide.blocks.to && placesOf(wide.filter).every(allows)
  )
}

/** The narrowest query that covers them all. It is sorted, because the event cache keeps each filter by itself. */
function join(queries: readonly EventQuery[]): EventQuery {
  const all = queries.map(({ filter }) => placesOf(filter))
  const [address, ...topics] = [0, 1, 2, 3, 4].map(n =>
    all.every(places => places[n]?.length) ? [...new Set(all.flatMap(places => places[n] ?? []))].sort() : null,
  )
  const blocks = queries
    .map(one => one.blocks)
    .reduce((a, b) => ({ from: minOf(a.from, b.from), to: maxOf(a.to, b.to) }))
  return {
    filter: { address: address ?? undefined, topics: topics.slice(0, topics.findLastIndex(Boolean) + 1) },
    blocks,
  }
}

const select = (events: readonly RpcEvent[], { filter, blocks }: EventQuery): RpcEvent[] =>
  events.filter(event => {
    const block = Number(event.blockNumber)
    return blocks.from <= block && block <= blocks.to && matches(filter, event)
  })

/** Their events are mostly those of other people, so a scan keeps the indexed values of their queries. */
const listCrowded = ({ assets, contracts, funding, termsStore, fiatOrders }: Manifest): string[] =>
  [
    ...Object.values(assets),
    contracts?.['CoverPools'],
    contracts?.['CoverProducts'],
    funding?.attestations,
    termsStore,
    fiatOrders,
  ].flatMap(listOf)

export function createEventReader(client: Client, manifest: Manifest, lane: Lane) {
  const crowded = listCrowded(manifest)
  const scans: (EventQuery & { events: RpcEvent[] })[] = []
  const pace = newPace(Number.MAX_SAFE_INTEGER)
  const send = (method: string, params: unknown) => client.request({ method, params } as never) // any method passes

  /** Queries of one group share a scan. */
  function groupOf({ filter }: EventQuery): string {
    const places = placesOf(filter)
    const [addresses = [], names = []] = places
    const isCrowded = addresses.length === 0 || addresses.some(address => crowded.includes(address))
    if (!isCrowded) return names.length > 0 ? 'named' : 'whole'
    return places.flatMap((values, n) => (values.length > 0 ? n : [])).join()
  }

  async function scan(query: EventQuery): Promise<RpcEvent[]> {
    const ask = (piece: Blocks) => askForLogs<RpcEvent>(send, query.filter, piece)
    const isThere = () => send('eth_blockNumber', undefined).then(Boolean, () => false)
    // The transport of our commands splits ranges by itself.
    const events = await (client.transport.type === 'endpoints'
      ? ask(query.blocks)
      : readLogs(query.blocks, { host: 'the endpoint', clock: systemClock, pace, ask, isThere }))
    scans.push({ ...query, events })
    return events
  }

  async function answerGroup(group: readonly Question<EventQuery, RpcEvent[]>[]): Promise<void> {
    try {
      const events = await scan(join(group.map(({ asked }) => asked)))
      for (const { asked, resolve } of group) resolve(select(events, asked))
    } catch (error) {
      const isRefused = (error as { code?: unknown }).code === 'logs-refused' && !isTooFast(error)
      // Some endpoints limit the addresses or topics of a filter. The range was not the problem then.
      if (!isRefused || group.length === 1) for (const { reject } of group) reject(error)
      else
        for (const question of group) {
          Object.assign(pace, newPace(Number.MAX_SAFE_INTEGER))
          await answerGroup([question])
        }
    }
  }

  const ask = lane<EventQuery, RpcEvent[]>(questions =>
    Promise.all([...Map.groupBy(questions, ({ asked }) => groupOf(asked)).values()].map(answerGroup)),
  )
  return async (query: EventQuery): Promise<RpcEvent[]> => {
    const known = scans.find(one => covers(one, query))
    return known ? select(known.events, query) : ask(query)
  }
}
