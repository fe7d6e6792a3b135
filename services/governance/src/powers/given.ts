import type { Address } from 'viem'
import type { DecodedCall } from '../decode.ts'

/** The role of the AccessManager that gives and takes all others. */
const ADMIN = 0n

/** A power that a call gives to an account. */
export type Given = { to: Address } & (
  | { kind: 'everything' }
  /** One vote of the institutions. */
  | { kind: 'seat' }
  | { kind: 'role'; roleId: bigint }
)

/** By the name of the function: who gets the power, and which. The names are those of the contracts' arguments. */
const givers: Readonly<Record<string, readonly [to: string, kind: Given['kind']]>> = {
  grantRole: ['account', 'role'],
  updateAuthority: ['newAuthority', 'everything'],
  setAuthority: ['newAuthority', 'everything'],
  enableModule: ['module', 'everything'],
  addOwnerWithThreshold: ['owner', 'seat'],
  swapOwner: ['newOwner', 'seat'],
  grantSeat: ['owner', 'seat'],
  replaceSeat: ['owner', 'seat'],
}

/** The powers that calls give, with those inside batches. */
export function powersGiven(calls: readonly DecodedCall[]): Given[] {
  return calls.flatMap(({ function: signature, args, carries = [] }) => {
    const fields = Object.fromEntries(args.map(({ name, value }) => [name, value]))
    const [name = '', kind] = givers[signature?.split('(')[0] ?? ''] ?? []
    const to = fields[name] as Address | undefined
    const inside = powersGiven(carries)
    if (!to || !kind) return inside
    if (kind !== 'role') return [{ to, kind }, ...inside]
    const roleId = fields['roleId'] as bigint
    return [roleId === ADMIN ? { to, kind: 'everything' } : { to, kind, roleId }, ...inside]
  })
}
