import type { PlannedCall } from '@nexus/actions/planned-call'
import type { SentCall } from '@nexus/actions/send-calls'
import { encodeCall } from '@nexus/governance/call'
import type { CallInput } from '@nexus/governance/calls-file'
import type { Rationale } from '@nexus/governance/nvm/rationale'
import { inputError } from '@nexus/kit/errors'
import type { Client, Hex } from 'viem'
import { executeDecision } from '../actions/execute-decision.ts'
import { getDecision } from '../actions/get-decision.ts'
import { getSeats } from '../actions/get-seats.ts'
import { type ProposeDecisionErrorCode, proposeDecision } from '../actions/propose-decision.ts'
import { type VoteOnDecisionErrorCode, voteOnDecision } from '../actions/vote-on-decision.ts'
import type { CheckedCalls } from '../checked-calls.ts'
import { connectSender, type WriteParameters } from '../write.ts'
import { actAs } from './accounts.ts'
import { advanceClock } from './clock.ts'

export interface PassDecisionParameters extends WriteParameters, Partial<Rationale> {
  /** The calls of a new decision: named, encoded, or those of a `prepare…` action. */
  calls?: readonly (CallInput | PlannedCall)[] | undefined
  /** Instead of `calls`: a decision that is open. Seats that have voted keep their votes. */
  decisionId?: Hex | undefined
}

export interface PassDecisionReturnType {
  decisionId: Hex
  /** The execution, with its events. */
  transactions: SentCall[]
}

export type PassDecisionErrorCode = ProposeDecisionErrorCode | VoteOnDecisionErrorCode | 'not-local-chain'

export const TEST_REASON = 'Passed by a test'

/**
 * Opens a decision of the seats, has enough seats vote yes, moves the clock past the delay, and executes it.
 * @throws NexusError with a `PassDecisionErrorCode`
 * @example
 * await passDecision(client, { manifest, calls: [{ contract: 'EvidenceRegistry', function: 'pause', args: [86_400] }] })
 */
export async function passDecision<const Call extends CallInput | PlannedCall>(
  client: Client,
  parameters: PassDecisionParameters & CheckedCalls<Call>,
): Promise<PassDecisionReturnType> {
  const sender = await connectSender(client, parameters)
  const { calls: given, decisionId: openId, ...rest }: PassDecisionParameters = parameters
  // A test that passes the same payment twice means it.
  const common = { ...rest, again: true }
  if ((given === undefined) === (openId === undefined)) throw inputError('usage', 'pass either `calls` or `decisionId`')
  const { manifest, rationale = TEST_REASON } = common
  const seats = (await getSeats(client, { manifest })).filter(seat => !seat.lapsed)
  if (!seats[0])
    throw inputError('seat-lapsed', 'the terms of all seats have ended: renew them before you move the clock')
  const calls = (given ?? []).map(call => ('abi' in call ? encodeCall(call) : call))
  const { decisionId } = openId
    ? { decisionId: openId }
    : await actAs(sender, seats[0].owner, account => proposeDecision(client, { ...common, account, calls, rationale }))

  const { tally, next } = await getDecision(client, { manifest, decisionId })
  const voted = Object.values(tally).flat()
  const vote = { manifest, decisionId, choice: 'yes', rationale: TEST_REASON } as const
  for (const { owner } of seats.filter(({ seatId }) => !voted.includes(seatId)).slice(0, next?.yesNeeded ?? 0))
    await actAs(sender, owner, account => voteOnDecision(client, { ...vote, account }))

  const passed = await getDecision(client, { manifest, decisionId })
  if (passed.next?.kind === 'wait') await advanceClock(client, passed.next.endsAt)
  return { decisionId, ...(await executeDecision(client, { ...common, decisionId })) }
}
