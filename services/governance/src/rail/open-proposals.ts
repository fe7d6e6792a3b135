import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { GovernedNetwork } from '../contracts.ts'
import { readLoggedProposals } from './activity.ts'
import { listRails } from './list.ts'
import { isOpenState, proposalStates } from './proposal.ts'
import type { Created, Rail } from './read.ts'

export interface OpenProposal {
  rail: Rail
  created: Created
}

/** Lists the proposals of all rails that members can still decide or stop, newest first. It reads only the state of each, and keeps one whose state it cannot read. */
export async function readOpenProposals(network: GovernedNetwork): Promise<OpenProposal[]> {
  const logged = (await readLoggedProposals(network, await listRails(network))).filter(({ closedAs }) => !closedAs)
  const states = await Promise.all(
    logged.map(({ rail, created }) =>
      network.client
        .readContract({
          address: rail.governor,
          abi: railGovernorAbi,
          functionName: 'state',
          args: [created.proposalId],
        })
        .catch(() => null),
    ),
  )
  const mayBeOpen = (state: number | null = null) => state === null || isOpenState(proposalStates[state])
  return logged
    .filter((_, n) => mayBeOpen(states[n]))
    .map(({ rail, created }) => ({ rail, created }))
    .toReversed()
}
