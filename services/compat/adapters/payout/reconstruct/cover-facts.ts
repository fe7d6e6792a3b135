import type { Hex } from 'viem'
import { type CoverChainFacts, coverChainFactsOf } from '../../../../payout/src/legacy/reconstruct/cover-chain-facts.ts'
import { type EvidenceFacts, type FactsDeps, withPack } from '../../../../payout/src/reconstruct/facts.ts'
import type { CoverSettlement } from '../../../../payout/src/reconstruct/settlement.ts'

/** The facts that the settlement of a cover needs. As with `Facts`, what is not there fails the steps that need it, and no others. */
export interface CoverFacts extends CoverChainFacts {
  /** The facts that a payout of part `n` on a pack needs. */
  evidence(n: number, aepId: Hex): EvidenceFacts
}

export function coverFactsOf({ chain, packs, book: trusted }: FactsDeps, settlement: CoverSettlement): CoverFacts {
  const facts = coverChainFactsOf(chain, settlement, trusted)
  return { ...facts, evidence: (n, aepId) => withPack(facts.evidence(n, aepId), packs) }
}
