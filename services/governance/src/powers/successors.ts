/** The roles and classes of a later generation's contracts. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { addressAt, type ContractName, placed } from '@nexus/chain/contracts'
import { generationOf } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { type Address, decodeFunctionData } from 'viem'
import { toFunctionSelector } from 'viem/utils'
import { classTableCalls } from '../class-table.ts'
import { type Role, roleId, roles } from './roles.ts'

/** The contracts that came with a manifest's generation. */
export function listAdded(manifest: Manifest): Map<ContractName, Address> {
  const before = manifest.earlier?.at(-1)
  return new Map(
    placed.flatMap(([name, place]) => {
      const address = place.startsWith('governance.') ? undefined : addressAt(manifest, place)
      return address && address !== (before && addressAt(before, place)) ? [[name, address]] : []
    }),
  )
}

/** INV-UP-1: only a generation's own contracts get a role with it. */
export function listGrants(manifest: Manifest): { role: bigint; holder: Address }[] {
  const added = listAdded(manifest)
  return roles.flatMap(one => {
    const { heldBy, handedTo, alsoHeldBy = [] }: Role = one
    const holders = [...new Set([heldBy, handedTo, ...alsoHeldBy])].flatMap(name => (name && added.get(name)) ?? [])
    return holders.map(holder => ({ role: roleId(one.name, generationOf(manifest)), holder }))
  })
}

/** The calls with which the access manager's admin puts a generation into service. None of them names an earlier contract. */
export function listActivationCalls(manifest: Manifest): PlannedCall[] {
  const { accessManager, governance, disputeBond, operatorBonds } = manifest
  const manager = { address: accessManager, abi: accessManagerAbi }
  const added = listAdded(manifest)
  const assignments = roles.flatMap(one =>
    [...added].flatMap(([name, target]): PlannedCall[] => {
      const { functions }: Role = one
      const selectors = functions[name]?.map(signature => toFunctionSelector(`function ${signature}`))
      if (!selectors) return []
      const args = [target, selectors, roleId(one.name, generationOf(manifest))]
      return [{ ...manager, label: `assign ${name} to ${one.name}`, functionName: 'setTargetFunctionRole', args }]
    }),
  )
  const grants = listGrants(manifest).map(({ role, holder }) => ({
    ...manager,
    label: `grant role ${role}`,
    functionName: 'grantRole',
    args: [role, holder, 0],
  }))
  const classes = (governance ? classTableCalls(governance.actionClasses, Object.fromEntries(added)) : []).map(
    ({ to, data }) => ({
      label: 'set classes',
      address: to,
      abi: actionClassesAbi,
      ...decodeFunctionData({ abi: actionClassesAbi, data }),
    }),
  )
  if (!disputeBond) throw new Error('a later generation has a DisputeBond')
  const introduction = {
    label: 'name the operators’ bonds',
    address: disputeBond,
    abi: disputeBondAbi,
    functionName: 'addOperatorBonds',
    args: [operatorBonds],
  }
  return [...assignments, ...grants, ...classes, introduction]
}
