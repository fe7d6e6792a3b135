import type { IgnitionModuleBuilder, NamedArtifactContractDeploymentFuture } from '@nomicfoundation/ignition-core'

type Contract = NamedArtifactContractDeploymentFuture<string>

/** Pools with fixed offers, their covers, and facilities of them. They hold no role, nobody governs them, and anyone opens a pool. */
export function deployPools(m: IgnitionModuleBuilder, ground: { registry: Contract; termsStore: Contract }) {
  const coverProducts = m.contract('CoverProducts', [ground.registry, ground.termsStore])
  const coverPools = m.contract('CoverPools', [coverProducts])
  return { coverProducts, coverPools, facilities: m.contract('Facilities', [coverPools]) }
}
