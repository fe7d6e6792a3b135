import { buildModule } from '@nomicfoundation/ignition-core'
import { deployLocalSuite } from '../local.ts'
import { assignFunctions } from '../nexus.ts'

/** A local chain with the pools of earlier versions too: one for policies, one for covers, and one with seasons. */
export const releasedLocalModule = buildModule('Local', m => {
  const { granted, ...suite } = deployLocalSuite(m)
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
