import { withPack } from './facts.ts'
import { evidenceSteps } from './steps.ts'
import { firstOf, type PackSource, packSource } from './store.ts'
import type { EvidenceChecker } from './types.ts'

/**
 * Verifies packs whole, and runs their own code in a sandbox. Browsers get evidence-checker.browser.ts.
 * @param stores folders, URLs or other sources of packs, in the order in which they are asked
 */
export function openEvidence(stores: readonly (string | PackSource)[]): EvidenceChecker {
  const sources = stores.map(store => (typeof store === 'string' ? packSource(store) : store))
  const packs = (sources.length === 1 && sources[0]) || firstOf(sources)
  return {
    addPack: facts => withPack(facts, packs),
    steps: Object.entries(evidenceSteps) as unknown as EvidenceChecker['steps'], // its keys are names of steps
    proofs: tx => packs.proofs?.(tx) ?? [],
  }
}
