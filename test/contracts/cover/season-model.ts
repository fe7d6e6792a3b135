/**
 * What the true weather owes each party of a cover, from `contracts/cover/README.md`. It knows no pack, deadline or bond: honest operators
 * keep to the times that the README promises them, so every value that they sign must count.
 */

export interface TrueWindow {
  /** Thousandths of the limit, once honest operators have signed them. */
  signed?: bigint | undefined
}

export interface TruePart {
  limit: bigint
  /** The windows of its product, and then those of each fallback. */
  sources: TrueWindow[][]
}

export interface TrueCover {
  combine: 'sum' | 'largest' | 'smallest'
  limit: bigint
  parts: TruePart[]
  sold: bigint
  /** The premium that the holders paid, and that the sponsor paid. */
  holdersPremium: bigint
  sponsorPremium: bigint
}

const ascending = (values: bigint[]) => values.toSorted((a, b) => Number(a - b))
const largest = (values: bigint[]) => ascending(values).at(-1) ?? 0n
const smallest = (values: bigint[]) => ascending(values)[0] ?? 0n
export const sum = (values: bigint[]) => values.reduce((a, b) => a + b, 0n)

function readingOf({ sources }: TruePart): bigint | undefined {
  const signed = sources.map(windows => windows.flatMap(window => window.signed ?? []))
  const first = signed.find(values => values.length > 0)
  return first && largest(first)
}

/** Thousandths of a part's windows that have no reading, unless it pays its limit. */
function unmeasured(part: TruePart): bigint {
  const windows = part.sources.find(source => source.some(window => window.signed !== undefined))
  if (!windows) return 1_000n
  const missing = readingOf(part) === 1_000n ? [] : windows.filter(window => window.signed === undefined)
  return BigInt((1_000 * missing.length) / windows.length)
}

/** Base units that each party is owed when the cover closes, rounded down. `depositors` is their gain, or their loss. */
export function owedBy(cover: TrueCover, shareBps: bigint) {
  const amounts = cover.parts.map(part => part.limit * (readingOf(part) ?? 0n))
  const combined = { sum, largest, smallest }[cover.combine](amounts)
  const payout = smallest([cover.sold, (cover.sold * combined) / (1_000n * cover.limit)])

  const limits = sum(cover.parts.map(part => part.limit))
  const missing =
    cover.combine === 'smallest'
      ? limits * largest(cover.parts.map(unmeasured))
      : sum(cover.parts.map(part => part.limit * unmeasured(part)))
  const returned = payout === cover.sold ? 0n : missing
  const refund = (cover.holdersPremium * returned) / (1_000n * limits)
  const sponsor = (cover.sponsorPremium * returned) / (1_000n * limits)
  const earned = cover.holdersPremium + cover.sponsorPremium - refund - sponsor
  const shares = (earned * shareBps) / 10_000n
  return { holders: payout + refund, sponsor, shares, depositors: earned - shares - payout }
}
