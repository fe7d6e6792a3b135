import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import {
  type CountedResult,
  historyHash,
  type ListedPack,
  readWindow,
  type Window,
} from '@nexus/cover/terms/covers/counted'
import type { Terms } from '@nexus/cover/terms/terms'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { BookFacts } from './book.ts'
import { lifeOf } from './evidence.ts'
import { inChunks, isBefore, type Position } from './reader.ts'

/** The packs of one window of a feed, and which of them counted when a book settled. */
export interface WindowHistory {
  /** The registry's hash of all packs of the window, and the hash from its events: the same unless a pack is missing. */
  kept: Hex
  listed: Hex
  packs: readonly ListedPack[]
  reading: CountedResult
  /** Why, in words. */
  why: string
}

interface Pause {
  from: number
  until: number
}

/** When the registry stood still, up to a settlement, in order. Each event says anew until when. */
export async function pausesOf({
  chain,
  logs,
  registry,
  timeOf,
}: Pick<BookFacts, 'chain' | 'logs' | 'registry' | 'timeOf'>): Promise<Pause[]> {
  const address = await registry()
  const read = (eventName: 'Paused' | 'PauseExtended' | 'Stopped') =>
    logs(eventName, range =>
      readEvents(chain.client, { address, abi: windowRegistryAbi, eventName, strict: true, ...range }),
    )
  const found = [await read('Paused'), await read('PauseExtended'), await read('Stopped')].flat()
  const ends = await Promise.all(
    found
      .sort((one, other) => (isBefore(one, other) ? -1 : 1))
      .map(async ({ blockNumber, args }) => ({ from: await timeOf(blockNumber), until: args.until })),
  )
  return pausesFrom(ends)
}

/** Cuts each announced pause off where the next announcement begins. */
export const pausesFrom = (ends: readonly Pause[]): Pause[] =>
  ends.map(({ from, until }, n) => ({ from, until: Math.min(until, ends[n + 1]?.from ?? until) }))

/** As the registry's `pausedSeconds()` at a time. */
export const pausedSecondsAt = (pauses: readonly Pause[], at: number): number =>
  pauses.reduce((sum, { from, until }) => sum + Math.max(0, Math.min(until, at) - from), 0)

export interface HistoryDeps {
  known: BookFacts
  settlement: Position
  pauses: readonly Pause[]
  /** Pauses that there had been when the cover was published: its deadline moves only by later ones. */
  pausedBefore: number
  /** Operators' bonds covered the payout, so brief disputes did not hold it up. */
  isBacked?: boolean | undefined
}

/** A dispute that lasts no longer than this is a brief one. */
const BRIEF_SECONDS = 4 * 86_400

export async function historyOf(
  { known, settlement, pauses, pausedBefore, isBacked }: HistoryDeps,
  terms: Terms,
): Promise<WindowHistory> {
  const { chain, registry, settledAt, anchorOf } = known
  const { client, firstBlock, ask } = chain
  const address = await registry()
  const { feedId, from, to } = terms
  // A node need not know old states. So the whole history is checked as of now, and read up to the settlement.
  const newest = await ask('newest block', () => client.getBlockNumber({ cacheTime: 0 }))
  const isBehind = newest < settlement.blockNumber
  const blockNumber = isBehind ? settlement.blockNumber : newest
  const kept = await ask('history of a window', () =>
    client.readContract({
      ...{ address, abi: windowRegistryAbi, functionName: 'historyOf', args: [feedId, from, to] },
      blockNumber,
    }),
  )
  const all = await ask('PackListed', () =>
    inChunks(firstBlock, blockNumber, range =>
      readEvents(client, {
        ...{ address, abi: windowRegistryAbi, eventName: 'PackListed', args: { feedId, from, to }, strict: true },
        ...range,
      }),
    ),
  )
  const challengeSeconds = await ask('challenge window', () =>
    client.readContract({ address, abi: windowRegistryAbi, functionName: 'challengeSeconds' }),
  )
  const now = await settledAt()
  const runningTime = now - pausedSecondsAt(pauses, now)
  const packs = await Promise.all(
    all
      .filter(log => isBefore(log, settlement))
      .map(async ({ args: { aepId, listedAt } }): Promise<ListedPack> => {
        const { value, eql, flags, finalAt: undisputedAt } = await anchorOf(aepId)
        const { isVoid, isUpheld, finalAt, disputedIn } = await lifeOf(known, settlement, aepId, undisputedAt)
        const isBrief =
          isBacked && disputedIn !== undefined && finalAt - (await known.timeOf(disputedIn)) <= BRIEF_SECONDS
        const isOver = now >= finalAt || (isBrief && runningTime >= listedAt + challengeSeconds)
        const state = isVoid ? 'void' : isUpheld ? 'upheld' : isOver ? 'final' : 'anchored'
        return { aepId, listedAt, value, eql, flags, state }
      }),
  )
  const window = { accepts: terms, deadline: terms.reportingDeadline - pausedBefore, challengeSeconds }
  const reading = readWindow(window, packs, runningTime)
  return {
    kept,
    listed: historyHash(all.map(({ args }) => args)),
    packs,
    reading,
    why: `${explain(window, packs, reading)}${isBacked ? "; operators' bonds covered the payout during a dispute" : ''}`,
  }
}

function explain({ accepts, deadline }: Window, packs: readonly ListedPack[], reading: CountedResult): string {
  const decided = 'pack' in reading ? packs.indexOf(reading.pack) : -1
  const whyOf = (pack: ListedPack, n: number): string => {
    if (pack.state === 'void') return 'is void'
    if (pack.eql < accepts.minEql) return 'has too low a level'
    if (accepts.evidence === 'final' && pack.flags & 1) return 'is provisional'
    if (pack.listedAt >= deadline) return 'came after the deadline'
    if (n === decided) return reading.verdict === 'counts' ? 'counts' : 'may count'
    return n < decided ? 'was revised' : 'came too late to revise another'
  }
  const end = { counts: '', open: '', waiting: 'evidence can still come', none: 'no evidence counts' }[reading.verdict]
  return [...packs.map((pack, n) => `pack ${n + 1} ${whyOf(pack, n)}`), end].filter(Boolean).join('; ')
}
