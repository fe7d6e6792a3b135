/** What the arguments of calls tell. A simulation misses what comes later, such as an award or a scheduled call. */

import type { Address, Hex } from 'viem'
import type { DecodedCall } from '../decode.ts'
import { listPayers, type Transfer } from '../money.ts'
import { powersGiven } from '../powers/given.ts'
import { changesSafeguard } from '../sentences/safeguards.ts'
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
  // Only the contracts of a rail's proposal have a timelock under this name.
  const [sender] = ['RailTimelock', 'Safe'].flatMap(name =>
    [...names.byAddress.values()].filter(one => one.name === name),
  )
  const payers = listPayers(calls, sender?.address)
  const payments = money.map(({ to, assets, token, isAllowance }, n): Change => {
    const payer = payers[n]?.payer
    return {
      kind: isAllowance ? 'promised-allowance' : 'payment',
      account: names.party(to),
      amount: { assets, token },
      ...(payer && { payer: names.party(payer) }),
    }
  })
  return [...powers, ...calls.flatMap(withCarried).flatMap(call => gatesOf(names, call)), ...payments]
}

export const isConsent = (call: DecodedCall): boolean =>
  call.contract === 'RailBook' && call.function === 'consent(address,bytes32,bytes32)'

/** A plain transfer is a payment among the changes. A rail's guards only check, and the description shows what. */
const isExplained = ({ words, data, contract, function: signature }: DecodedCall): boolean =>
  words !== undefined ||
  data === '0x' ||
  (signature !== null && (contract === 'EvidenceGuard' || contract === 'EffectsGuard'))

/** The proposal behind a consent has warnings of its own. */
const withInner = (call: DecodedCall): DecodedCall[] =>
  withCarried(call).flatMap(one => [
    one,
    ...(one.contract === 'RailBook' ? [] : (one.consentsTo ?? []).flatMap(withInner)),
  ])

/** Warns of each call that is, carries or votes on one without a sentence. */
export const unexplainedCalls = ({ party }: Names, calls: readonly DecodedCall[]): Warning[] =>
  calls.flatMap((call, index): Warning[] => {
    const unknown = withInner(call).find(one => !isExplained(one))
    return unknown ? [{ kind: 'unexplained', call: index + 1, contract: party(unknown.to) }] : []
  })

/** Warns of each unexplained call; then of each that changes a safeguard. */
export function callWarnings(names: Names, calls: readonly DecodedCall[]): Warning[] {
  const safeguards = calls.flatMap((call, index) =>
    withInner(call)
      .filter(changesSafeguard)
      .map(({ words = '', sentence }): Warning => ({ kind: 'safeguard', call: index + 1, words, sentence })),
  )
  return [...unexplainedCalls(names, calls), ...safeguards]
}
