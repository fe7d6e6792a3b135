import { unlessRefused } from '@nexus/actions/unless-refused'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { componentStatuses } from '@nexus/chain/states'
import { hasCappingRegistry } from '@nexus/evidence/recall/stops'
import { inputError } from '@nexus/kit/errors'
import { type Hex, isAddressEqual } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { registryAt } from './contracts.ts'

/**
 * Checks a component before its certificate is proposed.
 * @returns `isBlocked` if its publisher has named the seats' Safe as its maintainer, whose certificate a registry before 0.6.0 refuses.
 * The seats then certify through the access manager
 * @throws NexusError `withdrawn`: the contract would certify it, so that no publisher can block a passed vote
 */
export async function checkCertifiable(network: GovernedNetwork, componentId: Hex): Promise<{ isBlocked: boolean }> {
  const { client, manifest } = network
  const registry = { address: registryAt(manifest, 'component'), abi: componentRegistryAbi } as const
  const found = await unlessRefused(() =>
    client.readContract({ ...registry, functionName: 'componentOf', args: [componentId] }),
  )
  if ('refusal' in found) return { isBlocked: false } // the simulation names an unknown component
  if (componentStatuses[found.value.status] === 'withdrawn') {
    const message = `the publisher has withdrawn component ${componentId}: certify a version that is proposed`
    throw inputError('withdrawn', message, { componentId })
  }
  const safe = manifest.governance?.safe
  return {
    isBlocked:
      safe !== undefined && isAddressEqual(found.value.maintainer, safe) && (await hasCappingRegistry(network)),
  }
}
