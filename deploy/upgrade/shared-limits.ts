/** The contract of shared limits, for a network of an earlier release. It holds no role, so anybody can add it. */

import type { Readable } from '@nexus/actions/reading'
import type { Manifest } from '@nexus/chain/manifest'
import { hasSystem } from '@nexus/chain/systems'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { ownArtifact, placed } from '@nexus/runtime/chain/create2'
import type { PlannedContract } from '../network/plan.ts'
import { hasTodaysCode } from './rail-factory.ts'

const name = 'SharedLimits'

/**
 * Everyone with the same software gets the same address, and a growth of the network gets it too.
 * @returns undefined if the network sells no covers, if its pools are too old, or if its manifest names another such contract
 */
export async function planSharedLimits(network: Readable): Promise<PlannedContract | undefined> {
  const { accessManager, contracts } = network.manifest
  const [pools, named] = [contracts?.['CoverPools'], contracts?.[name]]
  if (!pools || !(named || hasSystem(network.manifest, 'covers'))) return undefined
  const artifact = ownArtifact(name)
  const planned = placed(artifact, [pools], sha256Hex(canonicalBytes({ accessManager })))
  if (named ? named !== planned.address : !(await hasTodaysCode(network, pools))) return undefined
  return { ...planned, name, artifact: name, abi: artifact.abi, needs: [] }
}

/** Returns a planned manifest as the releases before 0.5.0 would have written it. */
export function withoutSharedLimits(manifest: Manifest): Manifest {
  if (!manifest.contracts) return manifest
  const { [name]: _, ...contracts } = manifest.contracts
  return { ...manifest, contracts }
}
