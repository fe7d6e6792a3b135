/** The next generation of a network's contracts. Everyone with the same software and rules gets the same addresses. */

import type { Asset } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { grievanceDeskAbi } from '@nexus/chain/abi/GrievanceDesk'
import { addressAt, isFrozen, placed } from '@nexus/chain/contracts'
import { generationOf, listGenerations, withEarlier } from '@nexus/chain/generations'
import { type Manifest, manifestSchema } from '@nexus/chain/manifest'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { listGrants } from '@nexus/governance/powers/successors'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { type Address, zeroAddress } from 'viem'
import { suiteAddresses } from '../manifest.ts'
import { systemsModule } from '../modules/network.ts'
import type { WrittenParameters } from '../network/parameters.ts'
import { listNeeded, type Plan, planOf } from '../network/plan.ts'
import { resolveParameters } from '../network/settings.ts'
import { listOutdated, listReplaced } from './outdated.ts'
import { findNextRailFactory, type WithRailSuccessor } from './rail-factory.ts'

export interface Successor {
  /** Only the new contracts. They have no power until `listActivationCalls` are made. */
  plan: Plan
  manifest: Manifest
}

export async function planSuccessor(
  network: Readable & WithRailSuccessor,
  written: WrittenParameters,
  asset: Asset,
): Promise<Successor> {
  const { manifest } = network
  const { accessManager } = manifest
  const replaced = listReplaced(await listOutdated(network))
  const kept = new Map<string, Address>()
  for (const [name, place] of placed) {
    const address = addressAt(manifest, place)
    if (address && !replaced.has(name) && !isFrozen(name)) kept.set(name, address)
  }
  const railFactory = findNextRailFactory(network)
  if (railFactory) kept.set('RailFactory', railFactory)
  const { parameters, options } = resolveParameters(written, zeroAddress, asset)
  const { contracts } = planOf(
    systemsModule(options, manifest.systems),
    { ...parameters, Network: { ...parameters['Network'], ...(await readComplaintTerms(network)) } },
    sha256Hex(canonicalBytes({ accessManager, generation: generationOf(manifest) + 1 })),
    kept,
  )
  const planned = new Map(
    contracts.map(({ name, address }) => [name === 'TimedPanels' ? 'GrievancePanels' : name, address]),
  )
  const added = [...replaced].flatMap(name => planned.get(name) ?? [])
  const suite = suiteAddresses(name => kept.get(name) ?? planned.get(name))
  const { chainId, genesis, checkpoint, deployedAtBlock, assets, publicStores, governance } = manifest
  const { EarlierCoverPools: _, ...saved } = manifest.contracts ?? {}
  const next = manifestSchema.parse({
    ...suite,
    chainId,
    genesis,
    checkpoint,
    deployedAtBlock, // the contracts that stay have events since then
    assets,
    publicStores,
    governance,
    systems: manifest.systems,
    rails: manifest.rails ?? suite.rails,
    pools: {},
    contracts: { ...saved, ...suite.contracts },
    funding: suite.funding && { ...suite.funding, attestations: manifest.funding?.attestations },
  })
  return {
    plan: { contracts: listNeeded(contracts, added), accessManager, calls: [] },
    manifest: withEarlier(next, listGenerations(manifest)),
  }
}

/** The seats may have changed these since the deployment. */
async function readComplaintTerms({ client, manifest }: Readable) {
  const { desk, register } = grievanceAt(manifest)
  const terms = { address: desk, abi: grievanceDeskAbi } as const
  const version = await client.readContract({ ...terms, functionName: 'termsVersion' })
  const [grievanceTerms, arbiterBondAssets] = await Promise.all([
    client.readContract({ ...terms, functionName: 'termsOf', args: [version] }),
    client.readContract({ address: register, abi: arbiterRegisterAbi, functionName: 'bondAssets' }),
  ])
  return { grievanceTerms, arbiterBondAssets }
}

/** Whether all of a generation's contracts hold their roles. */
export async function isActivated({ client, manifest }: Readable): Promise<boolean> {
  const manager = { address: manifest.accessManager, abi: accessManagerAbi } as const
  const held = listGrants(manifest).map(({ role, holder }) =>
    client.readContract({ ...manager, functionName: 'hasRole', args: [role, holder] }),
  )
  return (await Promise.all(held)).every(([hasRole]) => hasRole)
}
