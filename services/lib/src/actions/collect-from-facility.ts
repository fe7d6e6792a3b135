import type { SentCall } from '@nexus/actions/send-calls'
import { planFacilityCollection } from '@nexus/cover/onchain/facilities/invest'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { Collected } from './collect.ts'
import type { GetFacilityErrorCode } from './get-facility.ts'

export interface CollectFromFacilityParameters extends WriteParameters {
  facility: Address
  /** The account whose money it is. Others cannot pay it while its standing order can roll. Default: the account that sends. */
  owner?: Address | undefined
  /** Another receiver, which only the owner can name. */
  to?: Address | undefined
}

type FacilityCollection = Collected & {
  /** Show these to the investor. */
  warnings: string[]
}

export type PrepareCollectFromFacilityReturnType = FacilityCollection & Prepared
export type CollectFromFacilityReturnType = FacilityCollection & { transactions: SentCall[] }
export type CollectFromFacilityErrorCode = SendErrorCode | GetFacilityErrorCode | 'pays-token'

/**
 * Pays an investor what has returned to a facility, and to the later ones that the capital has rolled into. It is safe to repeat.
 * @throws NexusError with a `CollectFromFacilityErrorCode`
 * @example
 * await collectFromFacility(client, { manifest, facility })
 */
export async function collectFromFacility(
  client: Client,
  parameters: CollectFromFacilityParameters,
): Promise<CollectFromFacilityReturnType> {
  return sendAction(client, parameters, 'collectFromFacility', () => prepareCollectFromFacility(client, parameters))
}

/**
 * Returns what is due, and the calls of `collectFromFacility`. It sends nothing.
 * @throws NexusError with a `CollectFromFacilityErrorCode`
 * @example
 * const { calls } = await prepareCollectFromFacility(client, { manifest, account, facility })
 */
export async function prepareCollectFromFacility(
  client: Client,
  parameters: CollectFromFacilityParameters,
): Promise<PrepareCollectFromFacilityReturnType> {
  requireNetwork(client, parameters, '{ manifest, facility }')
  const facility = parseRecipient(parameters.facility, 'facility')
  const sender = await connectSender(client, parameters)
  const owner = parseRecipient(parameters.owner ?? sender.account.address, 'owner')
  const to = parseRecipient(parameters.to ?? owner, 'to')
  return { owner, ...(await planFacilityCollection(sender, { facility, owner, to })) }
}
