import type { Address } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { readLoggedProposals, readMemberships } from './activity.ts'
import { listRails } from './list.ts'

export interface RailSummary extends Rail {
  members: Address[]
  proposalCount: number
  /** The proposals that are not queued, and whose voting period has not ended. */
  votingCount: number
}

/** All rails, oldest first, in four requests. */
export const readRailSummaries = async (network: GovernedNetwork): Promise<RailSummary[]> =>
  summarizeRails(network, await listRails(network))

/** Adds their members and proposals to some rails, in three requests. */
export async function summarizeRails(network: GovernedNetwork, rails: readonly Rail[]): Promise<RailSummary[]> {
  if (rails.length === 0) return []
  const [memberships, proposals, { timestamp }] = await Promise.all([
    readMemberships(network, rails),
    readLoggedProposals(network, rails),
    network.client.getBlock(),
  ])
  return rails.map(rail => {
    const own = proposals.filter(one => one.rail === rail)
    return {
      ...rail,
      members: memberships.filter(one => one.rail === rail && one.isMember).map(({ account }) => account),
      proposalCount: own.length,
      votingCount: own.filter(one => !one.closedAs && one.readyAt === null && timestamp <= one.votingEndsAt).length,
    }
  })
}
