import { type ProposalDraft, planProposal as planDraft, type Support } from '@nexus/governance/rail/calls'
import type { ProposalFile } from '@nexus/governance/rail/proposal'
import type { Created, Rail } from '@nexus/governance/rail/read'
import { type Step, showProposing, planStep as toStep, planVote as toVote } from '../../../../cli/src/rail/plans.ts'
import { reading } from '../../../../cli/src/shared/network.ts'
import { type Deps, type Plan, simulate } from '../../../../cli/src/shared/write.ts'

export { type ProposalDraft as Wanted, type Support, supports } from '@nexus/governance/rail/calls'

export async function planProposal(
  deps: Deps,
  rail: Rail,
  draft: ProposalDraft,
): Promise<Plan & { file: ProposalFile }> {
  const plan = await reading(() => planDraft(deps.network, rail, deps.account.address, draft))
  await simulate(deps, plan.calls[0])
  return { ...showProposing(plan), file: plan.proposal }
}

const reference = ({ network }: Deps, { id }: Rail, { proposalId }: Created) => ({
  manifest: network.manifest,
  rail: id,
  proposalId,
})

export const planVote = (
  deps: Deps,
  rail: Rail,
  created: Created,
  { support, reason }: { support: Support; reason: string | undefined },
): Promise<Plan> => toVote(deps, reference(deps, rail, created), support, reason)

export const planStep = (deps: Deps, rail: Rail, created: Created, step: Step): Promise<Plan> =>
  toStep(deps, reference(deps, rail, created), step)
