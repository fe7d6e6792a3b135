import type { System } from '@nexus/chain/systems'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { buildModule, type IgnitionModule, type IgnitionModuleBuilder } from '@nomicfoundation/ignition-core'
import { keccak256, stringToHex } from 'viem'
import { baseCommonsModule, coreCommonsModule } from './commons.ts'
import { deployExtensions, deployOperatorLayer, type ExtensionDeps } from './extensions.ts'
import { deployFunding } from './funding.ts'
import { grievanceTerms } from './grievance.ts'
import { listLayers } from './layers.ts'
import { deployProducts } from './pools.ts'

/** `Setting.CompensationLimit` of the commons. */
const COMPENSATION_LIMIT = 1
/** Each setting of the commons names the decision that it rests on. */
const FIRST_DECISION = keccak256(stringToHex('the parameters of the deployment'))

/** What the deployer gets of the test token. */
export const TEST_TOKEN_SUPPLY = 1_000_000_000_000n

export interface SuiteOptions {
  /** Deploys a stablecoin that anyone can mint, with a million for the deployer, instead of using the token of the parameter `asset`. */
  testToken: boolean
  /** Draws arbiters by time; otherwise by blocks. */
  timedDraws: boolean
}

/** The token, the beacon, the deployer's roles and the first limit of the commons. */
export function setUpNetwork(
  m: IgnitionModuleBuilder,
  { access, commons }: Pick<ExtensionDeps, 'access' | 'commons'>,
  { testToken, timedDraws }: SuiteOptions,
  hasComplaints = true,
) {
  const token = testToken ? m.contract('TestStablecoin', ['Nexus Test Dollar', 'nxUSD', 6]) : undefined
  if (token) m.call(token, 'mint', [m.getParameter('governor'), TEST_TOKEN_SUPPLY])
  const asset = token ?? m.getParameter<string>('asset')
  const beacon =
    hasComplaints && timedDraws
      ? m.contract('RandomBeacon', [
          m.getParameter<number>('genesisAt'),
          m.getParameter<number>('periodSeconds'),
          m.getParameter<string>('publicKey'),
        ])
      : undefined
  for (const { id, name, heldBy } of roles as readonly Role[])
    if (!heldBy) m.call(access, 'grantRole', [id, m.getParameter('governor'), 0], { id: `grant_${name}` })
  // without a limit the commons compensate nobody; it is in force after two weeks
  const limit = m.getParameter<bigint>('compensationLimitAssets', grievanceTerms.mostClaimAssets)
  if (hasComplaints) m.call(commons, 'announce', [asset, COMPENSATION_LIMIT, limit, FIRST_DECISION])
  return { asset, ...(beacon ? { beacon } : {}) }
}

/** All contracts on a public chain. The deployer holds every role that no contract holds, until the powers are handed over. */
export const networkSuiteModule = (options: SuiteOptions) =>
  buildModule('Network', m => {
    const suite = m.useModule(coreCommonsModule)
    return { ...suite, ...deployExtensions(m, { ...suite, ...setUpNetwork(m, suite, options) }) }
  })

/** The layers of that suite which some systems need. */
export function systemsModule(options: SuiteOptions, systems?: readonly System[]): IgnitionModule {
  const layers = listLayers(systems)
  if (layers.has('operators') && layers.has('rounds')) return networkSuiteModule(options)
  if (layers.has('operators'))
    return buildModule('Network', m => {
      const suite = m.useModule(coreCommonsModule)
      return { ...suite, ...deployOperatorLayer(m, { ...suite, ...setUpNetwork(m, suite, options) }) }
    })
  return buildModule('Network', m => {
    const suite = layers.has('rails') ? m.useModule(coreCommonsModule) : m.useModule(baseCommonsModule)
    setUpNetwork(m, suite, options, false)
    return { ...suite, ...(layers.has('rounds') && deployFunding(m, suite)), coverProducts: deployProducts(m, suite) }
  })
}
