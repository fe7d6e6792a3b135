/** The calls by which a rail admits and removes members. */

import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import {
  type Address,
  encodeFunctionData,
  getAddress,
  type Hex,
  isAddressEqual,
  toFunctionSelector,
  zeroAddress,
} from 'viem'
import type { Call } from '../../call.ts'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import { say } from '../messages.ts'
import type { ActionOf } from './action.ts'

/** @throws Refusal `already-member`, `not-a-member`, `last-member`; NexusError `usage` */
export async function planMembers(
  { client }: GovernedNetwork,
  rail: Rail,
  { kind, accounts: given }: ActionOf<'admit' | 'remove'>,
  reasonHash: Hex,
): Promise<Call[]> {
  const accounts = [...new Set(given.map(account => getAddress(account)))]
  if (accounts.length === 0) throw inputError('usage', 'name at least one account')
  if (accounts.includes(zeroAddress)) throw inputError('usage', 'the zero address is nobody: name the account itself')
  const membership = { address: rail.membership, abi: railMembershipAbi } as const
  const [count, ...isMember] = await Promise.all([
    client.readContract({ ...membership, functionName: 'memberCount' }),
    ...accounts.map(account => client.readContract({ ...membership, functionName: 'isMember', args: [account] })),
  ])
  const account = accounts.find((_, n) => isMember[n] === (kind === 'admit'))
  const about = account && { account: { account }, rail: `${rail.id}` }
  if (about && kind === 'admit') throw refusal('already-member', say('isMember', about), { account })
  if (about) throw refusal('not-a-member', say('notMember', about), { account })
  if (kind === 'remove' && accounts.length >= count) throw refusal('last-member', say('lastMember'))
  return accounts.map(one => ({
    to: rail.membership,
    value: 0n,
    data: encodeFunctionData({ abi: railMembershipAbi, functionName: kind, args: [one, reasonHash] }),
  }))
}

/** The accounts that a proposal's calls admit, or remove. A malformed call names none. */
export function accountsIn({ membership }: Rail, calls: readonly Call[], kind: 'admit' | 'remove'): Address[] {
  const pattern = new RegExp(`^${toFunctionSelector(`${kind}(address,bytes32)`)}0{24}([\\da-f]{40})[\\da-f]{64}`, 'i')
  return calls.flatMap(({ to, data }) => {
    const [, digits] = (isAddressEqual(to, membership) && pattern.exec(data)) || []
    return digits ? [getAddress(`0x${digits}`)] : []
  })
}
