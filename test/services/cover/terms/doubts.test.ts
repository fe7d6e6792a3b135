import { jumpOf, stuckSpans } from '@nexus/cover/backtest/anomalies'
import { meanInterval } from '@nexus/cover/backtest/interval'
import { expect } from 'chai'
import { formatDay } from '../../../../oracles/shared/calendar.ts'

const DAY_MS = 86_400_000
const dayOf = (date: string) => Date.parse(date) / DAY_MS

/** Park & Miller (1988). */
function randomFrom(seed: number) {
  let state = seed
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
}

/** Ten years of rain that falls from April to September, one day in three, as `broken` changes it. */
function rain(broken: (date: string, value: number) => number = (_, value) => value) {
  const random = randomFrom(3)
  return Array.from({ length: 3650 }, (_, n) => {
    const date = formatDay(dayOf('2001-01-01') + n)
    const isWet = date.slice(5) >= '04-01' && date.slice(5) < '10-01' && random() < 1 / 3
    return { day: dayOf(date), value: broken(date, isWet ? Math.round(random() * 300) / 10 : 0) }
  })
}
const spansOf = (values: ReturnType<typeof rain>, isRain = true) =>
  stuckSpans(values, isRain).map(({ first, end, value }) => `${value} ${formatDay(first)}..${formatDay(end)}`)

describe('a doubtful instrument', () => {
  it('is not one that measures nothing in the dry season, however long it is', () => {
    expect(spansOf(rain())).to.deep.equal([])
    // nor one that somebody reads in the rains only
    expect(spansOf(rain().filter(({ day }) => /-0[4-9]-/.test(formatDay(day))))).to.deep.equal([])
  })

  it('says 0 for a whole wet season, or for most of the years', () => {
    const [span = '', ...more] = spansOf(rain((date, value) => (date.startsWith('2005') ? 0 : value)))
    expect(more).to.deep.equal([])
    expect(span).to.match(/^0 2004-(09|10)-\d\d\.\.2006-04-\d\d$/)
    const years = spansOf(rain((date, value) => (date > '2004' ? 0 : value)))
    expect(years.join()).to.match(/^0 2003-(09|10)-\d\d\.\.2010-12-30$/)
  })

  it('repeats an amount of rain for a week, or a temperature for months', () => {
    const inJune = (date: string) => date >= '2003-06-01' && date < '2003-06-08'
    expect(spansOf(rain((date, value) => (inJune(date) ? 12.4 : value)))).to.deep.equal(['12.4 2003-06-01..2003-06-08'])
    const random = randomFrom(9)
    const heat = rain(date => (date >= '2003-06-01' && date < '2003-08-01' ? 31 : 28 + Math.floor(random() * 6)))
    expect(spansOf(heat, false)).to.deep.equal(['31 2003-06-01..2003-08-01'])
  })

  it('was moved if an index is on another level from one year on', () => {
    const random = randomFrom(5)
    const series = (level: (year: number) => number) =>
      Array.from({ length: 30 }, (_, n) => ({ year: 1990 + n, value: level(1990 + n) + 100 * random() }))
    expect(jumpOf(series(() => 300))).to.equal(null)
    const jump = jumpOf(series(year => (year < 2008 ? 300 : 180)))
    expect(jump?.year).to.equal(2008)
    expect([jump?.before, jump?.after].map(mean => Math.round((mean ?? 0) / 50) * 50)).to.deep.equal([350, 250])
    expect(jumpOf(series(year => (year < 2008 ? 300 : 180)).slice(0, 14))).to.equal(null)
  })
})

describe('the range of an expected loss', () => {
  it('is known for thousands of simulated years too', () => {
    const years = Array.from({ length: 5000 }, (_, n) => (n % 100 === 0 ? 1 : 0))
    const { low, high } = meanInterval(years)
    // Clopper and Pearson (1934) for 50 of 5,000
    expect([low, high].map(share => Math.round(share * 1000) / 1000)).to.deep.equal([0.008, 0.013])
  })
})
