/** The windows of a product and the payout of a basket, as standards/covers.md defines them. It needs no chain. */
import { maxOf, minOf, WAD } from './shares.ts'

/** In the order of the contract's `Combine`. */
export const combineModes = ['sum', 'largest', 'smallest'] as const
export type Combine = (typeof combineModes)[number]

/** The windows that count for an any-reading product. The first begins with the period, and none ends after it. */
export interface Windows {
  lengthSeconds: number
  /** From the start of one window to the start of the next. */
  stepSeconds: number
}

/** Unix seconds, half-open. */
export interface Period {
  from: number
  to: number
}

/** A period and its windows. Without `windows`, the period is its only window. */
export type WindowedPeriod = Period & { windows: Windows | null }

export function countWindows({ from, to, windows }: WindowedPeriod): number {
  if (!windows) return from < to ? 1 : 0
  return Math.max(0, Math.floor((to - from - windows.lengthSeconds) / windows.stepSeconds) + 1)
}

/** The windows whose evidence counts, from the earliest. */
export function listWindows(period: WindowedPeriod): Period[] {
  const { from, to, windows } = period
  const { lengthSeconds = to - from, stepSeconds = 0 } = windows ?? {}
  return Array.from({ length: countWindows(period) }, (_, index) => {
    const start = from + index * stepSeconds
    return { from: start, to: start + lengthSeconds }
  })
}

/** The limits share one unit, which can be any. */
export interface BasketLimits {
  combine: Combine
  /** Stands for the sum insured. */
  limit: bigint
  parts: readonly { limit: bigint }[]
}

/**
 * The arithmetic of `contracts/cover/BasketMath.sol`.
 * @param payoutWads what each part pays of its own limit; null for a part without a reading
 * @returns the part of the sum insured that is paid, and the part of the premium that goes back if the cover closes like this
 */
export function combineBasket(
  { combine, limit, parts }: BasketLimits,
  payoutWads: readonly (bigint | null)[],
): { payoutWad: bigint; refundWad: bigint } {
  if (payoutWads.length !== parts.length)
    throw new RangeError(`the basket has ${parts.length} parts, but ${payoutWads.length} payouts were given`)
  const paid = parts.map((part, index) => part.limit * (payoutWads[index] ?? 0n)).reduce(combiners[combine])
  const limits = parts.reduce((sum, part) => sum + part.limit, 0n)
  const missing = parts.reduce((sum, part, index) => (payoutWads[index] === null ? sum + part.limit : sum), 0n)
  return {
    payoutWad: minOf(WAD, (paid + limit - 1n) / limit),
    refundWad: combine === 'smallest' && missing > 0n ? WAD : (missing * WAD) / limits,
  }
}

const combiners: Record<Combine, (a: bigint, b: bigint) => bigint> = {
  sum: (a, b) => a + b,
  largest: maxOf,
  smallest: minOf,
}
