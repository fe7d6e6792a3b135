import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { indexRoundsAbi } from '@nexus/chain/abi/IndexRounds'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readMulticall, tryMulticall } from '@nexus/runtime/rpc/multicall'
import type { Submit } from '@nexus/runtime/sender/submit'
import { encodeFunctionData } from 'viem'
import {
  type AnchorFilter,
  EVERY_ANCHOR,
  toWindowBounds,
  WITHIN_BOUNDS,
  type WindowBounds,
  windowCalls,
} from './feeds/windows.ts'

/** For the keeper's own database: anchors that a contract has recorded, or never will. */
export const roundsMigration = `
  CREATE TABLE rounds_done (rounds TEXT NOT NULL, aep_id TEXT NOT NULL, PRIMARY KEY (rounds, aep_id)) STRICT;
`

/** Anchors of one feed that a pass looks at: the oldest windows, and on a mirror the newest. */
const MAX_ANCHORS = 50
/** An old round costs gas for each later one. So only this many are under way before the balance is read again. */
const MAX_OLD_ROUNDS = 5
const OPEN_STATE = 1
const FINAL_STATES: readonly unknown[] = [3, 4, 5] // final, upheld, void: they never change

export interface Feed {
  feedId: Hex
  bounds: WindowBounds
  /** A round that ended longer ago can never be the latest answer. It is read on a mirror only. */
  maxAgeSeconds: number
}

export interface RoundsWork {
  (head: Head): Promise<number>
  /** When the next anchor becomes final, in unix seconds; infinite if none is open. */
  nextDueAt(): number
  /** Returns what each contract takes. @throws NexusError `wrong-contract`; retryable if the chain cannot be read */
  listFeeds(head: Head): Promise<Feed[]>
}

/** Records final anchors in contracts that integrators read, each of one feed. */
export function createRoundsWork(deps: {
  chain: Chain
  store: Store
  submit: Submit
  registry: Hex
  /** FeedAggregator and IndexRounds contracts, which record alike. */
  contracts: readonly Hex[]
  /** Given if `registry` is a mirror, to which anyone can send a feed's whole history. */
  mirror?: {
    /** The anchors that it has. */
    among(): AnchorFilter
    /** Whether the account can afford rounds that are too old to answer. */
    hasSpareGas(): Promise<boolean>
  }
}): RoundsWork {
  const { chain, store, submit, registry, contracts, mirror } = deps
  const feeds = new Map<Hex, Feed>()
  let dueAt = Number.POSITIVE_INFINITY

  async function learnFeed(head: Head, rounds: Hex): Promise<Feed | undefined> {
    if (feeds.has(rounds)) return feeds.get(rounds)
    const contract = { address: rounds, abi: indexRoundsAbi } as const
    const [feedId, itsRegistry, ...limits] = await readMulticall<Hex>(chain, head, [
      { ...contract, functionName: 'feedId' },
      { ...contract, functionName: 'registry' },
      ...windowCalls(rounds),
      ...(mirror ? [{ address: rounds, abi: feedAggregatorAbi, functionName: 'maxAgeSeconds' }] : []),
    ])
    if (!feedId || !itsRegistry) return undefined
    if (itsRegistry.toLowerCase() !== registry)
      throw inputError(
        'wrong-contract',
        `the rounds ${rounds} take their evidence from registry ${itsRegistry}, the configuration names ${registry}`,
        { expected: itsRegistry, actual: registry },
      )
    const feed = {
      feedId,
      bounds: toWindowBounds(limits),
      maxAgeSeconds: Number(limits[2] ?? Number.POSITIVE_INFINITY),
    }
    feeds.set(rounds, feed)
    return feed
  }

  async function pickAnchors(head: Head, rounds: Hex, feed: Feed): Promise<{ aep_id: Hex }[]> {
    const [condition, ...values] = mirror?.among() ?? EVERY_ANCHOR
    const anchors = store.all<{ aep_id: Hex; to_s: number }>(
      `SELECT aep_id, to_s FROM anchors WHERE feed_id = ? AND ${WITHIN_BOUNDS} AND ${condition}
       AND aep_id NOT IN (SELECT aep_id FROM rounds_done WHERE rounds = ?)
       ORDER BY ${mirror ? 'to_s DESC, sequence DESC' : 'from_s, to_s'} LIMIT ?`,
      ...[feed.feedId, ...feed.bounds, ...values, rounds, MAX_ANCHORS],
    )
    const fresh = anchors.filter(({ to_s }) => head.timestamp <= to_s + feed.maxAgeSeconds)
    if (fresh.length === anchors.length || !(await mirror?.hasSpareGas())) return fresh
    return anchors.slice(0, fresh.length + MAX_OLD_ROUNDS)
  }

  async function record(head: Head, rounds: Hex): Promise<number> {
    const feed = await learnFeed(head, rounds)
    if (!feed) return 0
    const anchors = await pickAnchors(head, rounds, feed)
    const answers = await tryMulticall<unknown>(
      chain,
      head,
      anchors.flatMap(({ aep_id: aepId }) => [
        { address: registry, abi: evidenceRegistryAbi, functionName: 'evidenceOf', args: [aepId] },
        { address: rounds, abi: indexRoundsAbi, functionName: 'record', args: [aepId] },
        { address: rounds, abi: feedAggregatorAbi, functionName: 'register', args: [aepId] },
      ]),
    )
    return anchors.filter(({ aep_id: aepId }, n) => {
      const [found, recorded, registered] = answers.slice(3 * n, 3 * n + 3)
      const [, anchor, state] = found?.ok ? (found.result as [Hex, { finalAt: number }, number]) : [] // as `evidenceOf` answers
      if (anchor && state === OPEN_STATE) dueAt = Math.min(dueAt, anchor.finalAt)
      if (recorded?.ok) {
        const data = encodeFunctionData({ abi: indexRoundsAbi, functionName: 'record', args: [aepId] })
        return submit({ key: `record:${rounds}:${aepId}`, to: rounds, data })
      }
      // A FeedAggregator then answers as soon as the anchor is final, without waiting for a keeper. An IndexRounds reverts.
      if (registered?.ok) {
        const data = encodeFunctionData({ abi: feedAggregatorAbi, functionName: 'register', args: [aepId] })
        return submit({ key: `register:${rounds}:${aepId}`, to: rounds, data })
      }
      const isRefused = recorded?.refusal === 'Rounds_AlreadyRecorded' || recorded?.refusal === 'Rounds_Flawed'
      if (isRefused && FINAL_STATES.includes(state))
        store.run('INSERT INTO rounds_done VALUES (?, ?) ON CONFLICT DO NOTHING', rounds, aepId)
      return false
    }).length
  }

  async function run(head: Head): Promise<number> {
    dueAt = Number.POSITIVE_INFINITY
    let queued = 0
    for (const rounds of contracts) queued += await record(head, rounds)
    return queued
  }
  const listFeeds = async (head: Head) =>
    (await Promise.all(contracts.map(rounds => learnFeed(head, rounds)))).flatMap(feed => feed ?? [])
  return Object.assign(run, { nextDueAt: () => dueAt, listFeeds })
}
