import { RESIDENT_SCHEMA } from '@nexus/funding/chain/eas'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { buildModule, type IgnitionModuleBuilder } from '@nomicfoundation/ignition-core'
import { zeroAddress } from 'viem'
import { easArtifact } from '../eas.ts'
import { coreCommonsModule } from './commons.ts'
import { deployExtensions } from './extensions.ts'
import type { Core } from './nexus.ts'

/** What a local chain needs beside the suite: a stablecoin of no value, EAS, and every role with one account. */
export function deployLocalServices(m: IgnitionModuleBuilder, { access }: Core) {
  const asset = m.contract('TestStablecoin', ['Nexus Test Dollar', 'nxUSD', 6])
  const granted = (roles as readonly Role[])
    .filter(({ heldBy }) => !heldBy)
    .map(({ id, name }) =>
      m.call(access, 'grantRole', [id, m.getParameter<string>('governor'), 0], { id: `grant_${name}` }),
    )
  const schemas = m.contract('SchemaRegistry', easArtifact('SchemaRegistry'))
  const attestations = m.contract('EAS', easArtifact('EAS'), [schemas])
  m.call(schemas, 'register', [RESIDENT_SCHEMA, zeroAddress, true])
  return { asset, attestations, granted }
}

/** All contracts on a local chain. */
export const localSuiteModule = buildModule('Local', m => {
  const suite = m.useModule(coreCommonsModule)
  const { asset, attestations } = deployLocalServices(m, suite)
  return { ...suite, asset, attestations, ...deployExtensions(m, { ...suite, asset }) }
})

/** For `npx hardhat ignition deploy`. */
export default localSuiteModule
