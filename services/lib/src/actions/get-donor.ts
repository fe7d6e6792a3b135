import { type Donor, readDonor } from '@nexus/funding/chain/donor'
import { readRoundTokens } from '@nexus/funding/chain/tokens'
import type { Address, Client } from 'viem'
import { connect } from '../connect.ts'
import { requireNetwork } from '../usage.ts'
import type { GetRoundErrorCode, GetRoundParameters } from './get-round.ts'

export interface GetDonorParameters extends GetRoundParameters {
  account: Address
}
export type GetDonorReturnType = Donor
export type GetDonorErrorCode = GetRoundErrorCode

/**
 * Reads whether an account is registered as a person in a round, and what it donates.
 * @throws NexusError with a `GetDonorErrorCode`
 * @example
 * const { isRegistered, donations } = await getDonor(client, { manifest, round, account: account.address })
 */
export async function getDonor(client: Client, parameters: GetDonorParameters): Promise<GetDonorReturnType> {
  requireNetwork(client, parameters, '{ manifest, round, account }')
  const network = await connect(client, parameters.manifest)
  return readDonor(network, await readRoundTokens(network, parameters.round), parameters.account)
}
