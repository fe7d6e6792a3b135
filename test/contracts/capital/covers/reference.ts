export interface Limits {
  combination: number
  occurrenceAssets: bigint
  annualAssets: bigint
  limitAssets: bigint
  reinstatementBps: number
}

const smallerOf = (a: bigint, b: bigint) => (a < b ? a : b)
const sumOf = (amounts: readonly bigint[]) => amounts.reduce((sum, amount) => sum + amount, 0n)

function groupBy(payouts: readonly bigint[], keyOf: (i: number) => number): bigint[][] {
  const groups = new Map<number, bigint[]>()
  for (const [i, payout] of payouts.entries()) groups.set(keyOf(i), [...(groups.get(keyOf(i)) ?? []), payout])
  return [...groups.values()]
}

/** The payout of parts together, as an actuary would write it: events, then years, then the whole. */
export function togetherOf(limits: Limits, starts: readonly number[], payouts: readonly bigint[]): bigint {
  const sorted = payouts.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0))
  const [smallest = 0n, largest = 0n] = [sorted[0], sorted.at(-1)]
  const summed = limits.combination === 0
  const amounts = summed ? payouts : [limits.combination === 1 ? largest : smallest]
  const times = summed ? starts : starts.slice(0, 1)
  const events = groupBy(amounts, i => times[i] ?? 0).map(event => smallerOf(sumOf(event), limits.occurrenceAssets))
  const eventTimes = [...new Set(times)]
  const yearOf = (time: number) => Math.floor((time - (times[0] ?? 0)) / (365 * 24 * 3600))
  const years = groupBy(events, i => yearOf(eventTimes[i] ?? 0)).map(year => {
    const gross = smallerOf(sumOf(year), limits.annualAssets)
    const restored = smallerOf(gross, limits.annualAssets - limits.occurrenceAssets)
    const charge = restored * BigInt(limits.reinstatementBps)
    return gross - (charge / 10_000n + (charge % 10_000n === 0n ? 0n : 1n))
  })
  return smallerOf(sumOf(years), limits.limitAssets)
}
