import { type Address, concat, type Hex, isAddressEqual, keccak256, toHex } from 'viem'
import type { Call } from '../call.ts'

/** OpenZeppelin's GovernorUpgradeable keeps its queue of calls to itself here (ERC-7201): bounds, then entries. */
const QUEUE = 0x7c712897014dbe49c045ef1299aa2d5f9e67e48eea4403efa21f1e0f3ac0cb02n

const word = (value: bigint | number) => toHex(value, { size: 32 })

/** A governor accepts a call to itself only during its own `execute`. These are the slots that `execute` would write. */
export function governorQueue(calls: readonly Call[], governor: Address): { slot: Hex; value: Hex }[] {
  const own = calls.filter(({ to }) => isAddressEqual(to, governor))
  if (own.length === 0) return []
  return [
    { slot: word(QUEUE), value: word(BigInt(own.length) << 128n) }, // from 0 to so many
    ...own.map(({ data }, n) => ({ slot: keccak256(concat([word(n), word(QUEUE + 1n)])), value: keccak256(data) })),
  ]
}
