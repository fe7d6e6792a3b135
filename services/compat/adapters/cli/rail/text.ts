import { describeRailProposal } from '@nexus/governance/rail/describe'
import type { ProposalView, Rail, RailView } from '@nexus/governance/rail/read'
import { zeroAddress } from 'viem'
import { proposalText as toProposalText, railText as toRailText } from '../../../../cli/src/rail/text.ts'

export { argsText, contentRows, namer, rawCalls, simulationText, span } from '../../../../cli/src/rail/text.ts'

/** The text of a proposal shows neither its rail nor the time. */
const noRail: Rail = {
  id: 0n,
  name: '',
  governor: zeroAddress,
  timelock: zeroAddress,
  membership: zeroAddress,
  treasury: zeroAddress,
  votes: zeroAddress,
}
const describe = (view: ProposalView) => describeRailProposal(view, noRail, [], 0)

export const proposalText = (view: ProposalView): string => toProposalText(describe(view))

export const railText = (rail: RailView, proposals: readonly ProposalView[]): string =>
  toRailText(rail, proposals.map(describe))
