/** Watches the contracts that consumers read, and raises an alarm before one reverts. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { indexRoundsAbi } from '@nexus/chain/abi/IndexRounds'
import type { Hex } from '@nexus/kit/canonical'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { createAlarmGroup } from '@nexus/runtime/alarms/group'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readMulticall, tryMulticall } from '@nexus/runtime/rpc/multicall'
import { type Candidate, diagnoseFeed, type FeedRules, isAtRisk } from './diagnose.ts'
import { toWindowBounds, WITHIN_BOUNDS, type WindowBounds, windowCalls } from './windows.ts'

/** The newest anchors of a feed that are looked at. A committee's hold covers about so many days. */
const MAX_CANDIDATES = 20

interface Feed extends FeedRules {
  name: string
  feedId: Hex
  bounds: WindowBounds
}

export interface FeedAlarmsDeps {
  chain: Chain
  store: Store
  registry: Hex
  /** FeedAggregator and IndexRounds contracts. */
  contracts: readonly Hex[]
}

export function watchFeeds({ chain, store, registry: address, contracts }: FeedAlarmsDeps) {
  const setAlarms = createAlarmGroup('feed-not-answering')
  const registry = { address, abi: evidenceRegistryAbi } as const
  const feeds = new Map<Hex, Feed>()
  /** By contract: since when it has had a problem, by the chain's clock. */
  const sinceOf = new Map<Hex, number>()

  async function learn(head: Head, contract: Hex): Promise<void> {
    const names = ['description', 'feedId', 'maxAgeSeconds', 'minEql', 'acceptsProvisional']
    const answers = await readMulticall<unknown>(chain, head, [
      ...windowCalls(contract),
      ...names.map(functionName => ({ address: contract, abi: indexRoundsAbi, functionName })),
      { ...registry, functionName: 'challengeSeconds' },
    ])
    const [bounds, settings] = [toWindowBounds(answers), answers.slice(2)]
    if (settings.includes(undefined)) return // not deployed yet at this block; the doctor names a wrong address
    // in the order of the calls
    const [name, feedId, maxAgeSeconds, minEql, acceptsProvisional, challengeSeconds] = settings as [
      string,
      Hex,
      number,
      number,
      boolean,
      number,
    ]
    feeds.set(contract, {
      name: printable(name),
      feedId,
      bounds,
      maxAgeSeconds,
      minEql,
      acceptsProvisional,
      challengeSeconds,
    })
  }

  async function readCandidates(head: Head, { feedId, bounds }: Feed, after: number): Promise<Candidate[]> {
    const rows = store.all<{ aep_id: Hex }>(
      `SELECT aep_id FROM anchors WHERE feed_id = ? AND ${WITHIN_BOUNDS} AND to_s > ? ORDER BY to_s DESC, sequence DESC LIMIT ?`,
      ...[feedId, ...bounds, after, MAX_CANDIDATES],
    )
    const answers = await readMulticall<unknown>(
      chain,
      head,
      rows.flatMap(({ aep_id }) =>
        ['anchorOf', 'timeline'].map(functionName => ({ ...registry, functionName, args: [aep_id] })),
      ),
    )
    return rows.flatMap(({ aep_id: aepId }, n) => {
      // as the two functions answer; registries of the first release have no timeline
      const found = answers[2 * n] as [Candidate['anchor'], number] | undefined
      const timeline = answers[2 * n + 1] as { anchoredAt: number } | undefined
      return found ? { aepId, anchor: found[0], state: found[1], anchoredAt: timeline?.anchoredAt } : []
    })
  }

  return {
    /** While all feeds are well, it makes one request. */
    async look(head: Head): Promise<void> {
      if (contracts.length === 0) return
      await Promise.all(contracts.filter(one => !feeds.has(one)).map(one => learn(head, one)))
      const known = [...feeds]
      const calls = known.map(([contract]) => ({
        address: contract,
        abi: indexRoundsAbi,
        functionName: 'latestRoundData',
      }))
      const answers = await tryMulticall<readonly bigint[]>(chain, head, calls)
      const now = head.timestamp
      const alarms = known.map(async ([contract, feed], n) => {
        const answer = answers[n]
        const updatedAt = answer?.ok ? Number(answer.result[3]) : undefined
        const problem = isAtRisk(feed, updatedAt, now)
          ? diagnoseFeed(feed, updatedAt, await readCandidates(head, feed, updatedAt ?? 0), now)
          : undefined
        const since = sinceOf.get(contract) ?? now
        if (problem) sinceOf.set(contract, since)
        else sinceOf.delete(contract)
        if (!problem || now - since < problem.graceSeconds) return []
        const state =
          updatedAt === undefined
            ? 'reverts'
            : `will revert from ${formatUtcSeconds(updatedAt + feed.maxAgeSeconds)} on, when its answer is too old`
        return { subject: contract, message: `the feed ${feed.name} at ${contract} ${state}: ${problem.cause}` }
      })
      setAlarms((await Promise.all(alarms)).flat())
    },
    clear: () => setAlarms([]),
  }
}
