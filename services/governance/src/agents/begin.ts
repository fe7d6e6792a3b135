import { tokenAbi } from '@nexus/chain/token'
import { type Address, encodeFunctionData, parseAbi } from 'viem'
import type { Call } from '../class-table.ts'
import { enforcerAt, manager } from './enforcers.ts'

/** The token of a purse, and where it buys covers. */
export interface Market {
  asset: Address
  pools: Address
}

export interface PurseBalance {
  purse: Address
  balance: bigint
}

export const nonceAbi = parseAbi([
  'function currentNonce(address manager, address delegator) view returns (uint256)',
  'function incrementNonce(address manager)',
])

export const tokenCall = (token: Address, functionName: 'approve' | 'transfer', args: [Address, bigint]): Call => ({
  to: token,
  value: 0n,
  data: encodeFunctionData({ abi: tokenAbi, functionName, args }),
})

/**
 * The purse sends itself the balance that was read. That reverts if the agent has bought since, so a batch that sets the allowance cannot
 * give back what was just spent. INV-AGENT-8
 */
export const unspentCalls = (asset: Address, { purse, balance }: PurseBalance): Call[] =>
  balance > 0n ? [tokenCall(asset, 'transfer', [purse, balance])] : []

/** Every mandate that was signed for the purse before is void after this. */
export const forgetEarlier: Call = {
  to: enforcerAt.NonceEnforcer,
  value: 0n,
  data: encodeFunctionData({ abi: nonceAbi, functionName: 'incrementNonce', args: [manager] }),
}

/** The calls of the purse when a mandate begins: INV-AGENT-2, the pools can take the total from it and no more. */
export const beginCalls = ({ asset, pools }: Market, totalAssets: bigint): Call[] => [
  forgetEarlier,
  tokenCall(asset, 'approve', [pools, 0n]), // some tokens want this before another amount
  ...(totalAssets > 0n ? [tokenCall(asset, 'approve', [pools, totalAssets])] : []),
]

/** The calls of the purse when its mandate ends. */
export const endCalls = (limits: Market, owner: Address, balance: bigint): Call[] => [
  ...beginCalls(limits, 0n),
  ...(balance > 0n ? [tokenCall(limits.asset, 'transfer', [owner, balance])] : []),
]
