import { withChainErrors } from '@nexus/actions/reading'
import { type RailProposalDescription, readProposalDescription } from '@nexus/governance/rail/describe'
import { findProposal, type RailReference, resolveRail } from '@nexus/governance/rail/read'
import type { Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { RailErrorCode } from '../governance-errors.ts'
import { throwForSdk } from '../remedies.ts'
import { requireNetwork } from '../usage.ts'

export interface RailParameters extends NetworkParameters {
  /** The number of the rail, or the address of its governor. By default, the only rail. */
  rail?: RailReference | undefined
}

export interface GetRailProposalParameters extends RailParameters {
  proposalId: bigint
}

export type GetRailProposalReturnType = RailProposalDescription

export type GetRailProposalErrorCode = RailErrorCode | 'no-such-proposal'

/**
 * Describes a proposal of a rail: its calls, the money and powers that they give, the votes, and the steps that are possible now. The
 * proposer's text is under `untrusted`.
 * @throws NexusError with a `GetRailProposalErrorCode`
 * @example
 * const { state, steps, needsConsent } = await getRailProposal(client, { manifest, rail: 1, proposalId })
 */
export async function getRailProposal(
  client: Client,
  parameters: GetRailProposalParameters,
): Promise<GetRailProposalReturnType> {
  requireNetwork(client, parameters, '{ manifest, proposalId }')
  const network = await connect(client, parameters.manifest)
  return withChainErrors(async () => {
    const rail = await resolveRail(network, parameters.rail).catch(throwForSdk)
    return readProposalDescription(network, rail, await findProposal(network, rail, parameters.proposalId))
  })
}
