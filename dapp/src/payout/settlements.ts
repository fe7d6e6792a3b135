import { settlementsOf } from '@nexus/payout/reconstruct/settlement'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'

/** A payout that is too old for the endpoint's index is found by its published proof file. */
export function findSettlements({ chain, config }: Suite, hash: Hex) {
  async function* readProofs() {
    const { openEvidence } = await import('@nexus/payout/reconstruct/evidence-checker')
    yield* openEvidence(config.relayers).proofs(hash)
  }
  return settlementsOf(chain, hash, readProofs())
}
