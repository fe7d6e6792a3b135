const MAX_MONTHS = 18

/** Sums by month in UTC, or by year if they span more than 18 months. A period without payouts between them is 0. */
export function sumByPeriod(payouts: readonly { at: number; assets: bigint }[]) {
  const dated = payouts
    .map(({ at, assets }) => {
      const date = new Date(at * 1000)
      return { month: date.getUTCFullYear() * 12 + date.getUTCMonth(), assets }
    })
    .sort((a, b) => a.month - b.month)
  const [first, last] = [dated[0]?.month ?? 0, dated.at(-1)?.month ?? -1]
  const size = last - first < MAX_MONTHS ? 1 : 12
  const byStart = Map.groupBy(dated, ({ month }) => month - (month % size))
  const periods = []
  for (let month = first - (first % size); month <= last; month += size) {
    const assets = (byStart.get(month) ?? []).reduce((sum, payout) => sum + payout.assets, 0n)
    periods.push({ startsAt: Date.UTC(Math.floor(month / 12), month % 12) / 1000, assets })
  }
  return { unit: size === 1 ? 'month' : 'year', periods } as const
}
