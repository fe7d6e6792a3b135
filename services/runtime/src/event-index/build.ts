import type { Manifest } from '@nexus/chain/manifest'
import type { ReadCached } from '../events/cache.ts'
import type { RpcEvent } from '../events/late-events.ts'
import { type Anchor, inOrder } from '../events/ranges.ts'
import { listMade } from './factories.ts'
import {
  EVENT_INDEX_FORMAT,
  type EventIndex,
  type IndexedEvent,
  MAX_CONTRACTS,
  MAX_INDEX_BYTES,
  subjectKey,
  TRANSFER,
} from './format.ts'
import { scopeOf } from './scope.ts'

/** An attestation service with events in more blocks serves the whole chain. The index then leaves it out. */
const MAX_ATTESTATION_BLOCKS = 5_000
/** Anybody can use a factory. With this quota, the users of one leave room for the other two. */
export const MAX_PER_FACTORY = 280

/**
 * Adds the blocks up to a final one to an index, or begins one. The previous index is not changed.
 * @param scan must read every block from the builder's own endpoint
 */
export async function extendIndex(
  scan: ReadCached,
  manifest: Manifest,
  previous: EventIndex | undefined,
  anchor: Anchor,
): Promise<EventIndex> {
  const { fromBlock, contracts, factories, attestations, tokens } = scopeOf(manifest)
  const index: EventIndex = {
    format: EVENT_INDEX_FORMAT,
    chainId: manifest.chainId,
    registry: manifest.registry.toLowerCase(),
    fromBlock,
    contracts: Object.fromEntries([...contracts, ...attestations].map(address => [address, fromBlock])),
    tokens,
    events: [],
    ...structuredClone(previous),
    anchor,
  }
  const blocks = { from: BigInt(previous ? previous.anchor.number + 1 : fromBlock), to: BigInt(anchor.number) }
  const known = Object.keys(index.contracts)
  const found = [await scan({ address: known }, blocks)]

  const ofFactories = found.flat().filter(({ address }) => factories.includes(address.toLowerCase()))
  const made: ReturnType<typeof listMade> = []
  for (const one of listMade(ofFactories)) {
    const count = index.made?.[one.factory] ?? 0
    const isFull = count >= MAX_PER_FACTORY || known.length + made.length >= MAX_CONTRACTS
    if (isFull || Object.hasOwn(index.contracts, one.address)) continue
    index.made = { ...index.made, [one.factory]: count + 1 }
    index.contracts[one.address] = one.block
    made.push(one)
  }
  if (made[0])
    found.push(await scan({ address: made.map(one => one.address) }, { ...blocks, from: BigInt(made[0].block) }))

  const accounts = Object.keys(index.contracts).map(address => `0x${address.slice(2).padStart(64, '0')}`)
  if (index.tokens.length > 0) {
    found.push(await scan({ address: index.tokens, topics: [TRANSFER, accounts] }, blocks))
    found.push(await scan({ address: index.tokens, topics: [TRANSFER, null, accounts] }, blocks))
  }
  addEvents(index, inOrder(found.flat()))

  for (const { address, blocks } of index.events) {
    if (!attestations.includes(address) || (blocks && blocks.length <= MAX_ATTESTATION_BLOCKS)) continue
    delete index.contracts[address]
    index.events = index.events.filter(event => event.address !== address)
  }
  shorten(index)
  return index
}

/** Takes an index back to a block at which some added contracts of the manifest did not exist, and covers them from there on. */
export function rewindIndex(index: EventIndex, manifest: Manifest, added: string[], anchor: Anchor): EventIndex {
  const tokens = scopeOf(manifest).tokens.filter(token => added.includes(token))
  const addresses = [...Object.keys(index.contracts), ...added.filter(address => !tokens.includes(address))]
  const startOf = (address: string) => Math.min(anchor.number, index.contracts[address] ?? anchor.number)
  const cut = (blocks: number[]) => blocks.filter(block => block <= anchor.number)
  return {
    ...index,
    anchor,
    contracts: Object.fromEntries(addresses.map(address => [address, startOf(address)])),
    tokens: [...index.tokens, ...tokens],
    events: index.events.map(({ blocks, subjects, ...event }) => ({
      ...event,
      blocks: blocks && cut(blocks),
      subjects: subjects && Object.fromEntries(Object.entries(subjects).map(([key, list]) => [key, cut(list)])),
    })),
  }
}

function addEvents(index: EventIndex, events: readonly RpcEvent[]): void {
  const entries = new Map(index.events.map(entry => [entry.address + entry.topic, entry]))
  for (const event of events) {
    const [topic = `0x${'0'.repeat(64)}`, ...args] = event.topics.map(one => one.toLowerCase())
    const [address, block] = [event.address.toLowerCase(), Number(event.blockNumber)]
    const entry: IndexedEvent = entries.get(address + topic) ?? { address, topic, blocks: [], subjects: {} }
    entries.set(address + topic, entry)
    const append = (blocks: number[] = []) => {
      if (blocks.at(-1) !== block) blocks.push(block)
      return blocks
    }
    if (entry.blocks) append(entry.blocks)
    const { subjects } = entry
    if (subjects) for (const key of args.map((arg, n) => subjectKey(n + 1, arg))) subjects[key] = append(subjects[key])
  }
  index.events = [...entries.values()]
}

/** Keeps an index within its limit: the largest events lose their subjects, then their blocks, and at last the newest contracts go. */
function shorten(index: EventIndex): void {
  const bytesOf = (value: unknown) => JSON.stringify(value).length
  let excess = bytesOf(index) - MAX_INDEX_BYTES
  for (const field of ['subjects', 'blocks'] as const) {
    if (excess <= 0) return
    const sized = index.events.map(event => ({ event, saved: bytesOf(event[field]) - bytesOf(null) }))
    for (const { event, saved } of sized.sort((a, b) => b.saved - a.saved)) {
      if (excess <= 0) return
      event[field] = null
      excess -= saved
    }
  }
  for (const address of Object.keys(index.contracts).reverse()) {
    if (bytesOf(index) <= MAX_INDEX_BYTES) return
    delete index.contracts[address]
    index.events = index.events.filter(event => event.address !== address)
  }
}
