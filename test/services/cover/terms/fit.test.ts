import { parseSeason, seasonText } from '@nexus/cover/backtest/season'
import { fitToBadYears } from '@nexus/cover/design/fit'
import { expect } from 'chai'
import { formatDay } from '../../../../oracles/shared/calendar.ts'

const years = Array.from({ length: 30 }, (_, n) => 1990 + n)
const season = parseSeason('03-01..06-08')

/** Park & Miller (1988). */
function randomFrom(seed: number) {
  let state = seed
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
}

/** Rain of each day, in tenths of mm. */
function rainBy(dayOf: (date: string) => number) {
  return ({ first, end }: { first: number; end: number }) => {
    let sum = 0n
    for (let day = first; day < end; day++) sum += BigInt(dayOf(formatDay(day)))
    return { x: sum, missingDays: 0, reason: '' }
  }
}

describe('a cover that is fitted to bad years', () => {
  it('finds the days on which the rain was missing, and the years of which nobody told it', () => {
    const bad = new Set(years.filter(year => year % 5 === 0))
    const random = randomFrom(3)
    const noise = new Map<string, number>()
    const rainOf = rainBy(date => {
      const [year, day] = [Number(date.slice(0, 4)), date.slice(5)]
      const known = noise.get(date) ?? Math.floor(random() * 80)
      noise.set(date, known)
      return bad.has(year) && day >= '03-31' && day < '04-20' ? 0 : known // flowering
    })
    const fit = fitToBadYears(season, [{ years, bad, totalOf: rainOf }])
    expect(fit?.found).to.deep.equal({ bad: 6, hits: 6, falsePays: 0 })
    expect(fit?.unseen.hits).to.be.at.least(5)
    const [from = '', to = ''] = seasonText(fit?.season ?? season).split('..')
    expect(from <= '04-09' && to >= '04-09', `${from} to ${to}`).to.equal(true)
  })

  it('says that a lucky fit is one: bad years by chance are hardly found among years that it has not seen', () => {
    let [seen, unseen] = [0, 0]
    for (let seed = 1; seed <= 10; seed++) {
      const random = randomFrom(100 * seed)
      const bad = new Set(years.filter(() => random() < 0.25))
      const noise = new Map<string, number>()
      const rainOf = rainBy(date => {
        const tenDays = date.slice(0, 9)
        const known = noise.get(tenDays) ?? Math.floor(random() * 100)
        noise.set(tenDays, known)
        return known
      })
      const fit = fitToBadYears(season, [{ years, bad, totalOf: rainOf }])
      seen += fit?.found.hits ?? 0
      unseen += fit?.unseen.hits ?? 0
    }
    expect(seen).to.be.greaterThan(1.5 * unseen)
  })

  it('has the same days for 50 villages, each with its own trigger, and knows none of their bad years beforehand', () => {
    const droughts = new Set(years.filter(year => year % 6 === 0))
    const random = randomFrom(7)
    const villages = Array.from({ length: 50 }, (_, village) => {
      // people forget a drought, or remember another year
      const bad = new Set(years.filter(year => (droughts.has(year) ? random() < 0.9 : random() < 0.04)))
      const noise = new Map<string, number>()
      const totalOf = rainBy(date => {
        const [year, tenDays] = [Number(date.slice(0, 4)), date.slice(0, 9)]
        const known = noise.get(tenDays) ?? 20 + village + Math.floor(random() * 40)
        noise.set(tenDays, known)
        return droughts.has(year) && date.slice(5) >= '03-31' && date.slice(5) < '04-20' ? 0 : known
      })
      return { years, bad, totalOf }
    })
    const fit = fitToBadYears(season, villages)
    const remembered = villages.reduce((sum, { bad }) => sum + bad.size, 0)
    expect(fit?.found.bad).to.equal(remembered)
    expect(fit?.unseen.bad).to.equal(remembered)
    expect(fit?.unseen.hits).to.be.greaterThan(0.7 * remembered)
    expect(new Set(fit?.rules.map(rule => rule?.trigger)).size).to.be.greaterThan(25)
  })

  it('needs 10 years and 3 bad ones', () => {
    const rainOf = rainBy(() => 1)
    const found = (own: readonly number[], ...bad: number[]) =>
      fitToBadYears(season, [{ years: own, bad: new Set(bad), totalOf: rainOf }])
    expect(found(years.slice(0, 9), 1990, 1991, 1992)).to.equal(null)
    expect(found(years, 1990, 1991)).to.equal(null)
  })
})
