/**
 * Splits calls into the proposals that carry them. A passed proposal is one transaction, so a member who resigns, or a project that
 * leaves its round, would make every removal beside its own fail.
 */
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { getAbiItem, toFunctionSelector } from 'viem'
import type { Call } from '../call.ts'

const REMOVALS = [
  toFunctionSelector(getAbiItem({ abi: railMembershipAbi, name: 'remove' })),
  toFunctionSelector(getAbiItem({ abi: quadraticRoundAbi, name: 'disqualify' })),
]

const isRemoval = ({ data }: Call): boolean => REMOVALS.some(selector => data.toLowerCase().startsWith(selector))

/**
 * Gives each removal and each disqualification a proposal of its own. A list that has any other call stays whole, because its calls
 * may be safe only together: a member whose new key is admitted while the old one stays has two votes.
 */
export function separateCalls(calls: readonly Call[]): [readonly Call[], ...(readonly Call[])[]] {
  const [first, ...others] = calls
  return first && calls.every(isRemoval) ? [[first], ...others.map(call => [call])] : [calls]
}
