import type { Asset } from '@nexus/actions/asset'
import { planChecked } from '@nexus/actions/check-again'
import type { SentCall } from '@nexus/actions/send-calls'
import { type Layer, planDeposit } from '@nexus/cover/onchain/pools/deposit'
import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import type { Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetPoolErrorCode } from './get-pool.ts'

export interface DepositParameters extends WriteParameters {
  poolId: Hex
  /** In base units of the pool's token. */
  assets: bigint
  /** Junior capital bears losses first, and earns more premium. Default: `junior`. */
  layer?: Layer | undefined
  /** Deposits although a cover is priced below its expected loss. */
  allowUnderpriced?: boolean | undefined
}

export interface Deposited {
  poolId: Hex
  asset: Asset
  assets: bigint
  layer: Layer
  /** The pool before the deposit. Show its `paysDuringDispute` and `shares`: both can lower what depositors get. */
  pool: PoolDescription
}

export type PrepareDepositReturnType = Deposited & Prepared
export type DepositReturnType = Deposited & { transactions: SentCall[] }
export type DepositErrorCode =
  SendErrorCode | GetPoolErrorCode | 'bad-amount' | 'bad-layer' | 'underpriced' | 'insufficient-balance'

/**
 * Puts capital into a pool that has not started. It approves exactly this amount first. The deposit is final: it earns premiums and bears
 * losses until the pool ends, and `collect` then pays it out.
 * @throws NexusError with a `DepositErrorCode`. The reason of `would-revert` is `Pools_NoDeposits`, `Pools_TooMuchSenior`,
 * `Brake_Paused` or `Brake_Ended`.
 * @example
 * await deposit(client, { manifest, poolId, assets: parseUnits('5000', 6) })
 */
export async function deposit(client: Client, parameters: DepositParameters): Promise<DepositReturnType> {
  return sendAction(client, parameters, 'deposit', () => prepareDeposit(client, parameters))
}

/**
 * Simulates a deposit, and returns the calls of `deposit`. It sends nothing.
 * @throws NexusError with a `DepositErrorCode`
 * @example
 * const { calls } = await prepareDeposit(client, { manifest, account, poolId, assets: parseUnits('5000', 6) })
 */
export async function prepareDeposit(client: Client, parameters: DepositParameters): Promise<PrepareDepositReturnType> {
  requireNetwork(client, parameters, '{ manifest, poolId, assets }')
  const { assets, layer = 'junior', allowUnderpriced } = parameters
  const wanted = { poolId: parsePoolId(parameters.poolId), assets, layer }
  const sender = await connectSender(client, parameters)
  return { ...wanted, ...(await planChecked(() => planDeposit(sender, { ...wanted, allowUnderpriced }))) }
}
