import { RESIDENT_SCHEMA } from '@nexus/funding/chain/eas'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { buildModule, type IgnitionModuleBuilder } from '@nomicfoundation/ignition-core'
import { zeroAddress } from 'viem'
import { easArtifact } from '../eas.ts'
import { commonsModule } from './commons.ts'
import { deployRest } from './legacy/rest.ts'

export { localSeasons } from './legacy/seasons.ts'

/** The whole suite on a local chain: a stablecoin of no value, and every role with one account. */
export function deployLocalSuite(m: IgnitionModuleBuilder) {
  const suite = m.useModule(commonsModule)
  const asset = m.contract('TestStablecoin', ['Nexus Test Dollar', 'nxUSD', 6])
  const granted = (roles as readonly Role[])
    .filter(({ heldBy }) => !heldBy)
    .map(({ id, name }) =>
      m.call(suite.access, 'grantRole', [id, m.getParameter<string>('governor'), 0], { id: `grant_${name}` }),
    )
  const schemas = m.contract('SchemaRegistry', easArtifact('SchemaRegistry'))
  const attestations = m.contract('EAS', easArtifact('EAS'), [schemas])
  m.call(schemas, 'register', [RESIDENT_SCHEMA, zeroAddress, true])
  return { ...suite, asset, attestations, ...deployRest(m, { ...suite, asset }), granted }
}

export const localModule = buildModule('Local', m => {
  const { granted: _, ...contracts } = deployLocalSuite(m)
  return contracts
})
