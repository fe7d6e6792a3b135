import { type FacilityOutlook, readOutlook } from '@nexus/cover/onchain/facilities/outlook'
import {
  describeFacility,
  type FacilityDescription,
  type FacilityHolding,
  readHolding,
} from '@nexus/cover/onchain/facilities/read'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export interface GetFacilityParameters extends NetworkParameters {
  facility: Address
  /** Also reads this account's capital and standing order. */
  depositor?: Address | undefined
}

export interface GetFacilityReturnType extends FacilityDescription {
  /** It rests on the sellers' figures, which nobody has checked. */
  outlook: FacilityOutlook
  /** Null without a `depositor`. */
  holding: FacilityHolding | null
}

export type GetFacilityErrorCode = ChainErrorCode | 'no-facilities' | 'no-such-facility' | 'bad-address'

/**
 * Describes a facility, with each layer's expected return, worst past year and dates.
 * @throws NexusError with a `GetFacilityErrorCode`
 * @example
 * const { outlook } = await getFacility(client, { manifest, facility })
 */
export async function getFacility(client: Client, parameters: GetFacilityParameters): Promise<GetFacilityReturnType> {
  requireNetwork(client, parameters, '{ manifest, facility }')
  const address = parseRecipient(parameters.facility, 'facility')
  const depositor = parameters.depositor === undefined ? null : parseRecipient(parameters.depositor, 'depositor')
  const network = await connect(client, parameters.manifest, parameters)
  const facility = await describeFacility(network, address)
  const [outlook, holding] = await Promise.all([
    readOutlook(network, facility),
    depositor && readHolding(network, address, depositor),
  ])
  return { ...facility, outlook, holding }
}
