import type { Readable } from '@nexus/actions/reading'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { readPolicyClaimStep } from '../legacy/operator-bonds.ts'
import { type ClaimStep, findHarmedCover, readHarmStep } from './harm.ts'
import { requireBonds } from './terms.ts'

/**
 * The next step of a claim on the operators' bonds, for a cover or for a policy of an earlier contract.
 * @throws NexusError `no-bonds`, `no-such-policy`, `already-paid`, `no-loss`, `not-divided` (exit 75)
 */
export async function readClaimStep(network: Readable, id: bigint): Promise<ClaimStep> {
  const bonds = requireBonds(network)
  const cover = hasEvidenceBonds(network.manifest) ? await findHarmedCover(network, id) : null
  return cover ? readHarmStep(network, bonds, cover) : readPolicyClaimStep(network, id)
}
