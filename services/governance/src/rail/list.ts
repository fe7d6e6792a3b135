/** Lists rails and their proposals from events. */

import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { listRailFactories } from '@nexus/chain/generations'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAddress, type Hex } from 'viem'
import type { Call } from '../call.ts'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import type { Content } from './proposal.ts'

export async function listRails({ client, manifest }: GovernedNetwork): Promise<Rail[]> {
  if (!manifest.rails) return []
  const opened = await readEvents(client, {
    address: listRailFactories(manifest.rails),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    strict: true,
    fromBlock: BigInt(manifest.deployedAtBlock),
  })
  return opened.map(({ args: { railId, ...rest } }) => ({ ...rest, id: railId }))
}

/** The rails of which this one is a member. */
export async function listFederations(network: GovernedNetwork, { timelock }: Rail): Promise<Rail[]> {
  const rails = await listRails(network)
  const isMember = await Promise.all(
    rails.map(({ membership: address }) =>
      network.client.readContract({ address, abi: railMembershipAbi, functionName: 'isMember', args: [timelock] }),
    ),
  )
  return rails.filter((_, n) => isMember[n])
}

export interface Created extends Content {
  proposalId: bigint
  proposer: Address
}

interface CreatedArgs extends Omit<Created, 'calls'> {
  targets: readonly Address[]
  values: readonly bigint[]
  calldatas: readonly Hex[]
}

/** From the arguments of `ProposalCreated`. */
export const toCreated = ({ proposalId, proposer, description, targets, values, calldatas }: CreatedArgs): Created => ({
  proposalId,
  proposer,
  description,
  calls: targets.map((to, n): Call => ({ to: getAddress(to), value: values[n] ?? 0n, data: calldatas[n] ?? '0x' })),
})

/** All proposals of a rail, or the one with an id, from what the governor said when they were made. */
export async function createdProposals(
  { client, manifest }: GovernedNetwork,
  { governor }: Rail,
  proposalId?: bigint,
): Promise<Created[]> {
  const events = await readEvents(client, {
    ...{ address: governor, abi: railGovernorAbi, eventName: 'ProposalCreated', strict: true },
    fromBlock: BigInt(manifest.deployedAtBlock),
  })
  return events
    .map(({ args }) => toCreated(args))
    .filter(created => proposalId === undefined || created.proposalId === proposalId)
}
