import type {
  IgnitionModuleBuilder,
  ModuleParameterRuntimeValue,
  NamedArtifactContractDeploymentFuture,
} from '@nomicfoundation/ignition-core'
import { assignFunctions } from './nexus.ts'

type Contract = NamedArtifactContractDeploymentFuture<string>

/** Rounds of quadratic funding: what each is a clone of, and the factory. `commons`: where leftovers go. */
export function deployFunding(
  m: IgnitionModuleBuilder,
  { access, commons }: { access: Contract; commons: Contract | ModuleParameterRuntimeValue<string> },
) {
  const quadraticRound = m.contract('QuadraticRound')
  const roundFactory = m.contract('RoundFactory', [access, quadraticRound, commons])
  assignFunctions(m, access, roundFactory, 'RoundFactory')
  return { quadraticRound, roundFactory }
}
