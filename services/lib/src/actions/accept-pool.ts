import type { SentCall } from '@nexus/actions/send-calls'
import { planAcceptance } from '@nexus/cover/onchain/pools/accept'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { planConsentBond } from '@nexus/governance/grievance/seller-bond'
import type { Address, Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetPoolErrorCode } from './get-pool.ts'

export interface AcceptPoolParameters extends WriteParameters {
  poolId: Hex
}

export interface AcceptedPool {
  poolId: Hex
  seller: Address
}

export type PrepareAcceptPoolReturnType = AcceptedPool & Prepared
export type AcceptPoolReturnType = AcceptedPool & { transactions: SentCall[] }
export type AcceptPoolErrorCode = SendErrorCode | GetPoolErrorCode | 'not-manager' | 'not-supported'

/**
 * Gives the manager's consent to a pool that another account opened in its name. The manager is then the seller: its bond answers for
 * complaints about the covers, and is committed until buyers have had their time to complain.
 * Consent cannot be taken back, so read the pool with `getPool` first. It is safe to repeat.
 * @throws NexusError with an `AcceptPoolErrorCode`
 * @example
 * await acceptPool(client, { manifest, poolId })
 */
export async function acceptPool(client: Client, parameters: AcceptPoolParameters): Promise<AcceptPoolReturnType> {
  return sendAction(client, parameters, 'acceptPool', () => prepareAcceptPool(client, parameters))
}

/**
 * Simulates the consent, and returns the calls of `acceptPool`; none if the manager has consented. It sends nothing.
 * @throws NexusError with an `AcceptPoolErrorCode`
 * @example
 * const { calls } = await prepareAcceptPool(client, { manifest, account, poolId })
 */
export async function prepareAcceptPool(
  client: Client,
  parameters: AcceptPoolParameters,
): Promise<PrepareAcceptPoolReturnType> {
  requireNetwork(client, parameters, '{ manifest, poolId }')
  const poolId = parsePoolId(parameters.poolId)
  const sender = await connectSender(client, parameters)
  const { seller, calls } = await planAcceptance(sender, poolId)
  // The commitment goes first, so that no cover is sold before it.
  const commitment = calls.length > 0 ? await planConsentBond(sender.network, poolId, seller) : []
  return { poolId, seller, calls: [...commitment, ...calls] }
}
