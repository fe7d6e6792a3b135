import type { SentCall } from '@nexus/actions/send-calls'
import { type FacilityDraft, type OpenedFacility, planFacility } from '@nexus/cover/onchain/facilities/open'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetFacilityErrorCode } from './get-facility.ts'

export interface OpenFacilityParameters extends WriteParameters {
  /** Up to 16, with one token and no senior layer. Without any weight, they get equal parts. */
  pools: FacilityDraft['pools']
  /** The cap of all deposits, in base units. */
  maxAssets: bigint
  /** What senior capital earns in the whole season. Default: 0. */
  couponBps?: number | undefined
  /** The cap of senior capital, in per cent of the junior capital. Default: 0, for no senior layer. */
  maxSeniorPercent?: number | undefined
  /** Names the next facility. Null: nothing rolls. Default: the account that sends. */
  curator?: Address | null | undefined
  /** The sender's facility of the last season. Its standing orders roll into this one after 14 days. */
  after?: Address | undefined
}

export type PrepareOpenFacilityReturnType = OpenedFacility & Prepared
export type OpenFacilityReturnType = OpenedFacility & { transactions: SentCall[] }
export type OpenFacilityErrorCode =
  SendErrorCode | GetFacilityErrorCode | 'bad-facility' | 'bad-amount' | 'bad-pool-id' | 'no-such-pool'

/**
 * Opens a facility: a fixed list of pools that share junior and senior capital for one season. It is safe to repeat.
 * @throws NexusError with an `OpenFacilityErrorCode`
 * @example
 * await openFacility(client, { manifest, pools: [{ poolId }], maxAssets: 500_000_000_000n })
 */
export async function openFacility(
  client: Client,
  parameters: OpenFacilityParameters,
): Promise<OpenFacilityReturnType> {
  return sendAction(client, parameters, 'openFacility', () => prepareOpenFacility(client, parameters))
}

/**
 * Returns what each layer can expect, and the calls of `openFacility`. It sends nothing.
 * @throws NexusError with an `OpenFacilityErrorCode`
 * @example
 * const { calls } = await prepareOpenFacility(client, { manifest, account, pools: [{ poolId }], maxAssets: 500_000_000_000n })
 */
export async function prepareOpenFacility(
  client: Client,
  parameters: OpenFacilityParameters,
): Promise<PrepareOpenFacilityReturnType> {
  requireNetwork(client, parameters, '{ manifest, pools, maxAssets }')
  const sender = await connectSender(client, parameters)
  const { pools, maxAssets, couponBps = 0, maxSeniorPercent = 0, curator = sender.account.address, after } = parameters
  if (!Array.isArray(pools))
    throw inputError('usage', 'invalid `pools`: expected a list such as [{ poolId, weightBps }]')
  return planFacility(sender, {
    pools: pools.map(({ poolId, weightBps }) => ({ poolId: parsePoolId(poolId), weightBps })),
    maxAssets,
    couponBps,
    maxSeniorPercent,
    curator: curator === null ? null : parseRecipient(curator, 'curator'),
    after: after === undefined ? undefined : parseRecipient(after, 'after'),
  })
}
