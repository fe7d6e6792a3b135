import type { IgnitionModuleBuilder, NamedArtifactContractDeploymentFuture } from '@nomicfoundation/ignition-core'
import { assignFunctions } from './nexus.ts'

type Contract = NamedArtifactContractDeploymentFuture<string>

interface PoolDeps {
  registry: Contract
  termsStore: Contract
  /** The registry's access manager. Without it, only its admin can use the brakes. */
  access?: Contract
}

/** Every network has this contract, because rounds and rails publish their documents in its log. */
export function deployProducts(m: IgnitionModuleBuilder, { access, registry, termsStore }: PoolDeps) {
  const coverProducts = m.contract('CoverProducts', [registry, termsStore])
  if (access) assignFunctions(m, access, coverProducts, 'CoverProducts')
  return coverProducts
}

/** Pools with fixed offers, their covers, facilities and shared limits. They hold no role, and anyone opens a pool. Roles can only brake them. */
export function deployPools(m: IgnitionModuleBuilder, ground: PoolDeps) {
  const coverProducts = deployProducts(m, ground)
  const coverPools = m.contract('CoverPools', [coverProducts])
  const facilities = m.contract('Facilities', [coverPools])
  if (ground.access) assignFunctions(m, ground.access, facilities, 'Facilities')
  return { coverProducts, coverPools, facilities, sharedLimits: m.contract('SharedLimits', [coverPools]) }
}
