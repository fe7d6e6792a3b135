import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Manifest } from '@nexus/chain/manifest'
import type { Address, Hex } from 'viem'
import { coverPoolsOf } from './read.ts'

type Chain = Pick<Manifest, 'contracts'>

const call = (chain: Chain, label: string, functionName: string, args: readonly unknown[]): PlannedCall => ({
  ...{ label, ...coverPoolsOf(chain), functionName, args },
})

/** The manager consents to be the seller of a pool. */
export const acceptCall = (chain: Chain, poolId: Hex): PlannedCall =>
  call(chain, 'accept the pool', 'accept', [BigInt(poolId)])

/** The manager ends a pool's deposits and sales. */
export const endCall = (chain: Chain, poolId: Hex): PlannedCall => call(chain, 'end the sales', 'end', [BigInt(poolId)])

/** After the contract was allowed to take the assets. @param id junior or senior capital of a pool */
export const depositCapitalCall = (chain: Chain, id: Hex, assets: bigint, to: Address): PlannedCall =>
  call(chain, 'deposit', 'deposit', [BigInt(id), assets, to])

/** After the contract was allowed to take the price. */
export const buyCall = (chain: Chain, coverId: Hex, coverAssets: bigint, holder: Address): PlannedCall =>
  call(chain, 'buy the cover', 'buy', [BigInt(coverId), coverAssets, holder])

/** As `buyCall` for each holder, with one payment. */
export const buyManyCall = (chain: Chain, coverId: Hex, coverAssets: bigint[], holders: Address[]): PlannedCall =>
  call(chain, `buy ${holders.length} covers`, 'buyMany', [BigInt(coverId), coverAssets, holders])

/** After the contract was allowed to take the assets. */
export const fundSubsidyCall = (chain: Chain, coverId: Hex, seller: Address, assets: bigint): PlannedCall =>
  call(chain, 'fund the subsidy', 'fundSubsidy', [BigInt(coverId), seller, assets])

/** The sponsor can send it at any time, and anyone once the sale is over. */
export const withdrawSubsidyCall = (chain: Chain, coverId: Hex, sponsor: Address): PlannedCall =>
  call(chain, 'withdraw the subsidy', 'withdrawSubsidy', [BigInt(coverId), sponsor])

/** Gives a cover of the caller back, or a part of it. */
export const cancelCall = (chain: Chain, coverId: Hex, coverAssets: bigint, to: Address): PlannedCall =>
  call(chain, 'cancel the cover', 'cancel', [BigInt(coverId), coverAssets, to])

/** Sends an account what it was given for its capital or cover. Anyone can send it. */
export const collectCall = (chain: Chain, id: Hex, account: Address): PlannedCall =>
  call(chain, 'collect', 'collect', [BigInt(id), account, account])
