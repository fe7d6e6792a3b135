/** The rules of the commons, which tests compare with its contracts. */

import { type Address, encodeAbiParameters, type Hex, keccak256 } from 'viem'

/** By whom, on what decision, and what part of it: one part of a decision awards once. */
export const awardIdOf = (awarder: Address, decision: Hex, part: number): Hex =>
  keccak256(
    encodeAbiParameters([{ type: 'address' }, { type: 'bytes32' }, { type: 'uint32' }], [awarder, decision, part]),
  )

/** The data that a recipient signs to have an award paid elsewhere (EIP-712), with the fund as verifying contract. */
export const redirectTypedData = (chainId: number, fund: Address) =>
  ({
    domain: { name: 'Nexus Commons', version: '1', chainId, verifyingContract: fund },
    types: {
      Redirect: [
        { name: 'awardId', type: 'bytes32' },
        { name: 'to', type: 'address' },
        { name: 'nonce', type: 'uint256' },
        { name: 'deadline', type: 'uint256' },
      ],
    },
    primaryType: 'Redirect',
  }) as const

/** Unix seconds; `startAt ≤ cliffAt ≤ endAt`. */
export interface Schedule {
  startAt: number
  cliffAt: number
  endAt: number
}

/** The part of a stream that has vested: nothing before its cliff, all from its end on, between them its share of the time, rounded down. */
export function vestedAssets(assets: bigint, { startAt, cliffAt, endAt }: Schedule, timeSeconds: number): bigint {
  if (timeSeconds >= endAt) return assets
  if (timeSeconds < cliffAt || timeSeconds < startAt) return 0n
  return (assets * BigInt(timeSeconds - startAt)) / BigInt(endAt - startAt)
}
