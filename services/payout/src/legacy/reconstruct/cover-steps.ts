import type { EvidenceFacts } from '../../reconstruct/facts.ts'
import type { NamedStep } from '../../reconstruct/named-step.ts'
import type { SettlementTransaction } from '../../reconstruct/settlement.ts'
import { evidenceSteps } from '../../reconstruct/steps.ts'
import { coverStepsWith, type SharedSteps } from './cover-chain-steps.ts'
import type { CoverFacts } from './cover-facts.ts'

/** Every step of a cover's settlement, those about its packs included. */
export const coverStepsOf = (facts: CoverFacts, transaction: SettlementTransaction): Promise<NamedStep[]> =>
  coverStepsWith(Object.entries(evidenceSteps) as unknown as SharedSteps<EvidenceFacts>, facts, transaction)
