/** A seat's part in a pause, and what is left to do after it. */
import type { Call } from '@nexus/governance/call'
import { describeOpening } from '@nexus/governance/nvm/open'
import { findStopStep, type StopStep } from '@nexus/governance/nvm/open-stops'
import { listStoppableParts, stopping } from '@nexus/governance/nvm/stops'
import type { SeatView } from '@nexus/governance/seats'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { withChainErrors } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { planForSeat, type SeatOptions } from './as-seat.ts'
import type { HolderOptions } from './holder.ts'
import { showOpening, takesSeveralRuns } from './open.ts'

export async function planStop(
  input: SeatOptions & { seat: number },
  deps: Deps,
  keys: HolderOptions,
  content: { calls: Call[]; rationale: string },
): Promise<Plan> {
  const target = content.calls[0]?.to
  if (!target) throw new Error('a stop without a call')
  // A run takes one signature that was made elsewhere, so such a seat votes in its next run.
  const own = (await takesSeveralRuns(input)) ? { nonce: 0n } : { votesYes: true }
  const planned = await planForSeat(deps, { seatId: input.seat, keys }, stopping(target, { ...content, ...own }), {})
  const { calls, seat } = planned
  const after = () => withChainErrors(() => readOutcome(deps, seat, target))
  if ('step' in planned) return { calls, ...showJoining(planned.step, seat), after }
  const opening = await withChainErrors(() => describeOpening(deps.network, seat, planned.proposal))
  const plan = showOpening({ ...opening, calls })
  return { ...plan, text: own.votesYes ? `${plan.text}\nSeat ${seat.seatId} also votes yes.` : plan.text, after }
}

function showJoining(step: StopStep, { seatId, owner }: SeatView): Pick<Plan, 'effects' | 'text'> {
  const { view, seconds, reason } = step.stop
  const executes = step.kind !== 'vote' || step.completes
  const vote = `Vote yes for the stop that is open${executes ? ', and execute it' : ''}`
  return {
    effects: { decisionId: view.id, class: view.class, seatId, seconds, executes },
    text: rows(step.kind === 'vote' ? vote : 'Execute the stop that has its votes', [
      ['decision', view.id],
      ['seat', `${seatId}, owned by ${owner}`],
      ['pauses for', `${durationText(seconds)}, as its proposer chose`],
      ['its reason', reason === null ? 'not on chain' : JSON.stringify(reason)],
    ]),
  }
}

/** It reads the chain, because another seat can have opened a stop, or voted, at the same time. */
async function readOutcome({ network, account }: Deps, seat: SeatView, target: Address): Promise<string> {
  const step = await findStopStep({ chain: network, account: account.address, ownSeat: { seat, holder: null } }, target)
  if (step?.kind === 'wait')
    return `The stop ${step.stop.view.id} has not taken effect. Ask other seats to run \`nexus nvm brake\` too. Yes votes that it still needs: ${step.stop.next.yesNeeded}.`
  if (step)
    return `The stop ${step.stop.view.id} has not taken effect. Run this command again to ${step.kind === 'vote' ? 'vote for' : 'execute'} it.`
  const [parts, { timestamp }] = await Promise.all([listStoppableParts(network), network.client.getBlock()])
  const until = parts.find(({ address }) => address === target)?.pausedUntil ?? 0
  return until > timestamp
    ? `It is paused until ${formatUtcSeconds(until)}.`
    : 'Nothing is paused: run this command again.'
}
