import { readCancelRules } from '@nexus/actions/earlier-governor'
import { type RailProposalDescription, readProposalDescription } from '@nexus/governance/rail/describe'
import { readProposalHistory } from '@nexus/governance/rail/history'
import { findProposal, findRail } from '@nexus/governance/rail/read'
import { readTurnout } from '@nexus/governance/rail/turnout'
import { inputError } from '@nexus/kit/errors'
import type { Suite } from '../chain/open.ts'
import { simulating } from './simulating.ts'

export type Proposal = RailProposalDescription

/** Reads a proposal to the members of a rail. @throws NexusError `no-such-rail`, `no-such-proposal` */
export async function readProposalPage(suite: Suite, railId: string, id: string): Promise<Proposal> {
  if (!suite.manifest.rails || !/^\d{1,78}$/.test(id))
    throw inputError('no-such-proposal', `there is no proposal ${id}`)
  const rail = await findRail(suite, railId)
  return readProposalDescription(simulating(suite), rail, await findProposal(suite, rail, BigInt(id)))
}

/** Who has voted, and how far that is from the quorum. `turnout` is null until voting begins. */
export async function readVoting(suite: Suite, proposal: Proposal) {
  const { rail, proposalId, votingStartsAt, votes } = proposal
  const [history, turnout, cancelRules] = await Promise.all([
    readProposalHistory(suite, proposal),
    votes.quorum === null ? null : readTurnout(suite, rail, proposalId, votingStartsAt),
    readCancelRules(suite, rail.governor),
  ])
  return { ...history, turnout, cancelRules }
}

export type Voting = Awaited<ReturnType<typeof readVoting>>
