/** The proposal threshold of a governor from before 0.5.0, which the quorum does not bound. */
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { hasVoteToken, MEMBER_DECIMALS } from './roster.ts'

/**
 * Returns the highest threshold that cannot lock the treasury. Members can leave until one is left, so that is one member's votes.
 * The holders of a vote token stay, so there it is the quorum.
 */
export async function readMaxSafeThreshold({ client }: GovernedNetwork, rail: Rail): Promise<bigint> {
  if (!hasVoteToken(rail)) return 10n ** BigInt(MEMBER_DECIMALS)
  const { timestamp } = await client.getBlock()
  const args = [timestamp - 1n] as const
  const quorum = await client.readContract({
    address: rail.governor,
    abi: railGovernorAbi,
    functionName: 'quorum',
    args,
  })
  return quorum > 1n ? quorum : 1n
}
