/** The Ignition modules with which earlier releases deployed the frozen contracts. */
import { deployCommons } from '@nexus/deploy/modules/commons'
import { deployExtensions, type ExtensionDeps } from '@nexus/deploy/modules/extensions'
import { deployLocalServices } from '@nexus/deploy/modules/local'
import { setUpNetwork } from '@nexus/deploy/modules/network'
import { assignFunctions, deployCore } from '@nexus/deploy/modules/nexus'
import { deployRails } from '@nexus/deploy/modules/rails'
import { DAY } from '@nexus/kit/time'
import { buildModule, type IgnitionModuleBuilder } from '@nomicfoundation/ignition-core'
import { zeroAddress } from 'viem'

function deployBooks(m: IgnitionModuleBuilder) {
  const core = deployCore(m)
  const { access, registry, termsStore } = core
  const policyBook = m.contract('PolicyBook', [access, registry, termsStore])
  const coverStore = m.contract('CoverStore', [termsStore, registry])
  const coverBook = m.contract('CoverBook', [access, coverStore])
  assignFunctions(m, access, policyBook, 'PolicyBook')
  assignFunctions(m, access, coverBook, 'CoverBook')
  return { ...core, policyBook, coverStore, coverBook }
}
type Books = ReturnType<typeof deployBooks>

/** The core, with the frozen books and registries. */
export const nexusModule = buildModule('Nexus', m => {
  const books = deployBooks(m)
  const { access, termsStore } = books
  const nipRegistry = m.contract('NipRegistry', [access])
  const charterRegistry = m.contract('CharterRegistry', [access, termsStore])
  assignFunctions(m, access, nipRegistry, 'NipRegistry')
  assignFunctions(m, access, charterRegistry, 'CharterRegistry')
  return { ...books, nipRegistry, charterRegistry }
})

const railsModule = buildModule('Rails', m => deployRails(m, m.useModule(nexusModule)))
const commonsModule = buildModule('Commons', m => deployCommons(m, m.useModule(railsModule)))

/** The extensions, with PolicyCompensation and MatchPosts. */
function deployRest(m: IgnitionModuleBuilder, deps: ExtensionDeps & Books) {
  const compensation = m.contract('PolicyCompensation', [deps.policyBook, deps.coverBook])
  const extensions = deployExtensions(m, deps, [compensation])
  // The bonds of a post and of a challenge, the reward in basis points, and the times to post, to challenge and to answer.
  const terms = [5_000_000_000n, 500_000_000n, 5_000, 14 * DAY, 7 * DAY, 3 * DAY]
  const matchPosts = m.contract('MatchPosts', [extensions.roundFactory, deps.asset, deps.commons, ...terms])
  return { ...extensions, compensation, matchPosts }
}

/** What `nexus deploy --preset testnet` deployed. */
export const networkModule = buildModule('Network', m => {
  const suite = deployCommons(m, deployRails(m, m.useModule(buildModule('Nexus', deployBooks))))
  return { ...suite, ...deployRest(m, { ...suite, ...setUpNetwork(m, suite, { testToken: true, timedDraws: true }) }) }
})

/** A local chain with all frozen contracts, and three pools: one for policies, one for covers, and one with seasons. */
export const releasedLocalModule = buildModule('Local', m => {
  const base = m.useModule(commonsModule)
  const { granted, ...services } = deployLocalServices(m, base)
  const suite = { ...base, ...services, ...deployRest(m, { ...base, ...services }) }
  const { access, policyBook, coverBook, asset } = suite
  const lag = m.getParameter<number>('reportingLagSeconds')
  const pool = m.contract('RiskPool', [asset, 'Nexus Local Risk Pool', 'nxLOCAL', access, policyBook, lag])
  const seasonPool = m.contract('SeasonPool', [
    asset,
    'Nexus Local Season Pool',
    'nxSEASON',
    access,
    coverBook,
    m.getParameter('seasons'),
  ])
  const coverPool = m.contract('RiskPool', [asset, 'Nexus Local Cover Pool', 'nxCOVER', access, coverBook, lag], {
    id: 'CoverPool',
  })
  const juniorShares = m.contractAt('JuniorShares', m.staticCall(seasonPool, 'juniorShares'))
  const idleCapital = m.contractAt('IdleCapital', m.staticCall(seasonPool, 'idleCapital'))
  const assigned = [
    ...assignFunctions(m, access, pool, 'RiskPool'),
    ...assignFunctions(m, access, seasonPool, 'SeasonPool'),
    ...assignFunctions(m, access, coverPool, 'RiskPool', 'CoverPool'),
    ...assignFunctions(m, access, idleCapital, 'IdleCapital'),
  ]
  const from = m.getAccount(1)
  const listed = [
    m.call(policyBook, 'listPool', [pool], { from, after: granted }),
    m.call(coverBook, 'listPool', [seasonPool], { id: 'listSeasonPool', from, after: granted }),
    m.call(coverBook, 'listPool', [coverPool], { id: 'listCoverPool', from, after: granted }),
  ]
  for (const [id, one] of [
    ['setUnderwriter', pool],
    ['setSeasonUnderwriter', seasonPool],
    ['setCoverUnderwriter', coverPool],
  ] as const)
    m.call(one, 'setUnderwriter', [m.getParameter('underwriter'), true], { id, from, after: [...listed, ...assigned] })
  return { ...suite, pool, seasonPool, coverPool, juniorShares, idleCapital }
})

/** Settings of the local pool with seasons: covers for 60 days, three times a year. */
export const localSeasons = (firstStartsAt: number) => ({
  firstStartsAt,
  periodSeconds: 120 * DAY,
  coverSeconds: 60 * DAY,
  reportingLagSeconds: 28 * DAY,
  maxDeadlineSeconds: 365 * DAY,
  choiceSeconds: 7 * DAY,
  minJuniorBps: 1_000,
  juniorWeightBps: 20_000,
  minPremiumBps: 10_000,
  minCapitalAssets: 100_000_000_000n,
  firstPool: zeroAddress,
})
