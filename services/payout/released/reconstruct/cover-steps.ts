import { coverStepsWith, type SharedSteps } from '../../src/legacy/reconstruct/cover-chain-steps.ts'
import type { EvidenceFacts } from '../../src/reconstruct/facts.ts'
import type { NamedStep } from '../../src/reconstruct/named-step.ts'
import type { SettlementTransaction } from '../../src/reconstruct/settlement.ts'
import { evidenceSteps } from '../../src/reconstruct/steps.ts'
import type { CoverFacts } from './cover-facts.ts'

/** Every step of a cover's settlement, those about its packs included. */
export const coverStepsOf = (facts: CoverFacts, transaction: SettlementTransaction): Promise<NamedStep[]> =>
  coverStepsWith(Object.entries(evidenceSteps) as unknown as SharedSteps<EvidenceFacts>, facts, transaction)
