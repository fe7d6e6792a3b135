import type { Asset } from '@nexus/actions/asset'
import { planChecked } from '@nexus/actions/check-again'
import type { SentCall } from '@nexus/actions/send-calls'
import { planFacilityDeposit } from '@nexus/cover/onchain/facilities/invest'
import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetFacilityErrorCode } from './get-facility.ts'

export interface DepositToFacilityParameters extends WriteParameters {
  facility: Address
  /** In base units of its token. */
  assets: bigint
  /** Senior gets its capital and coupon first, and junior the rest. Default: `junior`. */
  layer?: Layer | undefined
  /** Also gives a standing order. */
  roll?: boolean | undefined
  /** Deposits although a cover is priced below its expected loss. */
  allowUnderpriced?: boolean | undefined
}

export interface FacilityDeposit {
  facility: Address
  asset: Asset
  assets: bigint
  layer: Layer
  /** Show these to the investor. */
  warnings: string[]
}

export type PrepareDepositToFacilityReturnType = FacilityDeposit & Prepared
export type DepositToFacilityReturnType = FacilityDeposit & { transactions: SentCall[] }
export type DepositToFacilityErrorCode =
  | SendErrorCode
  | GetFacilityErrorCode
  | 'bad-amount'
  | 'bad-layer'
  | 'bad-facility'
  | 'facility-full'
  | 'underpriced'
  | 'sales-paused'
  | 'sales-ended'
  | 'insufficient-balance'

/**
 * Puts capital into a facility until its season is settled. `getFacility` says what each layer can expect.
 * @throws NexusError with a `DepositToFacilityErrorCode`
 * @example
 * await depositToFacility(client, { manifest, facility, assets: 5_000_000_000n, roll: true })
 */
export async function depositToFacility(
  client: Client,
  parameters: DepositToFacilityParameters,
): Promise<DepositToFacilityReturnType> {
  return sendAction(client, parameters, 'depositToFacility', () => prepareDepositToFacility(client, parameters))
}

/**
 * Returns what the investor must know, and the calls of `depositToFacility`. It sends nothing.
 * @throws NexusError with a `DepositToFacilityErrorCode`
 * @example
 * const { calls } = await prepareDepositToFacility(client, { manifest, account, facility, assets: 5_000_000_000n, roll: true })
 */
export async function prepareDepositToFacility(
  client: Client,
  parameters: DepositToFacilityParameters,
): Promise<PrepareDepositToFacilityReturnType> {
  requireNetwork(client, parameters, '{ manifest, facility, assets }')
  const facility = parseRecipient(parameters.facility, 'facility')
  const { assets, layer = 'junior', allowUnderpriced } = parameters
  const wanted = { facility, assets, layer, roll: parameters.roll === true, allowUnderpriced }
  const sender = await connectSender(client, parameters)
  return { facility, assets, layer, ...(await planChecked(() => planFacilityDeposit(sender, wanted))) }
}
