import { max, min, sum } from '@nexus/kit/bigint'

export const combinations = ['sum', 'largest', 'smallest'] as const
/** An amount of this is no limit: what the chain keeps in 96 bits is never more. */
export const NO_LIMIT = 2n ** 96n - 1n

const ONE_BPS = 10_000n
const YEAR_SECONDS = 365 * 86_400

/** The limits of all parts of a cover together. Amounts are base units. */
export interface CoverLimits {
  combination: (typeof combinations)[number]
  /** At most this for parts whose windows start together. */
  occurrenceAssets: bigint
  /** At most this for occurrences of one year, counted from the first. Not below `occurrenceAssets`. */
  annualAssets: bigint
  /** At most this over all. */
  limitAssets: bigint
  /** Kept back of what restores the occurrence limit, up to the annual one. */
  reinstatementBps: number
}

/** The payout of one part by itself. */
export interface PartPayout {
  /** Start of its window, unix seconds. */
  from: number
  assets: bigint
}

/** Amounts under the same key, added up. */
function sumsBy(payouts: readonly PartPayout[], keyOf: (from: number) => number): PartPayout[] {
  const groups = Map.groupBy(payouts, ({ from }) => keyOf(from))
  return [...groups].map(([from, group]) => ({ from, assets: sum(group.map(({ assets }) => assets)) }))
}

/** The payout of all parts of a cover together. @param parts at least one, in the order of their windows' starts */
export function combinedAssets(limits: CoverLimits, parts: readonly PartPayout[]): bigint {
  const { combination, occurrenceAssets, limitAssets } = limits
  const start = parts[0]?.from ?? 0
  const occurrences = combination === 'sum' ? sumsBy(parts, from => from) : [{ from: start, assets: picked() }]
  const limited = occurrences.map(({ from, assets }) => ({ from, assets: min(assets, occurrenceAssets) }))
  const years = sumsBy(limited, from => Math.floor((from - start) / YEAR_SECONDS))
  return min(sum(years.map(({ assets }) => ofYear(limits, assets))), limitAssets)

  function picked(): bigint {
    return parts.map(({ assets }) => assets).reduce(combination === 'largest' ? max : min)
  }
}

/** The charge for restoring the limit, rounded up. */
function ofYear({ occurrenceAssets, annualAssets, reinstatementBps }: CoverLimits, year: bigint): bigint {
  const paid = min(year, annualAssets)
  const restored = min(paid, annualAssets - occurrenceAssets)
  return paid - (restored * BigInt(reinstatementBps) + ONE_BPS - 1n) / ONE_BPS
}
