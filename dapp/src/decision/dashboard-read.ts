import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { readOpenProposals } from '@nexus/governance/rail/open-proposals'
import { proposalStates, rationaleOf } from '@nexus/governance/rail/proposal'
import { readContent } from '@nexus/governance/rail/read'
import { readTurnout } from '@nexus/governance/rail/turnout'
import { readSeats } from '@nexus/governance/seats'
import { readEvents } from '@nexus/runtime/events/read'
import { directoryOf } from '../chain/directory.ts'
import type { Suite } from '../chain/open.ts'

export const readOpenDecisions = (suite: Suite) =>
  directoryOf(suite).decisions({ isOpen: true, limit: Number.POSITIVE_INFINITY })

export async function countOpened({ client, chain, manifest }: Suite): Promise<number> {
  if (!manifest.governance) return 0
  const nvm = { address: manifest.governance.nvm, abi: nexusValidationModuleAbi } as const
  return (await readEvents(client, { ...nvm, eventName: 'DecisionOpened', fromBlock: chain.firstBlock })).length
}

/** The seats and the open decisions, newest first. One that cannot be read hides no other. */
export async function readDashboard(suite: Suite) {
  const [{ rows, unreadable }, seats] = await Promise.all([
    readOpenDecisions(suite),
    suite.manifest.governance ? readSeats(suite) : [],
  ])
  return { seats, open: rows, unreadable: unreadable.map(({ id }) => id) }
}

export type Dashboard = Awaited<ReturnType<typeof readDashboard>>

/** The open proposals of all rails. `calls` is null if they cannot be read. */
export async function readRailProposals(suite: Suite) {
  return Promise.all(
    (await readOpenProposals(suite)).map(async ({ rail, created }) => ({
      rail,
      proposalId: created.proposalId,
      rationale: rationaleOf(created),
      calls: await readContent(suite, rail, created).then(
        ({ calls }) => calls,
        () => null,
      ),
    })),
  )
}

type OpenProposal = Awaited<ReturnType<typeof readRailProposals>>[number]

async function readStanding(suite: Suite, { rail, proposalId }: OpenProposal) {
  const governor = { address: rail.governor, abi: railGovernorAbi, args: [proposalId] } as const
  const [index, startsAt] = await Promise.all([
    suite.client.readContract({ ...governor, functionName: 'state' }),
    suite.client.readContract({ ...governor, functionName: 'proposalSnapshot' }),
  ])
  const state = proposalStates[index] ?? 'pending'
  if (state === 'pending') return { rail, state, votes: { for: 0n, against: 0n, abstain: 0n, quorum: null } }
  const votes = await readTurnout(suite, rail, proposalId, Number(startsAt))
  return { rail, state, votes, totalVotes: votes.supply }
}

/** Adds the state and the votes. A proposal whose votes cannot be read is shown without them. */
export const withStanding = (suite: Suite, proposals: readonly OpenProposal[]) =>
  Promise.all(proposals.map(async one => ({ ...one, standing: await readStanding(suite, one).catch(() => null) })))
