/** Who did what to a decision, when, and why. */

import { type HistoryEntry, readReasons, withReasons } from '@nexus/actions/reasons'
import type { Message } from '@nexus/kit/message'
import type { GovernedNetwork } from '../contracts.ts'
import type { DecisionDescription } from './describe.ts'
import { say } from './messages.ts'
import { type DecisionEvent, readTimeline } from './timeline.ts'

function describeEvent({ kind, seat: by }: DecisionEvent): Message {
  const seat = by?.seatId ?? ''
  if (kind === 'passed') return say('didPassed')
  if (kind === 'executed') return say('didExecuted')
  if (kind === 'killed') return say('didKilled')
  if (kind === 'opened') return say('didOpen', { seat })
  return kind === 'withdrawn' ? say('didWithdraw', { seat }) : say('didVote', { seat, choice: say(kind) })
}

export type DecisionEntry = HistoryEntry & Pick<DecisionEvent, 'kind'>

/** Oldest first. A vote that gives the proposal's own reason does not repeat it. */
export async function readDecisionHistory(
  network: GovernedNetwork,
  { decisionId, rationaleHash }: Pick<DecisionDescription, 'decisionId' | 'rationaleHash'>,
): Promise<DecisionEntry[]> {
  const events = await readTimeline(network, Number.MAX_SAFE_INTEGER, decisionId)
  const entries = events.map(event => ({
    kind: event.kind,
    at: event.at,
    tx: event.tx,
    account: event.seat?.owner ?? null,
    what: describeEvent(event),
    isAgainst: ['no', 'veto', 'killed'].includes(event.kind),
    reasonHash: event.reasonHash === rationaleHash ? undefined : event.reasonHash,
  }))
  return withReasons(network, entries)
}

/** Adds the published texts of the decisions' rationales and ballots, with one search for all. */
export async function withPublishedReasons(
  network: GovernedNetwork,
  decisions: readonly DecisionDescription[],
): Promise<DecisionDescription[]> {
  const hashesOf = ({ ballots, rationaleHash, untrusted }: DecisionDescription) => [
    ...(untrusted.rationale === null ? [rationaleHash] : []),
    ...ballots.map(ballot => ballot.rationaleHash),
  ]
  const texts = await readReasons(network, decisions.flatMap(hashesOf))
  return decisions.map(decision => {
    const found = hashesOf(decision).flatMap(hash => (texts.has(hash) ? [[hash, `${texts.get(hash)}`] as const] : []))
    if (found.length === 0) return decision
    return { ...decision, untrusted: { ...decision.untrusted, reasons: Object.fromEntries(found) } }
  })
}
