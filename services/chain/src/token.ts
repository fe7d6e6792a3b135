/**
 * Calls that move an ERC-20 token or allow that. Tokens differ: USDT on Ethereum returns nothing, and changes an allowance only
 * from or to 0. Others return false instead of reverting.
 */
import type { Address, Hex } from 'viem'

const recipient = { name: 'recipient', type: 'address' } as const
const owner = { name: 'owner', type: 'address' } as const
const spender = { name: 'spender', type: 'address' } as const
const amount = { name: 'amount', type: 'uint256' } as const

/** Its writes have no result, because viem fails on one that is missing. `isFalseAnswer` reads the bytes instead. */
export const tokenAbi = [
  { type: 'function', name: 'transfer', stateMutability: 'nonpayable', inputs: [recipient, amount], outputs: [] },
  { type: 'function', name: 'approve', stateMutability: 'nonpayable', inputs: [spender, amount], outputs: [] },
  { type: 'function', name: 'allowance', stateMutability: 'view', inputs: [owner, spender], outputs: [amount] },
] as const

export const transferCall = (token: Address, to: Address, assets: bigint) =>
  ({ address: token, abi: tokenAbi, functionName: 'transfer', args: [to, assets] }) as const

export const approveCall = (token: Address, spender: Address, assets: bigint) =>
  ({ address: token, abi: tokenAbi, functionName: 'approve', args: [spender, assets] }) as const

/** The amount to approve next, on the way from one allowance to another. A left-over allowance goes to 0 first. */
export const nextApproval = (allowed: bigint, wanted: bigint): bigint => (allowed === 0n ? wanted : 0n)

/** `transfer`, `approve` and `transferFrom` */
const WRITES = /^0x(a9059cbb|095ea7b3|23b872dd)/i

export const isTokenWrite = (data: Hex): boolean => WRITES.test(data)

/** Whether a call that did not revert has failed all the same. As in SafeERC20, a token must answer true or nothing. */
export const isFalseAnswer = (data: Hex, answer: Hex = '0x'): boolean =>
  isTokenWrite(data) && answer !== '0x' && !/^0x0{63}1/.test(answer)
