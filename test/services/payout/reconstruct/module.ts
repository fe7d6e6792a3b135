import { assignFunctions } from '@nexus/deploy/modules/nexus'
import { deployPools } from '@nexus/deploy/modules/pools'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { buildModule } from '@nomicfoundation/ignition-core'
import { nexusModule } from '../../../support/frozen/modules.ts'

/** The contracts that settlements need, and no more: each contract that sells covers, and both books with a pool each. The whole suite takes longer to deploy. */
export const settlingModule = buildModule('Local', m => {
  const { access, policyBook, coverBook, registry, termsStore } = m.useModule(nexusModule)
  const [governor, lag] = [m.getParameter<string>('governor'), m.getParameter<number>('reportingLagSeconds')]
  const asset = m.contract('TestStablecoin', ['Nexus Test Dollar', 'nxUSD', 6])
  const pool = m.contract('RiskPool', [asset, 'Pool of policies', 'POLICIES', access, policyBook, lag])
  const coverPool = m.contract('RiskPool', [asset, 'Pool of covers', 'COVERS', access, coverBook, lag], {
    id: 'CoverPool',
  })
  const after = [
    ...assignFunctions(m, access, pool, 'RiskPool'),
    ...(roles as readonly Role[])
      // operators have no bonds here
      .filter(({ heldBy }) => !heldBy || heldBy === 'OperatorBonds')
      .map(({ id, name }) => m.call(access, 'grantRole', [id, governor, 0], { id: `grant_${name}` })),
  ]
  const from = m.getAccount(1)
  const listed = m.call(policyBook, 'listPool', [pool], { from, after })
  m.call(coverBook, 'listPool', [coverPool], { id: 'listCoverPool', from, after })
  m.call(pool, 'setUnderwriter', [m.getParameter('underwriter'), true], { from, after: [listed] })
  // nobody else was given this function of the second pool
  m.call(coverPool, 'setUnderwriter', [m.getParameter('underwriter'), true], { id: 'setCoverUnderwriter' })
  return { asset, pool, coverPool, ...deployPools(m, { registry, termsStore }) }
})
