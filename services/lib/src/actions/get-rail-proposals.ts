import { withChainErrors } from '@nexus/actions/reading'
import { type RailProposalDescription, readProposalDescriptions } from '@nexus/governance/rail/describe'
import { resolveRail } from '@nexus/governance/rail/read'
import type { Client } from 'viem'
import { connect } from '../connect.ts'
import type { RailErrorCode } from '../governance-errors.ts'
import { throwForSdk } from '../remedies.ts'
import { requireNetwork } from '../usage.ts'
import type { RailParameters } from './get-rail-proposal.ts'

export interface GetRailProposalsParameters extends RailParameters {
  /** Describe only so many of the newest proposals. By default, all. */
  limit?: number | undefined
}

export interface GetRailProposalsReturnType {
  /** How many proposals the rail has. */
  total: number
  /** Oldest first. */
  proposals: RailProposalDescription[]
  /** The IDs of proposals that could not be read, and are not in `proposals`. `getRailProposal` gives the error of each. */
  unreadable: bigint[]
}

export type GetRailProposalsErrorCode = RailErrorCode

/**
 * Describes the proposals of a rail.
 * @throws NexusError with a `GetRailProposalsErrorCode`
 * @example
 * const { proposals } = await getRailProposals(client, { manifest, rail: 1, limit: 10 })
 */
export async function getRailProposals(
  client: Client,
  parameters: GetRailProposalsParameters,
): Promise<GetRailProposalsReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const { manifest, rail, limit } = parameters
  const network = await connect(client, manifest)
  return withChainErrors(async () =>
    readProposalDescriptions(network, await resolveRail(network, rail).catch(throwForSdk), limit),
  )
}
