import { expect } from 'chai'
import { readData } from '../../../../oracles/models/expression/data.ts'
import { canPayEarly, checkPeriod, longTermMeans } from '../../../../oracles/models/expression/design.ts'
import { run } from '../../../../oracles/models/expression/index.ts'
import { findNeeds } from '../../../../oracles/models/expression/needs.ts'
import { readRule } from '../../../../oracles/models/expression/rule.ts'
import { run as runSpi } from '../../../../oracles/models/spi/index.ts'
import { request } from '../../../../oracles/sources/variables/request.ts'
import type { Observation, Params } from '../../../../oracles/types.ts'
import { between, DAY, dataset, days, firstDays, JUNE, RAIN, row, seconds } from './support.ts'

const TOTAL = { ...RAIN, expression: 'sum(rain)', decimals: 1 }
const DROUGHT = { ...TOTAL, payout: '20:1/1/1 100:0/0/0' }
const FLOOD = { ...TOTAL, payout: '100:0/0/0 200:1/1/1' }

function outcome(params: Params, rows: Observation[], window = firstDays(3)): string {
  const { index, step } = run(dataset(rows), params, window)
  return `${index.value} by step ${step}`
}
const fallback = (...values: (number | null)[]) => days(values, { fallback: true })
const gauges = (...all: (number | null)[][]) => all.flatMap((values, n) => days(values, { station: `site ${n}` }))

