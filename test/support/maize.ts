/** An independent calculation of what the maize example pays. */
const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)

/** The example's term sheet, in shillings for a sum insured of 10,000. */
export function computePayout(rain: (first: string, last: string) => number[]): number {
  const days = rain('03-15', '04-20').map(mm => (mm < 2.5 ? 'd' : ' '))
  const spell = Math.max(
    ...days
      .join('')
      .split(' ')
      .map(run => run.length),
  )
  const deficit = Math.min(100, Math.max(0, 150 - sum(rain('04-21', '05-31'))))
  const isFlooded = rain('07-01', '07-31').some((_, n, all) => sum(all.slice(n, n + 3)) >= 90)
  return Math.min(
    10_000,
    (spell >= 14 ? 2_000 : 0) + (spell >= 20 ? 2_000 : 0) + 80 * deficit + (isFlooded ? 4_000 : 0),
  )
}
