import { coverStepsWith, type SharedSteps } from '../../../../payout/src/legacy/reconstruct/cover-chain-steps.ts'
import type { EvidenceFacts } from '../../../../payout/src/reconstruct/facts.ts'
import type { NamedStep } from '../../../../payout/src/reconstruct/named-step.ts'
import type { SettlementTransaction } from '../../../../payout/src/reconstruct/settlement.ts'
import { evidenceSteps } from '../../../../payout/src/reconstruct/steps.ts'
import type { CoverFacts } from './cover-facts.ts'

/** Every step of a cover's settlement, those about its packs included. */
export const coverStepsOf = (facts: CoverFacts, transaction: SettlementTransaction): Promise<NamedStep[]> =>
  coverStepsWith(Object.entries(evidenceSteps) as unknown as SharedSteps<EvidenceFacts>, facts, transaction)
