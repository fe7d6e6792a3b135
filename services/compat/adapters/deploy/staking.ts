import type { IgnitionModuleBuilder, NamedArtifactContractDeploymentFuture } from '@nomicfoundation/ignition-core'
import { type BondDeps, deployBonds } from '../../../../deploy/modules/staking.ts'

export interface StakingGround extends BondDeps {
  policyBook: NamedArtifactContractDeploymentFuture<string>
  coverBook: NamedArtifactContractDeploymentFuture<string>
}

/** Bonds and fees of operators, which also compensate the policies of the frozen books. */
export function deployStaking(m: IgnitionModuleBuilder, deps: StakingGround) {
  const compensation = m.contract('PolicyCompensation', [deps.policyBook, deps.coverBook])
  return { ...deployBonds(m, deps, [compensation]), compensation }
}
