/** Whose vote a decision or a proposal still waits for. */
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { Address } from 'viem'
import type { Network } from './contracts.ts'
import type { DecisionView } from './decisions.ts'
import { type Constraints, isMoot, restedVotesNeeded } from './nvm/constraints.ts'
import type { SeatView } from './seats.ts'

/** `ProposalState.Active` of OpenZeppelin's Governor. */
const ACTIVE = 1

export { seatsOf } from './nvm/own-seat.ts'

export function awaitsSeat(
  decision: Pick<DecisionView, 'state' | 'tally'> & Constraints,
  { seatId, lapsed }: SeatView,
): boolean {
  const { state, tally } = decision
  const needsVotes = (state === 'open' && !isMoot(decision)) || restedVotesNeeded(decision, tally.yes) > 0
  return needsVotes && !lapsed && !Object.values(tally).flat().includes(seatId)
}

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
