/** Which values a repeating feed can carry. On chain, a value is an int64 with the feed's decimals. */

import { max } from '@nexus/kit/bigint'
import { decimalsText, scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, IndexResult } from '@nexus/kit/observation'

export const DEFAULT_DECIMALS = 8
export const MAX_DECIMALS = 9
const MAX_SCALED = 2n ** 63n - 1n
/** Sizes are compared in units of 10^-18, which hold every value that a reader gives. */
export const EXACT_DECIMALS = 18
/** Advice leaves room for values that are so many times larger, and for so many steps below the smallest. */
export const AMPLE_ROOM = 1_000n

/**
 * An entry that states the default decimals accepts their rounding. Its feed says so in its edition, because a request has no field for
 * it that earlier releases would accept.
 */
export const ROUNDED_EDITION = `, rounded to ${DEFAULT_DECIMALS} decimals`

/** Whether the feed's owner has chosen its decimals, and so accepts that a tiny value becomes 0. */
export const roundsToZero = ({ decimals, datasetVersion }: FeedSpec): boolean =>
  decimals !== DEFAULT_DECIMALS || datasetVersion.includes(ROUNDED_EDITION)

export const stepOf = (decimals: number): bigint => 10n ** BigInt(EXACT_DECIMALS - decimals)
export const largestOf = (decimals: number): bigint => MAX_SCALED * stepOf(decimals)
export const sizeText = (size: bigint): string => trimDecimal(unscaleDecimal(size, EXACT_DECIMALS))
export const sizeOf = (value: bigint): bigint => (value < 0n ? -value : value)

/**
 * Names the `decimals`, or the `settings.factor`, that carry sizes from `min` to `max` with ample room. Both are above 0.
 * @param hasFactor whether the sizes were multiplied by a factor already
 */
export function adviseScale(min: bigint, max: bigint, hasFactor = false): string {
  const withFactor = (factor: string) =>
    hasFactor ? `${factor} times its present "settings.factor"` : `"settings": { "factor": "${factor}" }`
  const hasRoom = (size: bigint, decimals: number) => size * AMPLE_ROOM <= largestOf(decimals)
  const isPrecise = (size: bigint, decimals: number) => size >= AMPLE_ROOM * stepOf(decimals)
  const choices = Array.from({ length: MAX_DECIMALS + 1 }, (_, n) => MAX_DECIMALS - n)
  const decimals = choices.find(one => hasRoom(max, one))
  if (decimals === undefined) {
    const power = [3, 6, 9].find(one => hasRoom(max / 10n ** BigInt(one), 0)) ?? 9
    return `"decimals": 0 with ${withFactor(unscaleDecimal(1n, power))}`
  }
  if (!isPrecise(min, decimals) && decimals === MAX_DECIMALS) {
    const factors = [3n, 6n, 9n, 12n].map(power => 10n ** power).filter(one => hasRoom(max * one, DEFAULT_DECIMALS))
    // Three more digits than are needed today let the value fall further.
    const factor =
      factors.find(one => isPrecise((min * one) / 100n, DEFAULT_DECIMALS)) ??
      factors.find(one => isPrecise(min * one, DEFAULT_DECIMALS))
    if (factor) return withFactor(`${factor}`)
  }
  return `"decimals": ${decimals}`
}

type Computed = { dataset: Dataset; result: IndexResult }

/**
 * Says why operators must not sign a period's value: it is too large for the chain, or it would round to 0 although the feed's entry
 * stated no decimals. A true 0 is signed.
 * @param recompute runs another specification on the same inputs
 */
export async function explainOutOfRange(
  feed: FeedSpec,
  computed: Computed,
  recompute: (feed: FeedSpec) => Promise<Computed>,
): Promise<string | undefined> {
  const { scaled } = computed.result.index
  if (scaled === null) return undefined
  const hasFactor = Object.keys(feed.source.options).some(name => name.endsWith('.factor'))
  const has = `the feed's ${decimalsText(feed.decimals)}`
  const explain = (size: bigint, problem: string) =>
    `its value is not signed: ${problem}. Add a feed under another name, with ${adviseScale(size, size, hasFactor)}`
  const size = sizeOf(BigInt(scaled)) * stepOf(feed.decimals)
  if (size > largestOf(feed.decimals))
    return explain(size, `${trimDecimal(unscaleDecimal(BigInt(scaled), feed.decimals))} is too large for ${has}`)
  if (size > 0n || roundsToZero(feed)) return undefined
  const exact = await measureSmall(feed, computed, recompute)
  return exact === 0n ? undefined : explain(exact, `a size of ${sizeText(exact)} would round to 0 with ${has}`)
}

/** The size of a value that rounds to 0. The model prints nine decimals at most, so it measures a billion times the value. */
async function measureSmall(
  feed: FeedSpec,
  { dataset, result }: Computed,
  recompute: (feed: FeedSpec) => Promise<Computed>,
): Promise<bigint> {
  const used = new Set(result.used)
  const sizes = dataset.observations.flatMap(({ id, value }) =>
    used.has(id) && value !== null ? sizeOf(scaleDecimal(value, EXACT_DECIMALS)) : [],
  )
  const largest = sizes.reduce(max, 0n)
  if (largest === 0n || sizes.length === 1) return largest
  const params = {
    ...feed.params,
    expression: `(${feed.params['expression']}) * 1000000000`,
    decimals: MAX_DECIMALS,
    // The APIs of a median have agreed already.
    ...('spread' in feed.params && { spread: '9'.repeat(15) }),
  }
  try {
    const { scaled } = (await recompute({ ...feed, params, decimals: MAX_DECIMALS })).result.index
    return sizeOf(BigInt(scaled ?? 0))
  } catch (error) {
    // Some feeds cannot be multiplied, such as those of another model. Rows of an ordinary size then cancel each other out.
    if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
    return largest < stepOf(feed.decimals) ? largest : 0n
  }
}
