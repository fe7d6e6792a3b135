import { readMoney, type Transfer } from '@nexus/governance/money'
import { findProposal, findRail, type ProposalView, type Rail, readProposalAndTime } from '@nexus/governance/rail/read'
import { inputError } from '@nexus/kit/errors'
import type { Suite } from '../../../../../dapp/src/chain/open.ts'

export { type OpenProposal, readOpenProposals as openProposals } from '@nexus/governance/rail/open-proposals'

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
  const { view, now } = await readProposalAndTime(suite, rail, await findProposal(suite, rail, BigInt(id)))
  return { ...view, rail, now, money: await readMoney(suite, view.calls) }
}
