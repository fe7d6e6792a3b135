/** Lays one variable's history beside its source. */
import type { Dataset } from '@nexus/kit/observation'
import { decimalsOf } from '../../../../oracles/shared/decimal.ts'
import { convert, unitNamed } from '../../../../oracles/shared/guards/units.ts'

type Observations = Dataset['observations']

export interface Pair {
  time: string
  live: string
  priced: string
  agrees: boolean
}

/** Values of the same time. Where a time has several, as for several places, both sides need as many, and they are paired by size. */
export function pairUp(priced: Observations, live: Observations): Pair[] {
  const isSameStep = haveSameStep(priced, live)
  const byTime = (observations: Observations) =>
    Map.groupBy(
      (isSameStep ? withPlainDays(observations) : observations).toSorted((a, b) => Number(a.value) - Number(b.value)),
      ({ time }) => time,
    )
  const ofHistory = byTime(priced)
  return [...byTime(live)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([time, values]) => {
      const others = ofHistory.get(time)
      if (others?.length !== values.length) return []
      return values.map((one, n) => {
        const other = others[n] ?? one
        return { time, live: amountText(one), priced: amountText(other), agrees: agree(one, other) }
      })
    })
}

const amountText = ({ value, unit }: Observations[number]): string => `${value} ${unit}`.trim()

/** One may be the other, rounded to fewer decimals. */
function agree(live: Observations[number], priced: Observations[number]): boolean {
  const [from, to] = [unitNamed(live.unit), unitNamed(priced.unit)]
  const a = from && to && from.dimension === to.dimension ? convert(`${live.value}`, from, to) : `${live.value}`
  const b = `${priced.value}`
  // Nobody rounds to whole inches or feet: 1 stands for 1.00.
  const minDecimals = to?.name === 'in' ? 2 : to?.name === 'ft' ? 1 : 0
  const halfDigit = 0.5 * 10 ** -Math.max(minDecimals, Math.min(decimalsOf(a), decimalsOf(b)))
  return a === b || Math.abs(Number(a) - Number(b)) <= halfDigit * (1 + 1e-6)
}

const MIDNIGHT = 'T00:00:00.000Z'

/** Some publishers date a day by its midnight. */
function withPlainDays(observations: Observations): Observations {
  const isDaily = observations.length > 1 && observations.every(({ time }) => time.endsWith(MIDNIGHT))
  return isDaily ? observations.map(one => ({ ...one, time: one.time.slice(0, 10) })) : observations
}

/** Months and dekads differ a little in length. */
const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= 0.2 * b

/** The distance that most values have, in ms. Null for events. */
function findStep(observations: Observations): number | null {
  const times = [...new Set(observations.map(({ time }) => Date.parse(time)))].sort((a, b) => a - b)
  const distances = times.slice(1).map((time, n) => time - (times[n] ?? 0))
  const median = distances.toSorted((a, b) => a - b)[distances.length >> 1] ?? 0
  return 2 * distances.filter(one => isNear(one, median)).length > distances.length ? median : null
}

/** Whether the two would have pairs wherever they overlap. A reading at some hour is not the value of its day. */
export function haveSameStep(priced: Observations, live: Observations): boolean {
  const [ofHistory, ofSource] = [findStep(priced), findStep(live)]
  const [a, b] = [priced, live].map(one => withPlainDays(one)[0]?.time.length)
  return a === b && ofHistory !== null && ofSource !== null && isNear(ofHistory, ofSource)
}