describe('the model expression', () => {
  describe('gaps', () => {
    it('pays at once what no gap can change, with the index that the filled gap gives', () => {
      expect(outcome(FLOOD, days([310, null, 0]))).to.equal('200.0 by step 1')
      expect(outcome(FLOOD, days([310, 44, 0]))).to.equal('200.0 by step 0')
      expect(run(dataset(days([310, null, 0])), FLOOD, firstDays(3)).notBefore).to.equal(null)
    })

    it('then takes the fallback, the mean, and the lowest payout, from the stated time', () => {
      const filled = { ...DROUGHT, 'rain.fill': '1,2,3', maxFilled: 1, gapDays: 10 }
      expect(outcome(filled, [...days([30, null, 5]), ...fallback(0, 7, 0)])).to.equal('42.0 by step 2')
      expect(outcome(filled, [...days([30, null, null]), ...fallback(0, 7, null)])).to.equal('40.0 by step 3')
      expect(outcome(filled, days([30, null, null]))).to.equal('null by step 4')
      expect(outcome(FLOOD, days([150, null, 0]))).to.equal('150.0 by step 4')
      expect(run(dataset(days([30, null, 5])), filled, firstDays(3)).notBefore).to.equal(JUNE + 13 * DAY)
    })

    it('knows no wild, preliminary or open value', () => {
      expect(outcome(FLOOD, days([9999, 120, -1]))).to.equal('120.0 by step 4')
      const early = days([300, 0, 0]).map(one => ({ ...one, quality: 'preliminary' }))
      expect(outcome(FLOOD, early)).to.equal('null by step 4')
      expect(run(dataset(days([0, 0, 300]), null, '2023-06-03'), FLOOD, firstDays(3)).index.value).to.equal(null)
      expect(outcome(FLOOD, [row('2023-06-01', null, { atLeast: '250' })])).to.equal('200.0 by step 1')
    })

    it('fills no spell or extreme with a mean', () => {
      for (const expression of ['max(runs(rain < 1))', 'min(rolling(rain, 2, sum))', 'count(rain > 50)'])
        expect(() => readRule({ ...RAIN, expression, 'rain.fill': '3' })).to.throw('behind a mean')
      const rule = readRule(TOTAL)
      const data = readData(rule, dataset([...days([1, null]), ...days([2, 5], {}, seconds('2022-06-01'))]))
      expect(longTermMeans(rule, data, 'rain', [firstDays(2), between('2022-06-01', '2022-06-03')])).to.equal('1.5,5.0')
    })
  })

  describe('gauges', () => {
    it('takes the median of their indices', () => {
      expect(outcome(DROUGHT, gauges([90, 0, 0], [0, 90, 0], [0, 0, 90]))).to.equal('90.0 by step 0')
      expect(outcome(DROUGHT, gauges([0, 0, 0], [50, 60, 7], [40, 40, 40]))).to.equal('100.0 by step 0')
    })

    it('pays no drought that one of a pair denies, unless the fallback sides with the other', () => {
      const clogged = gauges([0, 0, 0], [50, 60, 7])
      expect(outcome(DROUGHT, clogged)).to.equal('null by step 4')
      expect(outcome(DROUGHT, gauges([30, 0, 0], [45, 0, 0]))).to.equal('45.0 by step 4')
      expect(outcome(DROUGHT, [...clogged, ...fallback(25, 0, 0)])).to.equal('25.0 by step 2')
    })

    it('checks a lone one by its fallback', () => {
      const params = { ...DROUGHT, tolerance: 10 }
      expect(outcome(params, [...gauges([30, 0, 0]), ...fallback(40, 0, 0)])).to.equal('30.0 by step 0')
      expect(outcome(params, [...gauges([0, 0, 0]), ...fallback(80, 0, 0)])).to.equal('80.0 by step 4')
      expect(outcome(params, [...gauges([null]), ...fallback(80, 0, 0)])).to.equal('80.0 by step 2')
    })
  })

  describe('calendars and units', () => {
    const counts = { '15min': 2784, hour: 696, day: 29, workday: 21, week: 4, pentad: 6, dekad: 3, month: 1, year: 1 }
    for (const [calendar, count] of Object.entries(counts))
      it(`misses ${count} values by the ${calendar} in an empty February`, () => {
        const { quality } = run(
          dataset([]),
          { ...TOTAL, 'rain.calendar': calendar },
          between('2024-02-01', '2024-03-01'),
        )
        expect(quality.missingDays).to.equal(count)
      })

    it('refuses data of another calendar or quantity, and converts other units', () => {
      const dekads = { ...TOTAL, 'rain.calendar': 'dekad' }
      expect(() => outcome(dekads, days([1, 2]), firstDays(10))).to.throw('several values in the dekad')
      expect(() => outcome(dekads, [])).to.throw('cuts a dekad')
      expect(() => outcome(TOTAL, days([300], { step: 'dekad' }))).to.throw('step of its data is dekad')
      expect(() => outcome(TOTAL, [row('2023-06-01', 2, {}, '°C')])).to.throw('its data are in °C')
      expect(outcome(TOTAL, [row('2023-06-01', 2, {}, 'in')], firstDays(1))).to.equal('50.8 by step 0')
    })

    it('adds storms as they come, and knows a quiet year only from a complete table', () => {
      const params = {
        expression: 'sum(40 * (wind >= 110 kn) + 40 * (wind >= 130))',
        'wind.unit': 'kn',
        'wind.calendar': 'event',
        payout: '0:0/0/0 100:1/1/1',
        lastDay: '06-30',
      }
      const storms = dataset([row('2023-06-05', 115), row('2023-06-20T06:00:00.000Z', 120)], '2022-01-01', '2024-01-01')
      const readings = [4, 5, 19, 20, 30].map(day => Number(run(storms, params, firstDays(day)).index.value))
      expect(readings).to.deep.equal([0, 40, 40, 80, 80])
      const june = (year: number) => run(storms, params, between(`${year}-06-01`, `${year}-07-01`)).index.value
      expect([2021, 2022, 2024].map(june)).to.deep.equal([null, '0.00', null])
    })
  })

  describe('other years', () => {
    it('are in the operators’ request', () => {
      const params = { ...RAIN, expression: 'sum(rain) / mean(years(sum(rain), -3, -1))' }
      const options = { reader: 'series', address: 'https://rain.example/{first}/{last}' }
      const { url } = request({ params, options, window: firstDays(30), baseUrl: 'https://rain.example' })
      expect(url).to.equal('https://rain.example/2020-06-01/2023-06-30')
    })

    it('gives the published threshold yield of India’s scheme', () => {
      const rows = [4500, 3750, 2000, 4250, 1800, 4300, 1750].map((value, n) => row(`${2016 + n}-01-01`, value))
      const expression = '0.8 * mean(nlargest(years(sum(yield), -7, -1), 5))'
      const params = { expression, 'yield.unit': 'kg/ha', 'yield.calendar': 'year' }
      expect(outcome(params, rows, firstDays(100))).to.equal('3008.00 by step 0')
      expect(findNeeds(readRule(params), firstDays(100)).all.from).to.equal(seconds('2016-01-01'))
    })

    it('gives the SPI of the model spi, and says that it needs the months before the season', () => {
      const month = (n: number) => new Date(Date.UTC(1991, n)).toISOString().slice(0, 7)
      const rows = Array.from({ length: 400 }, (_, n) => row(month(n), (n * n * 31) % 97, {}, 'mm'))
      const params = { ...RAIN, 'rain.calendar': 'month', expression: 'spi(rain, 5, 1991, 2020)' }
      const august = between('2023-08-01', '2023-09-01')
      const { index } = runSpi(dataset(rows), { scaleMonths: 5, calFrom: 1991, calTo: 2020 }, august)
      expect(outcome(params, rows, august)).to.equal(`${index.value} by step 0`)
      expect(outcome(params, rows.slice(12), august)).to.match(/\d by step 3/)
      expect(findNeeds(readRule(params), august)).to.deep.equal({
        season: between('2023-04-01', '2023-09-01'),
        all: between('1991-04-01', '2023-09-01'),
      })
    })
  })

  it('pays floods and spells early, and no deficit', () => {
    const others = [
      { ...FLOOD, expression: 'max(runs(rain < 1))' },
      { ...DROUGHT, expression: 'min(rolling(rain, 14, sum))' },
    ]
    expect([DROUGHT, FLOOD, ...others].map(readRule).map(canPayEarly)).to.deep.equal([false, true, true, true])
  })

  const doubling = (count: number, operator: string) =>
    Array.from({ length: count }, (_, n) => `a${n + 1} = a${n} ${operator} a${n};`).join('')
  const mistakes: [string, RegExp][] = [
    ['sum(rain + tmax)', /column 10, .*units differ: mm and °C/],
    ['count(tmax > 95 °F)', /column 12, .*°C and °F/],
    ['sum(rian)', /column 5, .*use one of: rain, tmax/],
    ['sum(rain', /column 9, at the end/],
    ['rain', /one number/],
    ['max(runs(rain))', /column 10, .*needs a condition/],
    ['sum(rain + resample(rain, dekad, sum))', /calendars differ/],
    ['sum(rain * [1, 2])', /lengths differ: 300 and 2/],
    ['sum(slice(rain, first(rain > 25), 5))', /can need 304 values/],
    ['('.repeat(99), /levels of nesting/],
    [`a0 = rain; ${doubling(40, '+')} sum(a40)`, /1000 terms/],
    [`a0 = 999999999999.1; ${doubling(7, '*')} sum(rain) * a7`, /2048 bits/],
    [`sum(years(${'max(rolling(rain, 150, sum)) + '.repeat(9)} 0, -100, -1))`, /more than 20000000 steps/],
  ]
  for (const [expression, message] of mistakes)
    it(`refuses ${expression.slice(0, 40)}`, () => {
      expect(() => checkPeriod(readRule({ ...RAIN, 'tmax.unit': '°C', expression }), firstDays(300))).to.throw(message)
    })
})
