import { withChainErrors } from '@nexus/actions/reading'
import { type RailSummary, readRailSummaries } from '@nexus/governance/rail/summaries'
import type { Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { withRailName } from '../rail-name.ts'
import { requireNetwork } from '../usage.ts'

export type GetRailsParameters = NetworkParameters
export type GetRailsReturnType = (RailSummary & { untrusted: { name: string | null } })[]
export type GetRailsErrorCode = ChainErrorCode | 'no-rails'

/**
 * Lists the rails, oldest first, with their contracts and members. Their founders chose the names.
 * @throws NexusError with a `GetRailsErrorCode`
 * @example
 * const rails = await getRails(client, { manifest })
 */
export async function getRails(client: Client, parameters: GetRailsParameters): Promise<GetRailsReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const network = await connect(client, parameters.manifest)
  const rails = await withChainErrors(() => readRailSummaries(network))
  return rails.map(withRailName)
}
