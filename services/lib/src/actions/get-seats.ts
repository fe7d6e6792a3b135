import { withChainErrors } from '@nexus/actions/reading'
import { readSeats, type SeatView } from '@nexus/governance/seats'
import type { Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export type GetSeatsParameters = NetworkParameters
export type GetSeatsReturnType = SeatView[]
export type GetSeatsErrorCode = ChainErrorCode | 'no-governance'

/**
 * Lists the seats of the NVM, with their owners, keys and terms.
 * @throws NexusError with a `GetSeatsErrorCode`
 * @example
 * const seats = await getSeats(client, { manifest })
 */
export async function getSeats(client: Client, parameters: GetSeatsParameters): Promise<GetSeatsReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const network = await connect(client, parameters.manifest)
  return withChainErrors(() => readSeats(network))
}
