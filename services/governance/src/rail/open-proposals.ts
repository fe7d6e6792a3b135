import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { Network } from '../contracts.ts'
import { isOpenState } from './describe.ts'
import { listRails } from './list.ts'
import { proposalStates } from './proposal.ts'
import { type Created, createdProposals, type Rail } from './read.ts'

export interface OpenProposal {
  rail: Rail
  created: Created
}

/** Lists the proposals of all rails that members can still decide or stop, newest first. It reads only the state of each, and keeps one whose state it cannot read. */
export async function readOpenProposals(network: Network): Promise<OpenProposal[]> {
  const { client } = network
  const found = await Promise.all(
    (await listRails(network)).map(async rail => {
      const governor = { address: rail.governor, abi: railGovernorAbi } as const
      const proposals = await createdProposals(network, rail)
      const states = await Promise.all(
        proposals.map(({ proposalId }) =>
          client.readContract({ ...governor, functionName: 'state', args: [proposalId] }).catch(() => null),
        ),
      )
      const mayBeOpen = (state: number | null = null) => state === null || isOpenState(proposalStates[state])
      return proposals.filter((_, n) => mayBeOpen(states[n])).map(created => ({ rail, created }))
    }),
  )
  return found.flat().toReversed()
}
