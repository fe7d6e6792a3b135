/** The vote of one seat: by its owner's transaction, or as a signed ballot. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import type { BallotFile } from '../ballot-file.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { type Ballot, type ChoiceName, choiceNames, typedDataOfBallot, withdrawalTypedData } from '../decision.ts'
import { readWithdrawals } from '../decisions.ts'
import { requireLostSeats } from '../lost-seats.ts'
import type { SeatView } from '../seats.ts'
import { type DecisionDescription, readDecisionDescription } from './describe.ts'
import { type SeatHolder, signForSeat, signTyped } from './holder.ts'
import { moduleAt, moduleCall } from './module.ts'
import { hashRationale } from './rationale.ts'

/** @throws NexusError `bad-choice` */
export function parseChoice(text: string): ChoiceName {
  const choice = choiceNames.find(name => name === text)
  if (choice) return choice
  throw inputError('bad-choice', `unknown choice "${text}"; use one of: ${choiceNames.join(', ')}`, { text })
}

export interface Vote {
  decisionId: Hex
  choice: ChoiceName
  rationale: string
}

/** @throws NexusError `bad-choice`, `no-rationale` */
export function unsignedBallot(
  network: Pick<GovernedNetwork, 'manifest'>,
  seat: SeatView,
  { decisionId, choice, rationale }: Vote,
): BallotFile {
  return {
    ...moduleAt(network),
    decisionId,
    seatId: seat.seatId,
    seatEpoch: seat.epoch,
    choice: parseChoice(choice),
    rationale,
    rationaleHash: hashRationale(rationale),
    signer: { kind: 'other' },
    signature: null,
  }
}

/** Builds the call by which the owner of a seat votes. It replaces an earlier vote of the seat. */
export const castCall = (
  network: Pick<GovernedNetwork, 'manifest'>,
  { decisionId, seatId, choice, rationaleHash }: Omit<Ballot, 'seatEpoch'>,
): PlannedCall =>
  moduleCall(network, `${choice} of seat ${seatId}`, 'cast', [
    decisionId,
    seatId,
    choiceNames.indexOf(choice),
    rationaleHash,
  ])

/**
 * Gives a ballot its deadline. Once a seat has withdrawn its ballots of a decision, a new one counts only with a deadline.
 * @throws NexusError `needs-until`
 */
export function withDeadline(ballot: BallotFile, deadline: number | undefined, withdrawals: number): BallotFile {
  if (deadline !== undefined) return { ...ballot, end: { deadline, withdrawals } }
  if (withdrawals === 0) return ballot
  const { seatId, decisionId } = ballot
  throw refusal(
    'needs-until',
    `seat ${seatId} has withdrawn its ballots of this decision, so a new one must have an end`,
    { seatId, decisionId, withdrawals },
    [{ name: 'until', value: 'give' }],
  )
}

/** Does the same, and checks the deadline on chain. @throws NexusError `needs-until`, `older-nvm`, `until-past` */
export async function withCheckedDeadline(
  network: GovernedNetwork,
  ballot: BallotFile,
  deadline: number | undefined,
): Promise<BallotFile> {
  const withdrawals = await readWithdrawals(network, ballot.decisionId, ballot.seatId)
  if (deadline === undefined) return withDeadline(ballot, deadline, withdrawals)
  await requireLostSeats(network, 'a ballot cannot have a deadline', { deadline }, [{ name: 'until', value: 'none' }])
  const now = Number((await network.client.getBlock()).timestamp)
  if (now < deadline) return withDeadline(ballot, deadline, withdrawals)
  const until = formatUtcSeconds(deadline)
  throw refusal('until-past', `the deadline ${until} is in the past`, { until, now: formatUtcSeconds(now) }, [
    { name: 'until', value: 'later' },
  ])
}

export const signBallot = async (ballot: BallotFile, holder: SeatHolder): Promise<BallotFile> => ({
  ...ballot,
  signer: holder.by,
  signature: await signTyped(holder, typedDataOfBallot(ballot, ballot)),
})

export interface WithdrawalPlan {
  call: PlannedCall
  decision: DecisionDescription
  /** How often the seat will have withdrawn. */
  withdrawals: number
}

/** Takes back the vote of a seat, and voids the ballots that it has signed for the decision. @throws NexusError `older-nvm` */
export async function planWithdrawal(
  network: GovernedNetwork,
  seat: SeatView,
  decisionId: Hex,
  holder: SeatHolder | null,
): Promise<WithdrawalPlan> {
  const { seatId, epoch: seatEpoch } = seat
  await requireLostSeats(
    network,
    'a signed ballot stays valid while the decision is open. Vote with `nexus nvm vote` before anyone sends it: only the first vote of a seat counts',
  )
  const decision = await readDecisionDescription(network, decisionId)
  const withdrawals = await readWithdrawals(network, decisionId, seatId)
  const typedData = withdrawalTypedData(moduleAt(network), { decisionId, seatId, seatEpoch, withdrawals })
  const args = [decisionId, seatId, await signForSeat(seat, holder, typedData)]
  return {
    call: moduleCall(network, `withdraw ballots of seat ${seatId}`, 'withdrawBallots', args),
    decision,
    withdrawals: withdrawals + 1,
  }
}
