import type { IgnitionModuleBuilder, NamedArtifactContractDeploymentFuture } from '@nomicfoundation/ignition-core'
import { assignFunctions } from './nexus.ts'

type Contract = NamedArtifactContractDeploymentFuture<string>

interface PoolDeps {
  registry: Contract
  termsStore: Contract
  /** The registry's access manager. Without it, only its admin can use the brakes. */
  access?: Contract
}

/** Pools with fixed offers, their covers, and facilities of them. They hold no role, and anyone opens a pool. Roles can only brake them. */
export function deployPools(m: IgnitionModuleBuilder, ground: PoolDeps) {
  const coverProducts = m.contract('CoverProducts', [ground.registry, ground.termsStore])
  const coverPools = m.contract('CoverPools', [coverProducts])
  const facilities = m.contract('Facilities', [coverPools])
  if (ground.access) {
    assignFunctions(m, ground.access, coverProducts, 'CoverProducts')
    assignFunctions(m, ground.access, facilities, 'Facilities')
  }
  return { coverProducts, coverPools, facilities }
}
