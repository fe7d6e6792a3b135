/** What the arguments of calls tell. A simulation misses what comes later, such as an award or a scheduled call. */
import type { Address, Hex } from 'viem'
import type { DecodedCall } from '../decode.ts'
import type { Transfer } from '../money.ts'
import { powersGiven } from '../powers/given.ts'
import type { Change, Warning } from './effect.ts'
import { type Names, roleText } from './names.ts'

export const withCarried = (call: DecodedCall): DecodedCall[] => [call, ...(call.carries ?? []).flatMap(withCarried)]

function gatesOf({ gate }: Names, { function: signature, args }: DecodedCall): Change[] {
  if (signature !== 'setTargetFunctionRole(address,bytes4[],uint64)') return []
  const [target, selectors, roleId] = args.map(({ value }) => value) as [Address, Hex[], bigint] // as in the signature
  return selectors.map(selector => gate(target, selector, roleId))
}

export function changesInArguments(names: Names, calls: readonly DecodedCall[], money: readonly Transfer[]): Change[] {
  const powers = powersGiven(calls).map((power): Change => {
    const account = names.party(power.to)
    if (power.kind !== 'role') return { kind: power.kind === 'seat' ? 'seat' : 'control', account }
    // The roles of a timelock are hashes, and have no `roleId`.
    return { kind: 'role', account, role: power.roleId === undefined ? '?' : roleText(power.roleId) }
  })
  const payments = money.map(
    ({ to, assets, token, isAllowance }): Change => ({
      kind: isAllowance ? 'promised-allowance' : 'payment',
      account: names.party(to),
      amount: { assets, token },
    }),
  )
  return [...powers, ...calls.flatMap(withCarried).flatMap(call => gatesOf(names, call)), ...payments]
}

export const isConsent = (call: DecodedCall): boolean =>
  call.contract === 'RailBook' && call.function === 'consent(address,bytes32,bytes32)'

const isExplained = (call: DecodedCall): boolean =>
  isConsent(call) ? call.consentsTo !== undefined : call.function !== null || call.data === '0x'

/** One warning for each call that is, or carries, a call of an unknown function, or a consent to an unknown proposal. */
export const unexplainedCalls = ({ party }: Names, calls: readonly DecodedCall[]): Warning[] =>
  calls.flatMap((call, index): Warning[] => {
    const unknown = withCarried(call).find(one => !isExplained(one))
    return unknown ? [{ kind: 'unexplained', call: index + 1, contract: party(unknown.to) }] : []
  })
