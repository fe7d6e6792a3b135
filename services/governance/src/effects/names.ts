import { type Address, getAddress, type Hex, maxUint64, toFunctionSelector } from 'viem'
import type { Named } from '../contracts.ts'
import { roleName } from '../powers/roles.ts'
import type { Change, Party } from './effect.ts'

export type Names = ReturnType<typeof namesOf>

export function namesOf(contracts: readonly Named[]) {
  const byAddress = new Map(contracts.map(named => [named.address, named]))
  const party = (account: Address): Party => {
    const address = getAddress(account)
    return { address, name: byAddress.get(address)?.name ?? null }
  }
  /** The AccessManager lets a role call a function. Everyone has the highest role. */
  function gate(target: Address, selector: Hex, roleId: bigint): Change {
    const functions = byAddress.get(getAddress(target))?.abi.filter(item => item.type === 'function')
    const name = functions?.find(item => toFunctionSelector(item) === selector)?.name ?? selector
    return roleId === PUBLIC_ROLE
      ? { kind: 'open-function', contract: party(target), function: name }
      : { kind: 'function-role', contract: party(target), function: name, role: roleText(roleId) }
  }
  return { byAddress, party, gate }
}

export const PUBLIC_ROLE = maxUint64

/** The name of a role of the AccessManager, or its number. */
export const roleText = (roleId: bigint): string =>
  roleId === PUBLIC_ROLE ? 'PUBLIC' : roleName(roleId).replace(/^role /, '')
