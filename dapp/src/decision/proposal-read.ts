import { type RailProposalDescription, readProposalDescription } from '@nexus/governance/rail/describe'
import { findProposal, findRail } from '@nexus/governance/rail/read'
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
