import { type Role, roles } from '@nexus/governance/powers/roles'
import {
  buildModule,
  type IgnitionModuleBuilder,
  type NamedArtifactContractAtFuture,
  type NamedArtifactContractDeploymentFuture,
} from '@nomicfoundation/ignition-core'
import { toFunctionSelector } from 'viem/utils'

type Contract = NamedArtifactContractDeploymentFuture<string> | NamedArtifactContractAtFuture<string>

/** Gives the functions of one contract to the roles that have them. */
export function assignFunctions(
  m: IgnitionModuleBuilder,
  access: Contract,
  contract: Contract,
  contractName: keyof Role['functions'],
  /** Of the calls in the module, for a second contract of the same kind. */
  callName: string = contractName,
) {
  return (roles as readonly Role[]).flatMap(({ id, name, functions }) => {
    const selectors = (functions[contractName] ?? []).map(signature => toFunctionSelector(`function ${signature}`))
    if (selectors.length === 0) return []
    return m.call(access, 'setTargetFunctionRole', [contract, selectors, id], { id: `${callName}_${name}` })
  })
}

/** Evidence, terms and components: the part of the suite that all others build on. The deployer is its first admin. */
export function deployCore(m: IgnitionModuleBuilder) {
  const access = m.contract('AccessManager', [m.getParameter('admin')])
  // with the history of each window, from which covers are paid
  const registry = m.contract('WindowRegistry', [access, m.getParameter('challengeSeconds')], {
    id: 'EvidenceRegistry',
  })
  const termsStore = m.contract('TermsStore', [access])
  const componentRegistry = m.contract('ComponentRegistry', [access, registry, termsStore])
  for (const { id, name } of roles) m.call(access, 'labelRole', [id, name], { id: `label_${name}` })
  assignFunctions(m, access, registry, 'EvidenceRegistry')
  assignFunctions(m, access, termsStore, 'TermsStore')
  assignFunctions(m, access, componentRegistry, 'ComponentRegistry')
  for (const { id, name, heldBy } of roles as readonly Role[])
    if (heldBy === 'ComponentRegistry') m.call(access, 'grantRole', [id, componentRegistry, 0], { id: `grant_${name}` })
  return { access, registry, termsStore, componentRegistry }
}

export type Core = ReturnType<typeof deployCore>

export const coreModule = buildModule('Nexus', deployCore)
