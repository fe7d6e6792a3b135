import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { readEvents } from '@nexus/runtime/events'
import type { Network } from '../contracts.ts'
import { isOpenState } from './describe.ts'
import { proposalStates } from './proposal.ts'
import { type Created, createdProposals, type Rail } from './read.ts'

export interface OpenProposal {
  rail: Rail
  created: Created
}

/** Lists the proposals of all rails that members can still decide or stop, newest first. It reads only the state of each, and keeps one whose state it cannot read. */
export async function readOpenProposals(network: Network): Promise<OpenProposal[]> {
  const { client, manifest } = network
  if (!manifest.rails) return []
  const rails = await readEvents(client, {
    address: manifest.rails.factory,
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    strict: true,
    fromBlock: BigInt(manifest.deployedAtBlock),
  })
  const found = await Promise.all(
    rails.map(async ({ args: { railId, ...rest } }) => {
      const rail: Rail = { ...rest, id: railId }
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
