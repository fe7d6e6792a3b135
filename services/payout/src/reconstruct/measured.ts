import { findTable } from '@nexus/cover/sheet/feed-words'
import { readWorking } from '@nexus/cover/sheet/pack-working'
import { openPack } from '@nexus/evidence/aep/open-pack'
import { zipPack } from '@nexus/evidence/aep/zip'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { ChainFacts } from './chain-facts.ts'
import type { EvidenceChecker } from './types.ts'

/** Reads from a pack the index that was measured, as a decimal number. Returns null if no store has a sound copy. */
export async function readMeasured(evidence: EvidenceChecker, facts: ChainFacts): Promise<string | null> {
  const { files, verification } = await evidence.addPack(facts).pack()
  if (!files || verification.aepId !== facts.aepId) return null
  const { spec } = await facts.feed()
  const working = await readWorking(
    openPack('the store', zipPack(files), facts.aepId),
    spec,
    (await facts.anchor()).value,
  )
  const decimals = findTable(spec.params)?.formula.xDecimals ?? spec.decimals
  return working && trimDecimal(unscaleDecimal(working.measured, decimals))
}
