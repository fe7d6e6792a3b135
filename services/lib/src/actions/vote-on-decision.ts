import { planParsed } from '@nexus/actions/action'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { type SentCall, simulateCall } from '@nexus/actions/send-calls'
import type { BallotFile } from '@nexus/governance/ballot-file'
import type { ChoiceName } from '@nexus/governance/decision'
import { type BallotContext, voteAction } from '@nexus/governance/nvm/ballot-actions'
import { type DecisionDescription, readDecisionDescription } from '@nexus/governance/nvm/describe'
import { type SeatHolder, signingOnce } from '@nexus/governance/nvm/holder'
import { parseDecisionId } from '@nexus/governance/nvm/module'
import { findSeat, type SeatView } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import type { Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import type { DecisionErrorCode } from '../governance-errors.ts'
import { throwForSdk } from '../remedies.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, sendAction, type WriteParameters } from '../write.ts'

export interface VoteOnDecisionParameters extends WriteParameters {
  decisionId: Hex
  choice: ChoiceName
  /** The reason for the vote. Its hash goes on chain. */
  rationale: string
  /** Also publishes the text of the reason, for ever, in a second transaction after the vote. */
  publishReason?: boolean | undefined
  /** The seat that votes. By default, the one that the account owns. */
  seatId?: number | undefined
  /** The key of the seat, if the account does not own it. The vote is then a signed ballot, which cannot replace an earlier vote. */
  holder?: SeatHolder | undefined
  /** With `holder`: the ballot is void from this time on, in Unix seconds. */
  deadlineAt?: number | undefined
}

export interface PrepareVoteOnDecisionReturnType {
  calls: PlannedCall[]
  /** As it stands before the vote. */
  decision: DecisionDescription
  seat: SeatView
  /** Its signature is null if the owner of the seat votes. */
  ballot: BallotFile
  /** Only if the network cannot publish the reason. */
  warnings?: string[]
}

export interface VoteOnDecisionReturnType {
  seatId: number
  transactions: SentCall[]
}

export type VoteOnDecisionErrorCode =
  | DecisionErrorCode
  | SendErrorCode
  | 'usage'
  | 'bad-choice'
  | 'no-rationale'
  | 'no-seat'
  | 'vacant-seat'
  | 'seat-lapsed'
  | 'not-the-seats-key'
  | 'needs-until'
  | 'until-past'
  | 'older-nvm'

/**
 * Checks and simulates a vote. It sends nothing; with `holder`, it signs the ballot.
 * @throws NexusError with a `VoteOnDecisionErrorCode`
 * @example
 * const { calls, decision } = await prepareVoteOnDecision(client, { manifest, decisionId, choice: 'veto', rationale })
 */
export async function prepareVoteOnDecision(
  client: Client,
  parameters: VoteOnDecisionParameters,
): Promise<PrepareVoteOnDecisionReturnType> {
  requireNetwork(client, parameters, '{ manifest, decisionId, choice, rationale }')
  const { seatId, choice, rationale, holder, deadlineAt } = parameters
  const decisionId = parseDecisionId(parameters.decisionId)
  if (deadlineAt !== undefined && !holder)
    throw inputError('usage', 'the vote of an owner counts as soon as it is sent: leave out the deadline')
  const sender = await connectSender(client, parameters)
  const { network, account } = sender
  return withChainErrors(async () => {
    const seat = await findSeat(network, seatId, account.address)
    const decision = await readDecisionDescription(network, decisionId)
    const context: BallotContext = {
      chain: network,
      account: account.address,
      ownSeat: { seat, holder: holder ? signingOnce(holder) : null },
      isReasonPrivate: parameters.publishReason !== true,
      deadlineAt,
      simulate: call => simulateCall(sender, call),
    }
    const input = { decision: decisionId, choice, reason: rationale }
    const { calls, ballot, warnings } = await planParsed(context, voteAction, input)
    return { calls, decision, seat, ballot, ...(warnings.length > 0 && { warnings: warnings.map(messageText) }) }
  }).catch(throwForSdk)
}

/**
 * Votes on a decision of the seats for a seat. Its owner can vote again, until the decision is executed or killed.
 * @throws NexusError with a `VoteOnDecisionErrorCode`
 * @example
 * await voteOnDecision(client, { manifest, decisionId, choice: 'yes', rationale: 'The evidence is final' })
 */
export async function voteOnDecision(
  client: Client,
  parameters: VoteOnDecisionParameters,
): Promise<VoteOnDecisionReturnType> {
  return sendAction(client, parameters, 'voteOnDecision', async () => {
    const { calls, seat } = await prepareVoteOnDecision(client, parameters)
    return { seatId: seat.seatId, calls }
  })
}
