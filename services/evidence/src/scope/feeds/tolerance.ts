/** A feed's tolerance: how far a signed value may lie from what its API says later, without a dispute. */
import { scaleDecimal } from '@nexus/kit/decimal'
import { z } from 'zod'

const MAX_DECIMALS = 18
/** Without a stated tolerance, it is this part of the size of the operator's own value. */
const DEFAULT_DIVISOR = 1_000n

/** In the feed's own unit. */
export const toleranceSchema = z
  .string()
  .regex(/^\d{1,19}(\.\d{1,18})?$/, 'a number of 0 or more in the feed\'s unit, such as "0.05", and not a percentage')

const abs = (value: bigint): bigint => (value < 0n ? -value : value)

interface Tolerant {
  tolerance?: string | undefined
  decimals: number
}

/** The largest difference from a value that is within the tolerance. Both are scaled by the feed's decimals. */
export const toleranceAt = ({ tolerance, decimals }: Tolerant, own: bigint): bigint =>
  tolerance === undefined
    ? abs(own) / DEFAULT_DIVISOR
    : scaleDecimal(tolerance, MAX_DECIMALS) / 10n ** BigInt(MAX_DECIMALS - decimals)

/** Both values are scaled by the feed's decimals. A difference of exactly the tolerance is within it. */
export const isWithinTolerance = (feed: Tolerant, signed: bigint, own: bigint): boolean =>
  abs(signed - own) <= toleranceAt(feed, own)

export const describeTolerance = (tolerance: string | null | undefined, unit?: string | null): string =>
  tolerance ? `${tolerance} ${unit ?? ''}`.trim() : '0.1 % of the value'

export const TOLERANCE_MEANING = 'It is the most that a quorum can shift a value unseen'
