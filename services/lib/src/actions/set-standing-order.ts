import type { SentCall } from '@nexus/actions/send-calls'
import { planOrder } from '@nexus/cover/onchain/facilities/invest'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { sdkText } from '../remedies.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetFacilityErrorCode } from './get-facility.ts'

export interface SetStandingOrderParameters extends WriteParameters {
  facility: Address
  /** False withdraws the order. */
  roll: boolean
}

export interface StandingOrder {
  /** Show these to the investor. */
  warnings: string[]
}

export type PrepareSetStandingOrderReturnType = StandingOrder & Prepared
export type SetStandingOrderReturnType = StandingOrder & { transactions: SentCall[] }
export type SetStandingOrderErrorCode = SendErrorCode | GetFacilityErrorCode | 'bad-facility'

/**
 * Gives or withdraws the order to roll what returns into the curator's next facility. It also applies to the later facilities that
 * the capital has reached. It is safe to repeat.
 * @throws NexusError with a `SetStandingOrderErrorCode`
 * @example
 * await setStandingOrder(client, { manifest, facility, roll: false })
 */
export async function setStandingOrder(
  client: Client,
  parameters: SetStandingOrderParameters,
): Promise<SetStandingOrderReturnType> {
  return sendAction(client, parameters, 'setStandingOrder', () => prepareSetStandingOrder(client, parameters))
}

/**
 * Returns what the investor must know, and the calls of `setStandingOrder`. It sends nothing.
 * @throws NexusError with a `SetStandingOrderErrorCode`
 * @example
 * const { calls } = await prepareSetStandingOrder(client, { manifest, account, facility, roll: false })
 */
export async function prepareSetStandingOrder(
  client: Client,
  parameters: SetStandingOrderParameters,
): Promise<PrepareSetStandingOrderReturnType> {
  requireNetwork(client, parameters, '{ manifest, facility, roll }')
  const facility = parseRecipient(parameters.facility, 'facility')
  if (typeof parameters.roll !== 'boolean') throw inputError('usage', 'invalid `roll`: expected true or false')
  const { calls, warnings } = await planOrder(await connectSender(client, parameters), facility, parameters.roll)
  return { calls, warnings: warnings.map(one => sdkText(one)) }
}
