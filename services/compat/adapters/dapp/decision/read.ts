import { type Assessment, assessmentIn } from '@nexus/governance/assessment'
import { type DecisionView, readDecision } from '@nexus/governance/decisions'
import { readMoney, type Transfer } from '@nexus/governance/money'
import { textIn } from '@nexus/governance/published-text'
import { readSeats, type SeatView } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { type Hex, isHash } from 'viem'
import type { Suite } from '../../../../../dapp/src/chain/open.ts'

export interface Decision extends DecisionView {
  seats: readonly SeatView[]
  /** Unix seconds, of the newest block. */
  now: number
  money: readonly Transfer[]
  /** Why it was proposed, where the chain has the words. */
  reason: string | null
  /** Who could be harmed, if the proposal says. */
  assessment: Assessment | null
}

/** @throws NexusError `no-such-decision` */
export async function readDecisionPage(suite: Suite, id: string): Promise<Decision> {
  const { client, manifest } = suite
  if (!isHash(id) || !manifest.governance) throw inputError('no-such-decision', `there is no decision ${id}`)
  const [view, seats, { timestamp }] = await Promise.all([
    readDecision(suite, id.toLowerCase() as Hex),
    readSeats(suite),
    client.getBlock(),
  ])
  const text = textIn(view.proposal.rationaleURI, view.proposal.rationaleHash)
  return {
    ...view,
    seats,
    now: Number(timestamp),
    money: await readMoney(suite, view.calls),
    ...(text === null ? { reason: null, assessment: null } : assessmentIn(text)),
  }
}
