/** What the event cache keeps of one filter, wherever it is stored. */
import type { EventFilter, RpcEvent } from './late-events.ts'
import type { Blocks } from './logs.ts'

/** A final block. While the chain has this hash at this number, all earlier blocks are unchanged too. */
export interface Anchor {
  number: number
  hash: string
}

export interface Coverage {
  /** No range ends after it. Null while there is no range. */
  anchor: Anchor | null
  /** The blocks whose events are all here: first and last of each range, in order. */
  ranges: readonly (readonly [number, number])[]
}

/** The cached events of one filter, as they were when it was opened. Undefined results mean: ask the endpoint. */
export interface CachedEvents extends Coverage {
  /** Only events within `ranges`. */
  find(filter: EventFilter, blocks: Blocks): RpcEvent[] | undefined
  /** The last earlier block that has an event. */
  findBlockBefore(block: bigint): bigint | undefined
  /** @param final on the same chain as `anchor` */
  add(blocks: Blocks | readonly Blocks[], events: readonly RpcEvent[], final: Anchor): Promise<CachedEvents | undefined>
  clear(): CachedEvents
}

export type EventTable = (key: string) => Promise<CachedEvents>

/** Notes which entries of a table are used, so that those with a contract's events can be dropped. Each key names its contracts. */
export function withForgetting(open: EventTable): { table: EventTable; forget(address: string): Promise<void> } {
  const keys = new Set<string>()
  return {
    table(key) {
      keys.add(key)
      return open(key)
    },
    async forget(address) {
      for (const key of keys) if (key.includes(address.toLowerCase())) (await open(key)).clear()
    },
  }
}

/** The parts of some blocks that no range has. */
export function gapsIn({ ranges }: Coverage, { from, to }: Blocks): Blocks[] {
  const gaps: Blocks[] = []
  let next = from
  for (const [first, last] of ranges) {
    if (first > to) break
    if (first > next) gaps.push({ from: next, to: BigInt(first - 1) })
    if (last >= next) next = BigInt(last + 1)
  }
  return next <= to ? [...gaps, { from: next, to }] : gaps
}

export function withBlocks(coverage: Coverage, blocks: Blocks | readonly Blocks[], final: Anchor): Coverage {
  const ranges: [number, number][] = []
  const all = [...coverage.ranges, ...[blocks].flat().map(({ from, to }) => [Number(from), Number(to)] as const)]
  for (const [first, last] of all.sort(([a], [b]) => a - b)) {
    const before = ranges.at(-1)
    if (before && before[1] >= first - 1) before[1] = Math.max(before[1], last)
    else ranges.push([first, last])
  }
  const { anchor } = coverage
  return { anchor: anchor && anchor.number > final.number ? anchor : final, ranges }
}

export const isCovered = ({ ranges }: Coverage, { blockNumber }: RpcEvent): boolean =>
  ranges.some(([first, last]) => first <= Number(blockNumber) && Number(blockNumber) <= last)

export const inOrder = (events: RpcEvent[]): RpcEvent[] =>
  events.sort((a, b) => Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex))

/**
 * Covers ascending blocks with the fewest ranges of at most so many blocks.
 * @param wanted only the ranges with one of these blocks are returned
 */
export function packBlocks(blocks: readonly number[], maxSize: bigint, wanted = new Set(blocks)): Blocks[] {
  const ranges = new Set<Blocks>()
  let range: Blocks | undefined
  for (const number of blocks) {
    const block = BigInt(number)
    if (range && block - range.from < maxSize) range.to = block
    else range = { from: block, to: block }
    if (wanted.has(number)) ranges.add(range)
  }
  return [...ranges]
}
