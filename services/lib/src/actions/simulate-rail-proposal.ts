import { withChainErrors } from '@nexus/actions/reading'
import { type CallInput, encodeCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import type { OpenFork } from '@nexus/governance/fork'
import { resolveRail } from '@nexus/governance/rail/read'
import { type ProposalSimulation, simulateProposal } from '@nexus/governance/rail/simulate-proposal'
import { inputError } from '@nexus/kit/errors'
import type { Client } from 'viem'
import type { CheckedCalls } from '../checked-calls.ts'
import { connect } from '../connect.ts'
import { throwForSdk } from '../remedies.ts'
import { requireNetwork } from '../usage.ts'
import { type GetRailProposalErrorCode, getRailProposal, type RailParameters } from './get-rail-proposal.ts'

export interface SimulateRailProposalParameters extends RailParameters {
  /** A proposal that is on chain. */
  proposalId?: bigint | undefined
  /** Instead of `proposalId`: calls that are not proposed yet. */
  calls?: readonly CallInput[] | undefined
  /** In Node, pass the SDK's `openFork`. Without it, each call runs alone with `eth_call`, and `changes` is null. */
  openFork?: OpenFork | undefined
  /** Leaves storage slots out of `changes.effects`. */
  balancesOnly?: boolean | undefined
}

export type SimulateRailProposalReturnType = ProposalSimulation

export type SimulateRailProposalErrorCode =
  GetRailProposalErrorCode | 'usage' | 'bad-calls' | 'no-such-contract' | 'no-rpc' | 'cannot-fork'

/**
 * Runs the calls of a proposal as the rail's timelock, and tells which balances, roles and storage slots change. It sends nothing, and
 * does not check votes or the consent of the seats. A call that reverts is no error: see `refused`.
 * @throws NexusError with a `SimulateRailProposalErrorCode`
 * @example
 * const { changes } = await simulateRailProposal(client, { manifest, calls, openFork })
 * await proposeToRail(client, { manifest, calls, description, effects: changes?.effects })
 */
export async function simulateRailProposal<const Call extends CallInput>(
  client: Client,
  parameters: SimulateRailProposalParameters & CheckedCalls<Call>,
): Promise<SimulateRailProposalReturnType> {
  requireNetwork(client, parameters, '{ manifest, proposalId }')
  const { manifest, proposalId, calls, openFork, balancesOnly = false } = parameters
  if ((proposalId === undefined) === (calls === undefined))
    throw inputError('usage', 'nothing to simulate: give either `proposalId` or `calls`')
  const network = await connect(client, manifest)
  const rail = await withChainErrors(() => resolveRail(network, parameters.rail)).catch(throwForSdk)
  const proposal =
    proposalId === undefined ? null : await getRailProposal(client, { manifest, rail: rail.id, proposalId })
  const encoded = proposal?.calls ?? encodeCalls(calls ?? [], contractsOf(manifest, rail))
  const settings = { readyAt: proposal?.readyAt ?? 0, balancesOnly, openFork }
  return withChainErrors(() => simulateProposal(network, rail, encoded, settings))
}
