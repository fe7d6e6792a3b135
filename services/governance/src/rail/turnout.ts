/** How the vote on a proposal stands against its quorum. Amounts are in the rail's own unit of votes. */
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import type { GovernedNetwork, Rail } from '../contracts.ts'

export interface Turnout {
  for: bigint
  against: bigint
  abstain: bigint
  /** What counts towards the quorum: yes votes and abstentions, without the votes that credentials gave. */
  counted: bigint
  quorum: bigint
  /** So many yes votes end the vote at once. */
  superQuorum: bigint
  /** All votes that existed when voting began, without those of credentials. */
  supply: bigint
}

/** It reverts until voting has begun. */
export async function readTurnout(
  { client }: GovernedNetwork,
  rail: Pick<Rail, 'governor' | 'votes'>,
  proposalId: bigint,
  votingStartsAt: number,
): Promise<Turnout> {
  const governor = { address: rail.governor, abi: railGovernorAbi } as const
  const args = [BigInt(votingStartsAt)] as const
  const [[against, yes, abstain], [, ofCredentials], quorum, superQuorum, supply] = await Promise.all([
    client.readContract({ ...governor, functionName: 'proposalVotes', args: [proposalId] }),
    client.readContract({ ...governor, functionName: 'competenceCast', args: [proposalId] }),
    client.readContract({ ...governor, functionName: 'quorum', args }),
    client.readContract({ ...governor, functionName: 'superQuorum', args }),
    client.readContract({ address: rail.votes, abi: railMembershipAbi, functionName: 'getPastTotalSupply', args }),
  ])
  return { for: yes, against, abstain, counted: yes + abstain - ofCredentials, quorum, superQuorum, supply }
}

/** The result if nobody else votes. */
export function outlookOf(turnout: Turnout): 'no-quorum' | 'passes' | 'fails' {
  if (turnout.counted < turnout.quorum) return 'no-quorum'
  return turnout.for > turnout.against ? 'passes' : 'fails'
}
