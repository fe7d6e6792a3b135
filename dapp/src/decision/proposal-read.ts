import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { readMoney, type Transfer } from '@nexus/governance/money'
import { proposalStates } from '@nexus/governance/rail/proposal'
import {
  type Created,
  createdProposals,
  findProposal,
  findRail,
  type ProposalView,
  type Rail,
  readProposal,
} from '@nexus/governance/rail/read'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import type { Suite } from '../chain/open.ts'

export interface Proposal extends ProposalView {
  rail: Rail
  /** Unix seconds, of the newest block. */
  now: number
  money: readonly Transfer[]
}

/** A proposal to the members of a rail. @throws NexusError `no-such-rail`, `no-such-proposal` */
export async function readProposalPage(suite: Suite, railId: string, id: string): Promise<Proposal> {
  if (!suite.manifest.rails || !/^\d{1,78}$/.test(id))
    throw inputError('no-such-proposal', `there is no proposal ${id}`)
  const rail = await findRail(suite, railId)
  const view = await readProposal(suite, rail, await findProposal(suite, rail, BigInt(id)))
  const { timestamp } = await suite.client.getBlock()
  return { ...view, rail, now: Number(timestamp), money: await readMoney(suite, view.calls) }
}

const OPEN: readonly string[] = ['pending', 'active', 'succeeded', 'queued']

export interface OpenProposal {
  rail: Rail
  created: Created
}

/** Proposals that members of any rail can still decide or stop, newest first. */
export async function openProposals(suite: Suite): Promise<OpenProposal[]> {
  const { client, chain, manifest } = suite
  if (!manifest.rails) return []
  const rails = await readEvents(client, {
    ...{ address: manifest.rails.factory, abi: railFactoryAbi, eventName: 'RailOpened', strict: true },
    fromBlock: chain.firstBlock,
  } as const)
  const found = await Promise.all(
    rails.map(async ({ args: { railId, ...rest } }) => {
      const rail: Rail = { ...rest, id: railId }
      const proposals = await createdProposals(suite, rail)
      const states = await Promise.all(
        proposals.map(({ proposalId }) =>
          client.readContract({
            ...{ address: rail.governor, abi: railGovernorAbi, functionName: 'state', args: [proposalId] },
          } as const),
        ),
      )
      return proposals
        .filter((_, n) => OPEN.includes(proposalStates[states[n] ?? 0] ?? ''))
        .map(created => ({ rail, created }))
    }),
  )
  return found.flat().toReversed()
}
