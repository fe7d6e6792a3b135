/** How a facility divides what returns, as Facilities.sol does. */

import { min } from '@nexus/kit/bigint'
import type { Address } from 'viem'
import type { Layer } from '../pools/deposit.ts'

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

/**
 * Senior gets its capital and its coupon, rounded down. Junior gets the rest.
 * @param earnedCouponAssets as `earnedCoupon` gives it. Null for contracts of earlier releases, which pay the whole coupon in any case
 */
export function divideReturns(
  returnedAssets: bigint,
  seniorAssets: bigint,
  couponBps: number,
  earnedCouponAssets: bigint | null = null,
): Record<Layer, bigint> {
  const coupon = earnedCouponAssets ?? (seniorAssets * BigInt(couponBps)) / ONE_BPS
  const senior = min(returnedAssets, seniorAssets + coupon)
  return { junior: returnedAssets - senior, senior }
}

/** Each pool pays its weight of the coupon, but at most the premium that the facility has earned in it. Rounded down. */
export function earnedCoupon(
  seniorAssets: bigint,
  couponBps: number,
  pools: readonly { weightBps: number; premiumAssets: bigint }[],
): bigint {
  const scale = ONE_BPS * ONE_BPS
  const parts = pools.map(({ weightBps, premiumAssets }) =>
    min(seniorAssets * BigInt(couponBps) * BigInt(weightBps), premiumAssets * scale),
  )
  return parts.reduce((sum, part) => sum + part, 0n) / scale
}

/**
 * Whether a standing order can still roll. Until it cannot, only its owner can collect.
 * @param opensAt now, or when the brake that is on ends; infinite if it never does
 * @param rollsUntil when the next facility closes; null if none is named
 */
export const canRoll = (opensAt: number, rollsUntil: number | null, hasCurator: boolean): boolean =>
  rollsUntil === null ? hasCurator && Number.isFinite(opensAt) : opensAt < rollsUntil
