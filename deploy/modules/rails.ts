import { buildModule, type IgnitionModuleBuilder } from '@nomicfoundation/ignition-core'
import { zeroAddress } from 'viem'
import { assignFunctions, type Core, coreModule } from './nexus.ts'

/** The contracts that all rails share, and the factory that opens them. */
export function deployRails<Suite extends Core>(m: IgnitionModuleBuilder, suite: Suite) {
  const { access, registry, componentRegistry } = suite
  const competence = m.contract('CompetenceCredentials', [access])
  const railBook = m.contract('RailBook', [access, competence, componentRegistry])
  const evidenceGuard = m.contract('EvidenceGuard', [registry])
  const effectsGuard = m.contract('EffectsGuard')
  const governor = m.contract('RailGovernor', [railBook, evidenceGuard, effectsGuard])
  const timelock = m.contract('RailTimelock', [railBook, evidenceGuard, effectsGuard])
  const membership = m.contract('RailMembership')
  const treasury = m.contract('RailTreasury')
  const railFactory = m.contract('RailFactory', [access, governor, timelock, membership, treasury, zeroAddress])
  assignFunctions(m, access, competence, 'CompetenceCredentials')
  assignFunctions(m, access, railBook, 'RailBook')
  assignFunctions(m, access, railFactory, 'RailFactory')
  return { ...suite, competence, railBook, evidenceGuard, effectsGuard, railFactory }
}

export const coreRailsModule = buildModule('Rails', m => deployRails(m, m.useModule(coreModule)))
