/** Gives a network of an earlier release the contract of shared limits. No other address moves. */

import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { isDeployed } from '@nexus/runtime/chain/create2'
import type { PublicClient } from 'viem'
import { planSharedLimits } from '../../upgrade/shared-limits.ts'
import { names } from '../folder.ts'
import { deployPlan, type Step } from '../step.ts'
import { estimateDeployment } from './upgrade.ts'

export const planSharedLimitsContract: Step = async ({ client, contracts, folder, successor }) => {
  // A new network, and the next generation, bring their own.
  if (contracts || successor) return []
  const file = folder.at(names.manifest)
  const manifest = readManifest(file)
  const contract = await planSharedLimits({ client, manifest })
  if (!contract) return []
  const record = async () =>
    writeManifest(file, { ...manifest, contracts: { ...manifest.contracts, SharedLimits: contract.address } })
  const reader = client as PublicClient // it only reads
  if (await isDeployed({ client: reader }, contract.address))
    return manifest.contracts?.['SharedLimits']
      ? []
      : [{ kind: 'change', text: `write SharedLimits into ${names.manifest}`, run: record }]
  return [
    {
      kind: 'change',
      text: 'deploy SharedLimits, with which members can share the limit of a cover',
      gas: estimateDeployment([contract]),
      async run(admin) {
        await deployPlan(admin, { contracts: [contract], accessManager: manifest.accessManager, calls: [] })
        await record()
      },
    },
  ]
}
