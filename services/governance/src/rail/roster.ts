/** Who belongs to a rail, who votes for whom, and who asks to join. */
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { type Address, isAddressEqual, zeroAddress } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { readUnit } from '../money.ts'
import { readLoggedProposals, readMemberships } from './activity.ts'
import { type JoinRequest, readJoinRequests } from './requests.ts'

/** A member has 10,000 votes, which people call one. */
export const MEMBER_DECIMALS = 4

export const hasVoteToken = ({ votes, membership }: Pick<Rail, 'votes' | 'membership'>): boolean => votes !== membership

/** The votes that are needed, in whole members, unless the votes so far hold a part of one. */
export function roundUpToMembers(rail: Pick<Rail, 'votes' | 'membership'>, needed: bigint, cast: bigint): bigint {
  const member = 10n ** BigInt(MEMBER_DECIMALS)
  return hasVoteToken(rail) || cast % member !== 0n ? needed : ((needed + member - 1n) / member) * member
}

/** The other account that holds all of an account's votes now, if one does. */
export async function readDelegate(
  { client }: GovernedNetwork,
  { votes }: Pick<Rail, 'votes'>,
  account: Address,
): Promise<Address | null> {
  const delegate = await client.readContract({
    address: votes,
    abi: railMembershipAbi,
    functionName: 'delegates',
    args: [account],
  })
  return delegate === zeroAddress || isAddressEqual(delegate, account) ? null : delegate
}

/** The decimals with which people read a rail's votes. */
export const readVoteDecimals = async (
  network: GovernedNetwork,
  rail: Pick<Rail, 'votes' | 'membership'>,
): Promise<number> => (hasVoteToken(rail) ? (await readUnit(network, rail.votes)).decimals : MEMBER_DECIMALS)

/** An account's own votes that it has kept, and those that others have delegated to it. Vote tokens answer as memberships do. */
export const readVotes = (
  { client }: GovernedNetwork,
  { votes }: Pick<Rail, 'votes'>,
  account: Address,
): Promise<bigint> =>
  client.readContract({ address: votes, abi: railMembershipAbi, functionName: 'getVotes', args: [account] })

/** The open requests to join one rail, oldest first. */
export async function readRequestsOf(
  network: GovernedNetwork,
  rail: Rail,
): Promise<{ requests: JoinRequest[]; now: number }> {
  const [memberships, proposals, { timestamp }] = await Promise.all([
    readMemberships(network, [rail]),
    readLoggedProposals(network, [rail]),
    network.client.getBlock(),
  ])
  const now = Number(timestamp)
  return { requests: await readJoinRequests(network, [rail], { memberships, proposals, now }), now }
}
