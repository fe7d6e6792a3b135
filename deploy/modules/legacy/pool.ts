import type { IgnitionModuleBuilder, NamedArtifactContractDeploymentFuture } from '@nomicfoundation/ignition-core'
import { assignFunctions } from '../nexus.ts'

type Contract = NamedArtifactContractDeploymentFuture<string>
type Asset = Contract | ReturnType<IgnitionModuleBuilder['getParameter']>

/** A pool for policies of the policy book, with the parameters `poolName`, `poolSymbol`, `reportingLagSeconds` and `underwriter`. */
export function deployPolicyPool(
  m: IgnitionModuleBuilder,
  { access, policyBook, asset }: { access: Contract; policyBook: Contract; asset: Asset | string },
): void {
  const [name, symbol] = [m.getParameter<string>('poolName'), m.getParameter<string>('poolSymbol')]
  const lag = m.getParameter<number>('reportingLagSeconds')
  const pool = m.contract('RiskPool', [asset, name, symbol, access, policyBook, lag])
  assignFunctions(m, access, pool, 'RiskPool')
  m.call(policyBook, 'listPool', [pool])
  m.call(pool, 'setUnderwriter', [m.getParameter('underwriter'), true])
}
