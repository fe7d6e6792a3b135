import { policyChainFactsOf } from '../../reconstruct/chain-facts.ts'
import { amount, formula, terms, transfer } from '../../reconstruct/chain-steps.ts'
import type { SettledCover } from '../../reconstruct/describe.ts'
import { type CoverSettlement, isOfCover, type Settlement } from '../../reconstruct/settlement.ts'
import type { CheckDeps } from '../../reconstruct/types.ts'
import { coverChainFactsOf } from './cover-chain-facts.ts'
import { coverStepsWith } from './cover-chain-steps.ts'

/** Opens a settlement by `PolicyBook` or `CoverBook` for its check and description. */
export function openLegacySettlement(deps: CheckDeps, settlement: Settlement | CoverSettlement): SettledCover {
  const { policyId, book, paidTo, paidAssets } = settlement
  return {
    coverId: `${policyId}`,
    contract: book,
    paidAssets,
    settlement: async () => null,
    payments: paidAssets > 0n ? [{ to: paidTo, assets: paidAssets }] : [],
    ...(isOfCover(settlement) ? openCover(deps, settlement) : openPolicy(deps, settlement)),
  }
}

type Reads = Pick<SettledCover, 'steps' | 'asset' | 'evidence'>

function openPolicy({ chain, transaction, evidence, book }: CheckDeps, settlement: Settlement): Reads {
  const facts = evidence.addPack(policyChainFactsOf(chain, settlement, book))
  const all = [
    ['terms', terms],
    ...evidence.steps,
    ['formula', formula],
    ['amount', amount],
    ['transfer', transfer],
  ] as const
  return {
    steps: async () => all.map(([step, compare]) => ({ step, compare: () => compare(facts, transaction) })),
    asset: async () => (await facts.terms()).asset,
    evidence: async () => [facts],
  }
}

function openCover({ chain, transaction, evidence, book }: CheckDeps, settlement: CoverSettlement): Reads {
  const facts = coverChainFactsOf(chain, settlement, book)
  const withPacks = {
    ...facts,
    evidence: (...part: Parameters<typeof facts.evidence>) => evidence.addPack(facts.evidence(...part)),
  }
  return {
    steps: () => coverStepsWith(evidence.steps, withPacks, transaction),
    asset: async () => (await facts.part(0)).terms.asset,
    evidence: async () => settlement.counted.map(({ part, aepId }) => facts.evidence(part, aepId)),
  }
}
