/** What a rail does as a member of another rail. The member is its timelock. */
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { inputError } from '@nexus/kit/errors'
import { encodeFunctionData, toFunctionSelector, zeroAddress } from 'viem'
import type { Call } from '../../call.ts'
import { type GovernedNetwork, type Rail, railsOf } from '../../contracts.ts'
import { supportNumber } from '../calls.ts'
import { findProposal, findRail, readProposalAndTime } from '../read.ts'
import type { ActionOf } from './action.ts'
import { requireTime } from './limits.ts'

/** @throws NexusError `no-such-rail`, `not-a-member` */
async function findFederation(network: GovernedNetwork, rail: Rail, railId: bigint): Promise<Rail> {
  const other = await findRail(network, `${railId}`)
  const membership = { address: other.membership, abi: railMembershipAbi } as const
  if (await network.client.readContract({ ...membership, functionName: 'isMember', args: [rail.timelock] }))
    return other
  throw inputError('not-a-member', `rail ${rail.id} is no member of rail ${other.id}: that rail must admit it first`)
}

/** The NVM consents once. From then on the rail votes there, and recalls its envoy, by its own votes. */
async function planWaivers({ client, manifest }: GovernedNetwork, rail: Rail, other: Rail): Promise<Call[]> {
  const book = { address: railsOf(manifest).book, abi: railBookAbi } as const
  const functions = [
    [other.governor, toFunctionSelector('castVote(uint256,uint8)')],
    [other.membership, toFunctionSelector('delegate(address)')],
  ] as const
  const calls: Call[] = []
  for (const [target, selector] of functions) {
    if (await client.readContract({ ...book, functionName: 'isAlone', args: [rail.timelock, target, selector] }))
      continue
    const data = encodeFunctionData({ ...book, functionName: 'setTrack', args: [target, selector, true] })
    calls.push({ to: book.address, value: 0n, data })
  }
  return calls
}

/** @throws NexusError `no-votes`, and those of `findFederation` */
export async function planEnvoy(
  network: GovernedNetwork,
  rail: Rail,
  { railId, envoy }: ActionOf<'nameEnvoy'>,
): Promise<Call[]> {
  const other = await findFederation(network, rail, railId)
  if (envoy && other.votes !== other.membership)
    throw inputError('no-votes', `rail ${other.id} votes by the token ${other.votes}: delegate that token instead`)
  const data = encodeFunctionData({ abi: railMembershipAbi, functionName: 'delegate', args: [envoy ?? zeroAddress] })
  return [{ to: other.membership, value: 0n, data }, ...(await planWaivers(network, rail, other))]
}

/** @throws NexusError `no-such-proposal`, `too-late`, `no-votes`, and those of `findFederation` */
export async function planVoteThere(
  network: GovernedNetwork,
  rail: Rail,
  action: ActionOf<'voteInRail'>,
): Promise<Call[]> {
  const { client } = network
  const { proposalId } = action
  const other = await findFederation(network, rail, action.railId)
  const { view, now } = await readProposalAndTime(network, other, await findProposal(network, other, proposalId))
  const name = `proposal ${proposalId} of rail ${other.id}`
  if (view.state !== 'pending' && view.state !== 'active')
    throw inputError('too-late', `${name} is ${view.state}, so it takes no more votes`)
  await requireTime(network, rail, view.deadline, `the vote in rail ${other.id} ends`)
  const governor = { address: other.governor, abi: railGovernorAbi } as const
  if (await client.readContract({ ...governor, functionName: 'hasVoted', args: [proposalId, rail.timelock] }))
    throw inputError('no-votes', `rail ${rail.id} has already voted on ${name}`)
  const at = BigInt(Math.min(view.snapshot, now - 1))
  if ((await client.readContract({ ...governor, functionName: 'getVotes', args: [rail.timelock, at] })) === 0n)
    throw inputError(
      'no-votes',
      `rail ${rail.id} has no vote on ${name}: its envoy has it, or the rail joined after the vote began`,
    )
  const data = encodeFunctionData({
    ...governor,
    functionName: 'castVote',
    args: [proposalId, supportNumber(action.support)],
  })
  return [{ to: other.governor, value: 0n, data }, ...(await planWaivers(network, rail, other))]
}
