import type {
  IgnitionModuleBuilder,
  ModuleParameterRuntimeValue,
  NamedArtifactContractDeploymentFuture,
} from '@nomicfoundation/ignition-core'
import { distributionFactory } from '../distribution.ts'
import { deployFunding } from '../funding.ts'
import { deployGrievances, type GrievanceGround } from '../grievance.ts'
import { deployPools } from '../pools.ts'
import { deployStaking, type StakingGround } from '../staking.ts'
import { matchPosts, type PostedResultTerms } from './posted.ts'

type Contract = NamedArtifactContractDeploymentFuture<string>

export interface RestOptions extends GrievanceGround, Omit<StakingGround, 'coverPools'> {
  commons: Contract
  asset: Contract | ModuleParameterRuntimeValue<string>
  termsStore: Contract
  posted?: PostedResultTerms
}

/**
 * The contracts that need a token and the commons: rounds, lists of households, operators' bonds, cases. Local and public chains deploy the same list, so a new
 * contract is added here once, after `services/chain/src/contracts.ts`.
 */
export function deployRest(m: IgnitionModuleBuilder, ground: RestOptions) {
  const rounds = deployFunding(m, ground)
  const posts = matchPosts(m, { ...ground, rounds: rounds.roundFactory }, ground.posted)
  const distributions = distributionFactory(m, ground)
  const pools = deployPools(m, ground)
  return {
    ...{ ...rounds, matchPosts: posts, distributions },
    fiatOrders: m.contract('FiatOrders', [ground.registry, ground.commons]),
    devices: m.contract('DeviceRegistry', [ground.competence]),
    ...pools,
    ...deployStaking(m, { ...ground, ...pools }),
    ...deployGrievances(m, ground),
  }
}
