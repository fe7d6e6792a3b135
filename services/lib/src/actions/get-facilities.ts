import { describeFacility, type FacilityDescription, listFacilities } from '@nexus/cover/onchain/facilities/read'
import type { Client } from 'viem'
import { connect, eachGeneration, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export type GetFacilitiesParameters = NetworkParameters
export interface GetFacilitiesReturnType {
  facilities: FacilityDescription[]
}
export type GetFacilitiesErrorCode = ChainErrorCode

/**
 * Lists the facilities in the manifest's tokens, the newest first. Anyone can open one: read it with `getFacility` before you deposit.
 * @throws NexusError with a `GetFacilitiesErrorCode`
 * @example
 * const { facilities } = await getFacilities(client, { manifest })
 */
export async function getFacilities(
  client: Client,
  parameters: GetFacilitiesParameters,
): Promise<GetFacilitiesReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const network = await connect(client, parameters.manifest)
  const lists = eachGeneration(network, 'Facilities').map(async own =>
    Promise.all((await listFacilities(own)).map(facility => describeFacility(own, facility))),
  )
  return { facilities: (await Promise.all(lists)).flat() }
}
