import { coverStepsWith, type SharedSteps } from './cover-chain-steps.ts'
import type { CoverFacts } from './cover-facts.ts'
import type { EvidenceFacts } from './facts.ts'
import type { NamedStep } from './named-step.ts'
import type { SettlementTransaction } from './settlement.ts'
import { evidenceSteps } from './steps.ts'

/** Every step of a cover's settlement, those about its packs included. */
export const coverStepsOf = (facts: CoverFacts, transaction: SettlementTransaction): Promise<NamedStep[]> =>
  coverStepsWith(Object.entries(evidenceSteps) as unknown as SharedSteps<EvidenceFacts>, facts, transaction)
