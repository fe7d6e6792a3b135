import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { listRailFactories } from '@nexus/chain/generations'
import { withCarried } from '@nexus/governance/effects/from-arguments'
import { type DecisionDescription, readDecisionDescription } from '@nexus/governance/nvm/describe'
import { readDecisionHistory } from '@nexus/governance/nvm/history'
import { parseDecisionId } from '@nexus/governance/nvm/module'
import { readSeats, type SeatView } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { isHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import { opensRail } from './calls/opens-rail.ts'
import { simulating } from './simulating.ts'

export interface Decision extends DecisionDescription {
  seats: readonly SeatView[]
  /** Unix seconds, of the newest block. */
  now: number
}

/**
 * Reads what `getDecision` returns, with the page's small client. The action would load all of viem's public actions first.
 * @throws NexusError `no-such-decision`
 */
export async function readDecisionPage(suite: Suite, id: string): Promise<Decision> {
  const { client, manifest } = suite
  if (!isHash(id) || !manifest.governance) throw inputError('no-such-decision', `there is no decision ${id}`)
  const [decision, seats, { timestamp }] = await Promise.all([
    readDecisionDescription(simulating(suite), parseDecisionId(id)),
    readSeats(suite),
    client.getBlock(),
  ])
  return { ...decision, seats, now: Number(timestamp) }
}

/** Few decisions stop something, so this code loads only for them. */
async function readOwnStops(suite: Suite, { decisionId }: Decision) {
  const { readStopsOf } = await import('./stops.ts')
  return readStopsOf(suite, decisionId)
}

/** What has happened to a decision, what it has stopped, and the rails that it has founded. */
export async function readOutcome(suite: Suite, decision: Decision) {
  const { client, chain, manifest } = suite
  const entries = await readDecisionHistory(suite, decision)
  const executed = entries.find(({ kind }) => kind === 'executed')
  const stops = executed && decision.class === 'emergency' ? await readOwnStops(suite, decision) : []
  if (!executed || !manifest.rails || !decision.calls.flatMap(withCarried).some(opensRail))
    return { entries, stops, rails: [] }
  const opened = await readEvents(client, {
    address: listRailFactories(manifest.rails),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    fromBlock: chain.firstBlock,
    strict: true,
  })
  return { entries, stops, rails: opened.filter(log => log.transactionHash === executed.tx).map(({ args }) => args) }
}

export type Outcome = Awaited<ReturnType<typeof readOutcome>>
