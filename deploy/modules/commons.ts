import { buildModule, type IgnitionModuleBuilder } from '@nomicfoundation/ignition-core'
import { assignFunctions, type Core, coreModule } from './nexus.ts'
import { coreRailsModule } from './rails.ts'

/** As `Share` in the contract: what stays, and who has the rest; the zero address where all stays. */
export interface CommonsShare {
  keptBps: number
  beneficiary: string
}

/** The commons. Its shares, in the order of `InflowSource`, are for good: another share is another fund. */
export function deployCommons<Suite extends Core>(m: IgnitionModuleBuilder, suite: Suite) {
  const { access, registry } = suite
  // a beneficiary is not known before there is a chain, unless all stays, as it does where nothing else is said
  const everything: CommonsShare = { keptBps: 10_000, beneficiary: `0x${'00'.repeat(20)}` }
  const shares = ['feeShare', 'leftoverShare', 'slashShare', 'giftShare'].map(name =>
    m.getParameter<{ keptBps: number; beneficiary: string }>(name, { ...everything }),
  )
  const commons = m.contract('CommonsFund', [access, registry, shares])
  assignFunctions(m, access, commons, 'CommonsFund')
  return { ...suite, commons }
}

/** The commons of a network without rails. */
export const baseCommonsModule = buildModule('Commons', m => deployCommons(m, m.useModule(coreModule)))

export const coreCommonsModule = buildModule('Commons', m => deployCommons(m, m.useModule(coreRailsModule)))
