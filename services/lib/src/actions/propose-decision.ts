import { withChainErrors } from '@nexus/actions/reading'
import { type SentCall, simulateCall } from '@nexus/actions/send-calls'
import { type CallInput, encodeCalls } from '@nexus/governance/calls-file'
import { parseCitations } from '@nexus/governance/citations'
import { contractsOf } from '@nexus/governance/contracts'
import type { SeatHolder } from '@nexus/governance/nvm/holder'
import { type OpeningPlan, planOpening, randomNonce } from '@nexus/governance/nvm/open'
import { encodeRationale, type Rationale } from '@nexus/governance/nvm/rationale'
import { findSeat } from '@nexus/governance/seats'
import type { Client, Hex } from 'viem'
import type { CheckedCalls } from '../checked-calls.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, sendAction, type WriteParameters } from '../write.ts'

export interface ProposeDecisionParameters extends WriteParameters, Rationale {
  /** The calls that the Safe will make. They determine the class, and so the votes and the delay. */
  calls: readonly CallInput[]
  /** The seat that proposes. By default, the one that the account owns. */
  seatId?: number | undefined
  /** The key of the seat, if the account does not own it. */
  holder?: SeatHolder | undefined
  /** The evidence packs that the decision is based on. */
  citedAeps?: readonly Hex[] | undefined
  /** Tells this decision from an identical one. Random by default. */
  nonce?: bigint | undefined
}

export type PrepareProposeDecisionReturnType = OpeningPlan

export interface ProposeDecisionReturnType {
  decisionId: Hex
  transactions: SentCall[]
}

export type ProposeDecisionErrorCode =
  | SendErrorCode
  | 'no-governance'
  | 'bad-calls'
  | 'no-such-contract'
  | 'bad-aep-id'
  | 'no-rationale'
  | 'bad-assessment'
  | 'no-seat'
  | 'vacant-seat'
  | 'not-the-seats-key'

/**
 * Checks and simulates the opening of a decision, and tells its class. It sends nothing.
 * @throws NexusError with a `ProposeDecisionErrorCode`
 * @example
 * const { calls: toSend, rule } = await prepareProposeDecision(client, { manifest, calls, rationale })
 */
export async function prepareProposeDecision<const Call extends CallInput>(
  client: Client,
  parameters: ProposeDecisionParameters & CheckedCalls<Call>,
): Promise<PrepareProposeDecisionReturnType> {
  requireNetwork(client, parameters, '{ manifest, calls, rationale }')
  const { manifest, seatId, holder = null, nonce = randomNonce() } = parameters
  const calls = encodeCalls(parameters.calls, contractsOf(manifest))
  const citedAeps = parseCitations(parameters.citedAeps)
  const rationale = encodeRationale(parameters, calls)
  const sender = await connectSender(client, parameters)
  const seat = await withChainErrors(() => findSeat(sender.network, seatId, sender.account.address))
  const proposal = { seatId: seat.seatId, nonce, calls, ...rationale, citedAeps }
  const plan = await withChainErrors(() => planOpening(sender.network, seat, proposal, holder))
  await simulateCall(sender, plan.calls[0])
  return plan
}

/**
 * Opens a decision of the seats for a seat. This is no vote: the seat votes like the others.
 * @throws NexusError with a `ProposeDecisionErrorCode`
 * @example
 * const { decisionId } = await proposeDecision(client, {
 *   manifest,
 *   calls: [{ contract: 'EvidenceRegistry', function: 'pause', args: [86_400] }],
 *   rationale: 'The rain feed reports wrong values',
 * })
 */
export async function proposeDecision<const Call extends CallInput>(
  client: Client,
  parameters: ProposeDecisionParameters & CheckedCalls<Call>,
): Promise<ProposeDecisionReturnType> {
  return sendAction(client, parameters, 'proposeDecision', async () => {
    const { calls, decisionId } = await prepareProposeDecision<Call>(client, parameters)
    return { decisionId, calls }
  })
}
