/** What the three small rails of examples/ owe, by plain arithmetic on their tables. It imports nothing of the product. */
import { readFileSync } from 'node:fs'

/** In cents, by the name of the payee's wallet. */
export type Amounts = Record<string, number>

export const RAILS = ['energy', 'food', 'health'] as const
export type Rail = (typeof RAILS)[number]

const sum = (values: number[]) => values.reduce((total, value) => total + value, 0)

/** The part of an amount that a straight line pays between two values, rounded down. */
const payBetween = (cents: number, value: number, from: number, to: number) =>
  Math.floor((cents * (Math.min(to, Math.max(from, value)) - from)) / (to - from))

/** The values that a table has for March 2027. */
export const readMarch = (table: string): number[] =>
  readFileSync(`examples/${table}`, 'utf8')
    .split('\n')
    .filter(line => line.startsWith('2027-03'))
    .map(line => Number(line.split(',')[1]))

/** Each kW yields 3 kWh on a Friday, and a quarter more on each day until Thursday. */
export function yieldInMarch(ratedKw: number): number {
  const daysSinceFriday = Array.from({ length: 31 }, (_, n) => (new Date(Date.UTC(2027, 2, n + 1)).getUTCDay() + 2) % 7)
  return ratedKw * sum(daysSinceFriday.map(days => 3 + days / 4))
}

/** The ministry's table lacks the report of 15 to 21 March. It counts as the mean of those days' past reports, to a tenth. */
function fillThirdWeek(): number {
  const past = readFileSync('examples/health/cases.csv', 'utf8').matchAll(/^\d{4}-03-(?:1[5-9]|2[01]),(\d+)/gm)
  const reports = [...past].map(([, cases]) => Number(cases))
  return Math.round((10 * sum(reports)) / reports.length) / 10
}

function oweForHealth(table: string): Amounts {
  const cases = readMarch(table)
  const peak = Math.max(...cases)
  const budget = (peak >= 800 ? 900_00 : 0) + (peak >= 1_100 ? 1_500_00 : 0)
  const tenths = Math.round(10 * (sum(cases) + (cases.length < 4 ? fillThirdWeek() : 0)))
  return { ANA: payBetween(2_000_00, tenths, 10_000, 30_000), BEN: (budget * 2) / 3, CEM: budget / 3 }
}

function oweForFood(trigger: number): Amounts {
  const isDry = sum(readMarch('food/rain-2027.csv')) < 60
  const price = Math.max(...readMarch('food/maize-2027.csv'))
  const pay = (cents: number) => (isDry ? payBetween(cents, price, trigger, trigger + 20) : 0)
  return { ANA: pay(400_00), CEM: pay(250_00) }
}

function oweForEnergy(centsPerKwh: number): Amounts {
  const pay = (ratedKw: number) => centsPerKwh * Math.min(1_000, yieldInMarch(ratedKw))
  return { ANA: pay(10), BEN: pay(6) }
}

export const owedAsSold: Record<Rail, Amounts> = {
  energy: oweForEnergy(12),
  food: oweForFood(60),
  health: oweForHealth('health/cases-2027.csv'),
}

/** What would be paid if the edit in mid-season reached the sold covers. */
export const owedAsEdited: Record<Rail, Amounts> = {
  energy: oweForEnergy(5),
  food: oweForFood(50),
  health: oweForHealth('health/recount.csv'),
}
