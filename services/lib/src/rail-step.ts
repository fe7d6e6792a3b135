/** Queueing, executing and cancelling a rail's proposal differ only in the governor's function. */
import { planChecked } from '@nexus/actions/check-again'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import type { SentCall } from '@nexus/actions/send-calls'
import { planProposalStep } from '@nexus/governance/rail/declared/proposal-steps'
import type { RailProposalDescription } from '@nexus/governance/rail/describe'
import type { Client } from 'viem'
import {
  type GetRailProposalErrorCode,
  type GetRailProposalParameters,
  getRailProposal,
} from './actions/get-rail-proposal.ts'
import type { SendErrorCode } from './errors.ts'
import { connectSender, type WriteParameters } from './write.ts'

export interface RailStepParameters extends WriteParameters, GetRailProposalParameters {}

export interface PreparedRailStep {
  calls: PlannedCall[]
  /** As it stands before the step. */
  proposal: RailProposalDescription
}

export interface SentRailStep {
  transactions: SentCall[]
}

export type RailStepErrorCode = GetRailProposalErrorCode | SendErrorCode | 'repeated-proposal'

export async function prepareRailStep(
  client: Client,
  parameters: RailStepParameters & { again?: boolean | undefined },
  step: 'queue' | 'execute' | 'cancel',
): Promise<PreparedRailStep> {
  const sender = await connectSender(client, parameters)
  const proposal = await getRailProposal(client, parameters)
  const plan = () => withChainErrors(() => planProposalStep(sender, proposal, step, parameters.again))
  return planChecked(async () => ({ calls: [await plan()], proposal }))
}
