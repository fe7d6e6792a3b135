import { type DecisionDescription, readDecisionDescription } from '@nexus/governance/nvm/describe'
import { parseDecisionId } from '@nexus/governance/nvm/module'
import { readSeats, type SeatView } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { isHash } from 'viem'
import type { Suite } from '../chain/open.ts'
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
