import { describeRegister, type RegisterDescription } from '@nexus/funding/residents/credits'
import type { Address, Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import { requireNetwork } from '../usage.ts'
import type { GetRoundErrorCode } from './get-round.ts'

export interface GetResidentRegisterParameters extends NetworkParameters {
  register: Address
}
export type GetResidentRegisterReturnType = RegisterDescription
export type GetResidentRegisterErrorCode = GetRoundErrorCode | 'no-such-register'

/**
 * Reads the public counts of a register of residents, and the credits of its rounds.
 * @throws NexusError with a `GetResidentRegisterErrorCode`
 * @example
 * const { counts, credits } = await getResidentRegister(client, { manifest, register })
 */
export async function getResidentRegister(
  client: Client,
  parameters: GetResidentRegisterParameters,
): Promise<GetResidentRegisterReturnType> {
  requireNetwork(client, parameters, '{ manifest, register }')
  return describeRegister(await connect(client, parameters.manifest), parameters.register)
}
