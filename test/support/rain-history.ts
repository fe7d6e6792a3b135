/** Synthetic daily rain of whole years, in whole mm. Some years are much drier than others. */
export function rainHistory(firstYear: number, lastYear: number, seed = 7) {
  let state = seed
  const random = () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
  const days: { date: string; mm: number }[] = []
  for (let year = firstYear; year <= lastYear; year++) {
    const wetness = 8 + 20 * random()
    for (let at = Date.UTC(year, 0); at < Date.UTC(year + 1, 0); at += 86_400_000)
      days.push({
        date: new Date(at).toISOString().slice(0, 10),
        mm: random() < 0.45 ? Math.ceil(wetness * random()) : 0,
      })
  }
  return {
    csv: `date,rain (mm)\n${days.map(({ date, mm }) => `${date},${mm}.0\n`).join('')}`,
    /** Both days are included. */
    total: (from: string, to: string) =>
      days.reduce((sum, { date, mm }) => (date >= from && date <= to ? sum + mm : sum), 0),
  }
}
