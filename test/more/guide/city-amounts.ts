/** The delta city's money in dollars, from its two tables and the rules in the manual. It uses no code of Nexus. */
import { readFileSync } from 'node:fs'

const readRows = (name: string) =>
  readFileSync(`examples/delta/${name}`, 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map(line => line.split(','))
export const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)

export const SHILLINGS = 129
export const SUBSIDY = 0.4
export const MATCH = 20_000
const FEE = 0.05
const OPERATORS = 0.02
const CAPITAL_AND_GAS = 0.021
const CAPITAL = 250_000
const RETENTION = 112_500
/** The level that the flood of 4.8 m keeps for an hour, at the middle gauge. */
const PEAK = 4.75
const CREDIT = 25

const band = (from: number, to: number) => (metres: number) => Math.min(1, Math.max(0, (metres - from) / (to - from)))
const [cover, moved, layer] = [band(4, 5), band(4.4, 5.4), band(4.5, 5)]

export function calculate() {
  const years = Map.groupBy(readRows('river.csv'), ([day]) => day?.slice(0, 4))
  const peaks = [...years.values()].map(days => Math.max(...days.map(([, level]) => Number(level))))
  /** Each loading on 1,000 dollars is rounded up to a cent. */
  function price(pays: typeof cover, fee: number): number {
    const cents = Math.round(100_000 * (sum(peaks.map(pays)) / peaks.length + CAPITAL_AND_GAS))
    const loadings = [OPERATORS, fee].map(share => Math.ceil((share * cents) / (1 - OPERATORS - fee)))
    return (cents + sum(loadings)) / 100_000
  }
  const households = readRows('households.csv').map(([, , phone = '', shillings, area]) => {
    const insured = Number(shillings) / SHILLINGS
    return {
      phone,
      insured,
      payout: insured * cover(PEAK),
      first: insured * price(cover, FEE),
      second: insured * price(area === 'Old Town' ? moved : cover, FEE),
    }
  })
  const total = (field: 'insured' | 'payout' | 'first' | 'second') => sum(households.map(one => one[field]))
  const [first, second, gross] = [total('first'), total('second'), total('payout')]
  const cededPremium = (total('insured') - RETENTION) * price(layer, 0)
  const ceded = (total('insured') - RETENTION) * layer(PEAK)
  const dividend = (first - second) * (SUBSIDY - FEE)

  const ballots = [4, 1].map(credits => Array<number>(3).fill(credits * CREDIT))
  const weight = (gifts: number[]) => sum(gifts.map(Math.sqrt)) ** 2 - sum(gifts)
  // Only the dyke's second milestone is released.
  const projects = ballots.map(
    (gifts, n) => sum(gifts) + ((n === 0 ? 1 : 0.6) * MATCH * weight(gifts)) / sum(ballots.map(weight)),
  )

  const firstYear = first * (1 - OPERATORS - SUBSIDY) - gross + ceded - cededPremium - MATCH - sum(ballots.flat())
  // After the second sale, the pool keeps only the capital that backs its covers.
  const setAside = total('insured') + SUBSIDY * second + MATCH + dividend + households.length * 5 * CREDIT
  const accounts = {
    treasury: 600_000 + firstYear - setAside,
    rounds: 2 * MATCH + dividend,
    capital: 2 * CAPITAL,
    subsidy: SUBSIDY * (first + second),
    fees: FEE * first,
    gross,
    'ceded premium': cededPremium,
    ceded,
    net: gross - ceded,
    dividend,
  }
  return { households, projects, accounts }
}
