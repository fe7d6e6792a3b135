import { withChainErrors } from '@nexus/actions/reading'
import { type CallInput, encodeCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import type { OpenFork } from '@nexus/governance/fork'
import { type DecisionSimulation, simulateAsSafe } from '@nexus/governance/nvm/simulate'
import { inputError } from '@nexus/kit/errors'
import type { Client, Hex } from 'viem'
import type { CheckedCalls } from '../checked-calls.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import type { DecisionErrorCode } from '../governance-errors.ts'
import { requireNetwork } from '../usage.ts'
import { getDecision } from './get-decision.ts'

export interface SimulateDecisionParameters extends NetworkParameters {
  /** A decision that is on chain. */
  decisionId?: Hex | undefined
  /** Instead of `decisionId`: calls that are not proposed yet. */
  calls?: readonly CallInput[] | undefined
  /** In Node, pass the SDK's `openFork`. Without it, each call runs alone with `eth_call`, and `changes` is null. */
  openFork?: OpenFork | undefined
}

export type SimulateDecisionReturnType = DecisionSimulation

export type SimulateDecisionErrorCode =
  DecisionErrorCode | 'usage' | 'bad-calls' | 'no-such-contract' | 'no-rpc' | 'cannot-fork'

/**
 * Runs the calls of a decision as the Safe, and tells whose money and which roles change. It sends nothing, and does not check votes
 * or the guards. `effects` says whether the constitution would refuse. A call that reverts is no error: see `refused`.
 * @throws NexusError with a `SimulateDecisionErrorCode`
 * @example
 * const { refused, changes } = await simulateDecision(client, { manifest, decisionId, openFork })
 */
export async function simulateDecision<const Call extends CallInput>(
  client: Client,
  parameters: SimulateDecisionParameters & CheckedCalls<Call>,
): Promise<SimulateDecisionReturnType> {
  requireNetwork(client, parameters, '{ manifest, decisionId }')
  const { manifest, decisionId, calls, openFork } = parameters
  if ((decisionId === undefined) === (calls === undefined))
    throw inputError('usage', 'nothing to simulate: give either `decisionId` or `calls`')
  const decision = decisionId === undefined ? null : await getDecision(client, { manifest, decisionId })
  const encoded = decision?.calls ?? encodeCalls(calls ?? [], contractsOf(manifest))
  const network = await connect(client, manifest)
  return withChainErrors(() => simulateAsSafe(network, encoded, decision?.readyAt ?? 0, openFork))
}
