import { listRounds, type RoundSummary } from '@nexus/funding/chain/describe'
import type { Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireParameters } from '../usage.ts'

export type GetRoundsParameters = NetworkParameters
export interface GetRoundsReturnType {
  rounds: RoundSummary[]
}
export type GetRoundsErrorCode = ChainErrorCode | 'no-funding'

/**
 * Lists the quadratic funding rounds of a network, oldest first.
 * @throws NexusError with a `GetRoundsErrorCode`
 * @example
 * const { rounds } = await getRounds(client, { manifest })
 * const open = rounds.filter(round => round.phase === 'contribution')
 */
export async function getRounds(client: Client, parameters: GetRoundsParameters): Promise<GetRoundsReturnType> {
  requireParameters(parameters, '{ manifest }')
  return { rounds: await listRounds(await connect(client, parameters.manifest)) }
}
