/** How a facility divides what returns, as Facilities.sol does. */
import type { Address } from 'viem'
import type { Layer } from '../pools/deposit.ts'
import { minOf } from '../pools/shares.ts'

/** In the order of their numbers. */
export const layers = ['junior', 'senior'] as const satisfies readonly Layer[]
export const ONE_BPS = 10_000n
export const NOTICE_SECONDS = 14 * 86_400
/** `Order.Standing` of the contract. */
export const STANDING = 1

export const encodeLayerId = (facility: Address, layer: Layer): bigint =>
  (BigInt(facility) << 8n) | BigInt(layers.indexOf(layer))

/** Null if the ID is that of no layer. */
export function decodeLayerId(id: bigint): { facility: Address; layer: Layer } | null {
  const layer = layers[Number(id & 0xffn)]
  return layer && id < 1n << 168n ? { facility: `0x${(id >> 8n).toString(16).padStart(40, '0')}`, layer } : null
}

/** Senior gets its capital and its coupon, rounded down. Junior gets the rest. */
export function divideReturns(returnedAssets: bigint, seniorAssets: bigint, couponBps: number): Record<Layer, bigint> {
  const senior = minOf(returnedAssets, (seniorAssets * (ONE_BPS + BigInt(couponBps))) / ONE_BPS)
  return { junior: returnedAssets - senior, senior }
}
