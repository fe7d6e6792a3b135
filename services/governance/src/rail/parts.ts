/** The rails in which an account has a part. */
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, isAddressEqual } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { type Membership, railsBy, readMemberships } from './activity.ts'
import { listRails } from './list.ts'
import { hasVoteToken, readVotes } from './roster.ts'

export interface Part {
  rail: Rail
  isMember: boolean
  isGuardian: boolean
  /** Now. A delegate or an envoy has votes without being a member. */
  votes: bigint
}

/** Whether the members' business is the account's. */
export const isVoter = ({ isMember, votes }: Part): boolean => isMember || votes > 0n

/**
 * Rails in which the account once had votes are included, because a vote counts them as they were when it began. An account without a
 * part costs three requests, and a call for each rail that votes by a token.
 * @returns also all memberships of those rails
 */
export async function readParts(
  network: GovernedNetwork,
  account: Address,
  readItem: ReadItem,
): Promise<{ parts: Part[]; memberships: Membership[] }> {
  const { client, manifest } = network
  const rails = await listRails(network)
  if (rails.length === 0) return { parts: [], memberships: [] }
  const since = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [changes, appointments] = await Promise.all([
    readEvents(client, {
      ...since,
      address: rails.map(({ membership }) => membership),
      abi: railMembershipAbi,
      eventName: 'DelegateVotesChanged',
      args: { delegate: account },
    }),
    readEvents(client, {
      ...since,
      address: rails.map(({ governor }) => governor),
      abi: railGovernorAbi,
      eventName: 'ProposalGuardianSet',
    }),
  ])
  const [ofMembership, ofGovernor] = [railsBy(rails, 'membership'), railsBy(rails, 'governor')]
  const votes = new Map(changes.map(({ address, args }) => [ofMembership(address), args.newVotes]))
  const guardians = new Map(appointments.map(({ address, args }) => [ofGovernor(address), args.newProposalGuardian]))
  // A token can be older than the network, so its events do not tell all.
  await Promise.all(
    rails.filter(hasVoteToken).map(async rail => {
      const held = await readItem(`the votes in rail ${rail.id}`, () => readVotes(network, rail, account))
      if (held || votes.has(rail)) votes.set(rail, held ?? 0n)
    }),
  )
  const isAccount = (other: Address | undefined) => other !== undefined && isAddressEqual(other, account)
  const own = rails.filter(rail => votes.has(rail) || isAccount(guardians.get(rail)))
  const memberships = await readMemberships(network, own)
  const parts = own.map(rail => ({
    rail,
    isMember: memberships.some(one => one.rail === rail && one.isMember && isAccount(one.account)),
    isGuardian: isAccount(guardians.get(rail)),
    votes: votes.get(rail) ?? 0n,
  }))
  return { parts, memberships }
}
