/** Shows the SDK's prepared calls to the user who confirms them. */

import { findRailStep } from '@nexus/governance/done-steps'
import { planSignedVote, readBallotTypedData } from '@nexus/governance/rail/ballot'
import type { ProposalPlan, Support } from '@nexus/governance/rail/calls'
import { votesText } from '@nexus/governance/rail/votes-text'
import { prepareCancelRailProposal } from '@nexus/lib/actions/cancel-rail-proposal'
import { prepareExecuteRailProposal } from '@nexus/lib/actions/execute-rail-proposal'
import { type GetRailProposalParameters, getRailProposal } from '@nexus/lib/actions/get-rail-proposal'
import { prepareQueueRailProposal } from '@nexus/lib/actions/queue-rail-proposal'
import { prepareVoteOnRailProposal } from '@nexus/lib/actions/vote-on-rail-proposal'
import type { Address, Hex } from 'viem'
import { changeRows, warningRows } from '../nvm/rows.ts'
import { planIfDone } from '../shared/done-by-another.ts'
import { rows, shortenHex } from '../shared/output.ts'
import { withProjectNames } from '../shared/project-names.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { hinted } from './options.ts'
import { contentRows, describedDocument, proposalText } from './text.ts'

export function showProposing(plan: ProposalPlan, consenter?: string): Plan {
  const { calls, proposalId, railId, proposal, content } = plan
  return {
    calls,
    effects: { proposalId, rail: railId, governor: proposal.governor, description: proposal.description, ...content },
    text: rows(`Propose to rail ${railId}`, [
      ...warningRows(plan),
      ['proposal', `${proposalId}`],
      ...changeRows(plan),
      ...contentRows(content, consenter),
    ]),
  }
}

export async function planVote(
  { network, account }: Deps,
  reference: GetRailProposalParameters,
  support: Support,
  reason: string | undefined,
  signed?: { voter: Address; signature: Hex },
): Promise<Plan> {
  const voter = signed?.voter ?? account.address
  const { calls, proposal, votes } = await hinted(() =>
    prepareVoteOnRailProposal(network.client, { ...reference, account: voter, support, reason }),
  )
  const ballot = {
    governor: proposal.rail.governor,
    proposalId: proposal.proposalId,
    voter,
    support,
    reason: reason ?? '',
  }
  const cast = `${votesText(proposal.rail, votes)} ${support}${votes === 0n ? ': this account had no votes when the voting period started' : ''}`
  return {
    calls: signed ? [await hinted(() => planSignedVote(network, ballot, signed.signature))] : calls,
    readTypedData: () => hinted(() => readBallotTypedData(network, ballot)),
    effects: {
      proposalId: proposal.proposalId,
      support,
      votes,
      reason: reason ?? null,
      proposal: describedDocument(proposal),
    },
    text: `${await withProjectNames(network, proposal.calls, shortenHex(proposalText(proposal), 'nexus rail show --proposal'))}\n${rows('Vote', [['you cast', cast]])}`,
  }
}

const steps = {
  queue: { title: 'Queue', prepare: prepareQueueRailProposal },
  execute: { title: 'Execute', prepare: prepareExecuteRailProposal },
  cancel: { title: 'Cancel', prepare: prepareCancelRailProposal },
}
export type ProposalCommand = keyof typeof steps

export async function planStep(
  { network, account }: Deps,
  reference: GetRailProposalParameters,
  step: ProposalCommand,
): Promise<Plan> {
  const { title, prepare } = steps[step]
  const { calls, proposal } = await hinted(() => prepare(network.client, { ...reference, account }))
  return {
    calls,
    effects: { proposalId: proposal.proposalId, step, proposal: describedDocument(proposal) },
    text: `${shortenHex(proposalText(proposal), 'nexus rail show --proposal')}\n${rows(title, [['proposal', `${proposal.proposalId}`]])}`,
  }
}

export async function planDoneStep(
  deps: Deps,
  reference: GetRailProposalParameters,
  step: ProposalCommand,
): Promise<Plan | undefined> {
  if (step === 'cancel') return undefined
  const proposal = await getRailProposal(deps.network.client, reference)
  const { proposalId, rail, state } = proposal
  if (state !== 'queued' && state !== 'executed') return undefined
  const effects = { proposalId, step, proposal: describedDocument(proposal) }
  return planIfDone(deps, () => findRailStep(deps.network, rail.governor, proposalId, step), effects)
}
