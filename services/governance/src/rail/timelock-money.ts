/** A rail's calls are made by its timelock, but its money is in the treasury. These warnings say where a proposal confuses the two. */
import { isAddressEqual } from 'viem'
import type { GovernedNetwork, RailAddresses } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import type { CallEffects, Warning } from '../effects/effect.ts'
import { listPayers } from '../money.ts'

const fundsTimelock = ({ treasury, timelock }: RailAddresses, { to, function: signature, args }: DecodedCall) =>
  isAddressEqual(to, treasury) &&
  /^(spend|pay)\(/.test(signature ?? '') &&
  args.some(({ name, value }) => name === 'to' && value === timelock)

/** An allowance is in order once an earlier call has brought the money. So is money that goes back to the treasury. */
const warnOfPayments = (rail: RailAddresses, calls: readonly DecodedCall[]): Warning[] =>
  calls.flatMap((call, index): Warning[] => {
    const isFunded = calls.slice(0, index).some(one => fundsTimelock(rail, one))
    const pays = listPayers([call], rail.timelock).some(
      ({ moved, payer }) =>
        payer === rail.timelock && !isAddressEqual(moved.to, rail.treasury) && !(moved.isAllowance && isFunded),
    )
    return pays ? [{ kind: 'timelock-pays', call: index + 1 }] : []
  })

function parksMoney(
  { manifest }: GovernedNetwork,
  rail: RailAddresses,
  calls: readonly DecodedCall[],
  effects: CallEffects,
) {
  const last = calls.findLastIndex(call => fundsTimelock(rail, call))
  const canPassOn = ({ to, contract, sentence }: DecodedCall) =>
    !isAddressEqual(to, rail.treasury) && contract !== 'EffectsGuard' && sentence?.key !== 'approve'
  if (last >= 0 && !calls.slice(last).some(canPassOn)) return true
  // What an outside contract gives in return, such as a vault's shares, is meant to stay.
  return effects.changes.some(
    change =>
      change.kind === 'gain' &&
      isAddressEqual(change.account.address, rail.timelock) &&
      Object.hasOwn(manifest.assets, change.amount.token.symbol),
  )
}

/** The warnings come first, because they explain a failure in the simulation. */
export function warnOfTimelockMoney(
  network: GovernedNetwork,
  rail: RailAddresses,
  calls: readonly DecodedCall[],
  effects: CallEffects,
): CallEffects {
  const parks: Warning[] = parksMoney(network, rail, calls, effects) ? [{ kind: 'parks' }] : []
  return { ...effects, warnings: [...warnOfPayments(rail, calls), ...parks, ...effects.warnings] }
}
