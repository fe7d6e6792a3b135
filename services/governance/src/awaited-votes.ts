/** Whose vote a decision or a proposal still waits for. */
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { Address } from 'viem'
import type { Network } from './contracts.ts'

/** `ProposalState.Active` of OpenZeppelin's Governor. */
const ACTIVE = 1

export { awaitsSeat, seatsOf } from './nvm/own-seat.ts'

/** @deprecated The duties of rails say this, for all proposals at once. */
export async function awaitsMember(
  { client }: Network,
  governor: Address,
  proposalId: bigint,
  account: Address,
): Promise<boolean> {
  const contract = { address: governor, abi: railGovernorAbi } as const
  const [state, hasVoted, startsAt] = await Promise.all([
    client.readContract({ ...contract, functionName: 'state', args: [proposalId] }),
    client.readContract({ ...contract, functionName: 'hasVoted', args: [proposalId, account] }),
    client.readContract({ ...contract, functionName: 'proposalSnapshot', args: [proposalId] }),
  ])
  if (state !== ACTIVE || hasVoted) return false
  return (await client.readContract({ ...contract, functionName: 'getVotes', args: [account, startsAt] })) > 0n
}
