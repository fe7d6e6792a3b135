import { describeRound, type RoundDescription } from '@nexus/funding/chain/describe'
import type { Address, Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export interface GetRoundParameters extends NetworkParameters {
  /** The address of the round. */
  round: Address
}
export type GetRoundReturnType = RoundDescription
export type GetRoundErrorCode = ChainErrorCode | 'no-funding' | 'bad-address' | 'no-such-round'

/**
 * Describes a quadratic funding round: its phase, its projects, and the match of each. The match is computed from the round's events.
 * `differences` lists any total of the contract that disagrees.
 * @throws NexusError with a `GetRoundErrorCode`
 * @example
 * const { projects } = await getRound(client, { manifest, round })
 * for (const { projectId, donatedAssets, matchedAssets } of projects) console.log(projectId, donatedAssets, matchedAssets)
 */
export async function getRound(client: Client, parameters: GetRoundParameters): Promise<GetRoundReturnType> {
  requireNetwork(client, parameters, '{ manifest, round }')
  return describeRound(await connect(client, parameters.manifest), parameters.round)
}
