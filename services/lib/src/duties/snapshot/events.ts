/** Joins many queries for events into few, which the client's event reader answers. */
import { addressAt, placed } from '@nexus/chain/contracts'
import type { Manifest } from '@nexus/chain/manifest'
import { max, min } from '@nexus/kit/bigint'
import { hasIndex } from '@nexus/runtime/event-index/available'
import type { EventFilter, RpcEvent } from '@nexus/runtime/events/late-events'
import { askForLogs, type Blocks } from '@nexus/runtime/events/logs'
import { isTooFast } from '@nexus/runtime/rpc/failures'
import type { Client } from 'viem'
import type { Lane, Question } from './waves.ts'
import { limitsRanges, listOwnContracts } from './wide-scan.ts'

/** No index covers the wide scan, and some endpoints give only a hundred blocks at once. So even a young chain needs the index. */
const MIN_INDEXED_BLOCKS = 2_000n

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
  const blocks = queries.map(one => one.blocks).reduce((a, b) => ({ from: min(a.from, b.from), to: max(a.to, b.to) }))
  return {
    filter: { address: address ?? undefined, topics: topics.slice(0, topics.findLastIndex(Boolean) + 1) },
    blocks,
  }
}

/** With sets, since many queries go through the same long list. */
function select(events: readonly RpcEvent[], { filter, blocks }: EventQuery): RpcEvent[] {
  const places = placesOf(filter).map(values => new Set<string | undefined>(values))
  const [from, to] = [Number(blocks.from), Number(blocks.to)]
  return events.filter(
    ({ address, topics, blockNumber }) =>
      places.every(
        (wanted, n) => wanted.size === 0 || wanted.has((n === 0 ? address : topics[n - 1])?.toLowerCase()),
      ) &&
      from <= Number(blockNumber) &&
      Number(blockNumber) <= to,
  )
}

/**
 * The contracts with few events. Those of tokens, pools, rounds and the like are mostly other people's, so a scan keeps the indexed
 * values of their queries.
 */
function listQuiet(manifest: Manifest): string[] {
  const { contracts, funding, termsStore, fiatOrders } = manifest
  const crowded = [
    contracts?.['CoverPools'],
    contracts?.['CoverProducts'],
    funding?.attestations,
    termsStore,
    fiatOrders,
    manifest.payoutRuns,
  ]
  return placed
    .map(([, place]) => addressAt(manifest, place))
    .filter(address => !crowded.includes(address))
    .flatMap(listOf)
}

/** Some endpoints limit the addresses or topics of a filter. The range was not the problem then. */
const isRefused = (error: unknown) => (error as { code?: unknown }).code === 'logs-refused' && !isTooFast(error)

/** @param head the last block */
export function joinEventQueries(client: Client, manifest: Manifest, head: bigint, lane: Lane) {
  const quiet = listQuiet(manifest)
  const scans: (EventQuery & { events: RpcEvent[] })[] = []
  const send = (method: string, params: unknown) => client.request({ method, params } as never) // any method passes

  /** Queries of one group share a scan. */
  function groupOf({ filter }: EventQuery): string {
    const places = placesOf(filter)
    const [addresses = []] = places
    const isQuiet = addresses.length > 0 && addresses.every(address => quiet.includes(address))
    return (isQuiet ? places.slice(0, 2) : places).flatMap((values, n) => (values.length > 0 ? n : [])).join()
  }

  async function scan(query: EventQuery): Promise<RpcEvent[]> {
    const events = await askForLogs<RpcEvent>(send, query.filter, query.blocks)
    scans.push({ ...query, events })
    return events
  }

  async function answerGroup(group: readonly Question<EventQuery, RpcEvent[]>[]): Promise<void> {
    try {
      const events = await scan(join(group.map(({ asked }) => asked)))
      for (const { asked, resolve } of group) resolve(select(events, asked))
    } catch (error) {
      if (!isRefused(error) || group.length === 1) for (const { reject } of group) reject(error)
      else for (const question of group) await answerGroup([question])
    }
  }

  async function chooseWideScan(): Promise<EventQuery | undefined> {
    const blocks = { from: BigInt(manifest.deployedAtBlock), to: head }
    // An index answers narrow queries from fewer blocks.
    if (
      !(await limitsRanges(client, blocks)) ||
      (await hasIndex(client.transport, head - blocks.from, MIN_INDEXED_BLOCKS))
    )
      return undefined
    return { filter: { address: await listOwnContracts(client, manifest) }, blocks }
  }

  /** Runs the wide scan before the first query that it covers. If the endpoint refuses it, narrow ones follow. */
  let wide: Promise<EventQuery | undefined> | undefined
  async function widen(queries: readonly EventQuery[]): Promise<void> {
    wide ??= chooseWideScan().catch(() => undefined)
    const chosen = await wide
    if (!chosen || !queries.some(query => covers(chosen, query))) return
    wide = Promise.resolve(undefined)
    await scan(chosen).catch(error => {
      if (!isRefused(error)) throw error
    })
  }

  function findScanned(query: EventQuery): RpcEvent[] | undefined {
    const known = scans.find(one => covers(one, query))
    return known && select(known.events, query)
  }

  const ask = lane<EventQuery, RpcEvent[]>(async questions => {
    await widen(questions.map(({ asked }) => asked))
    const left = questions.filter(({ asked, resolve }) => {
      const events = findScanned(asked)
      if (events) resolve(events)
      return !events
    })
    await Promise.all([...Map.groupBy(left, ({ asked }) => groupOf(asked)).values()].map(answerGroup))
  })
  return async (query: EventQuery): Promise<RpcEvent[]> => findScanned(query) ?? ask(query)
}
