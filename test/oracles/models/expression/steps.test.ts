import { expect } from 'chai'
import { exactText, traceDataset } from '../../../../oracles/models/expression/trace.ts'
import { run } from '../../../../oracles/models/expression/v2/index.ts'
import { findNeeds } from '../../../../oracles/models/expression/v2/needs.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import type { Observation, Params, Window } from '../../../../oracles/types.ts'
import { between, DAY, dataset, days, firstDays, JUNE, RAIN, row, seconds } from './support.ts'

const rule = (expression: string, more: Params = {}) => readAnyRule({ ...RAIN, expression, ...more })
const trace = (expression: string, rows: Observation[], window: Window, more: Params = {}, modelVersion = '2.0.0') =>
  traceDataset({ modelVersion, params: { ...RAIN, expression, ...more } }, dataset(rows), window)
const HOURLY = { 'rain.calendar': 'hour' }

describe('expression 2.0.0', () => {
  it('converts exactly, and a trace of the first version rounds as that did', () => {
    // Each is 1/3 °C.
    const rows = days([32.6, 32.6, 32.6]).map(one => ({ ...one, unit: '°F' }))
    const index = (version: string) =>
      trace('sum(t) >= 1', rows, firstDays(3), { 't.unit': '°C', decimals: 0 }, version).decision.scaled
    expect([index('1.0.0'), index('2.0.0')]).to.deep.equal([0n, 1n])
  })

  it('gives a ratio to normals no unit, and a step the stated one', () => {
    const units = {
      'sum(min(100 * rain / [90, 95], 125) * [0.5, 0.5])': '',
      'sum(rain / [90, 95] mm)': '',
      '100 * sum(rain) / 385': '',
      'sum(rain) / 385 * 100': '',
      'sum(rain / [1, 2]) / max(rain)': '',
      'sum(rain * [1, 2]) / 3': 'mm',
      'count(resample(rain, fortnight, sum) < [9, 9] mm)': 'fortnights',
    }
    for (const [text, unit] of Object.entries(units)) expect(rule(text).unit, text).to.equal(unit)
    expect(rule('a = sum(rain) / 25.4; a + 1 in', { 'a.stepUnit': 'inches' }).unit).to.equal('in')
    expect(rule('wet = rain > 1; sum(wet * rain)', { 'wet.stepUnit': 'days' }).unit).to.equal('mm')
  })

  it('refuses what would be false', () => {
    const refused: [string, Params, string][] = [
      ['a = sum(rain); a', { 'a.stepUnit': 'in' }, '"a" is in mm, not in in'],
      ['a = sum(rain); a', { 'a.says': 'pays\u202e001' }, 'one line'],
      ['sum(rain - [1, 2] in)', {}, 'the units differ'],
      ['sum(hours(rain, 6, 18))', {}, 'needs a series by the hour'],
      ['max(runs(hours(rain, 6, 18) > 1))', HOURLY, 'needs every hour'],
      ['sum(hours(rain, 6, 18) - hours(rain, 18, 6))', HOURLY, 'the hours differ'],
      ['sum(resample(rain, halfmonth, sum))', { 'rain.calendar': 'dekad' }, 'whole dekads'],
      ['sum(rain)', { table: '1:0/0/1', payout: '0:1/1/1 100:0/0/0' }, 'with a table'],
      ['sum(rain)', { table: '2:0/0/1 1:0/0/1' }, 'ascending'],
    ]
    for (const [text, params, problem] of refused) expect(() => rule(text, params), text).to.throw(problem)
  })

  it('still reads the names of sold feeds', () => {
    const expression = 'fortnight = resample(rain, fortnight, sum); max(fortnight)'
    expect(run(dataset(days([1, 2])), { ...RAIN, expression }, firstDays(2)).index.value).to.equal('3.00')
    expect(trace('t = sum(rain); t', days([1, 2]), firstDays(2), { 't.unit': 'K' }, '1.0.0').decision.scaled).to.equal(
      300n,
    )
  })

  it('takes local hours, and ignores a gap outside them', () => {
    // Each value is its local hour.
    const rows = Array.from({ length: 48 }, (_, n) =>
      row(new Date((JUNE + (n - 3) * 3_600) * 1_000).toISOString(), n === 12 ? null : n % 24),
    )
    const index = (expression: string) =>
      run(dataset(rows), { ...RAIN, ...HOURLY, expression, zoneMinutes: 180 }, firstDays(2)).index.value
    expect(index('mean(hours(rain, 6, 10))')).to.equal('7.50')
    expect(index('max(resample(hours(rain, 22, 2), day, sum))')).to.equal('46.00')
    expect(index('max(runs(rain < 30 and (hour(rain) >= 22 or hour(rain) < 6)))')).to.equal('8.00')
    expect(index('sum(hours(rain, 12, 13))')).to.equal(null)
  })

  describe('normals by day', () => {
    const history = (lost: number[] = []) =>
      [2018, 2019, 2020, 2021, 2022, 2023, 2024].flatMap(year =>
        days(
          [lost.includes(year) ? null : year - 2018, ...(year % 4 ? [] : [52]), 20, 30],
          {},
          seconds(`${year}-02-28`),
        ),
      )
    const season = (year: number) => between(`${year}-02-28`, `${year}-03-03`)
    const text = 'n = normal(rain, 2018, 2022); sum(rain - n)'
    const normals = (expression: string, year: number) =>
      trace(expression, history(), season(year))
        .main.steps[0]?.low.map(x => exactText(x))
        .join()

    it('go by the date across 29 February', () => {
      expect([normals(text, 2023), normals(text, 2024)]).to.deep.equal(['2,20,30', '2,12,20,30'])
      expect(normals('n = daily([1, 2, 3] mm); sum(rain - n)', 2024)).to.equal('1,1,2,3')
      expect(() => normals('sum(rain - daily([1, 2]))', 2023)).to.throw('the season has 3 days')
      expect(findNeeds(rule(text), season(2024)).all).to.deep.equal(between('2018-02-28', '2024-03-03'))
    })

    it('take calendar years across New Year, and need no day outside them', () => {
      // Each day has its year's last two digits, and 1 March has 100 more.
      const rows = Array.from({ length: 6 * 365 }, (_, n) => {
        const date = new Date(Date.UTC(2019, 0, 1 + n)).toISOString().slice(0, 10)
        return row(date, Number(date.slice(2, 4)) + (date.endsWith('03-01') ? 100 : 0))
      })
      const winter = between('2023-12-30', '2024-03-02')
      const ends = (normal: string) => {
        const { main, decision } = trace(`n = ${normal}; sum(n)`, rows, winter)
        expect(decision.unknown).to.equal(0)
        return [0, 2, -2, -1].map(n => exactText(main.steps[0]?.low.at(n) ?? 0)).join()
      }
      expect(ends('normal(rain, 2019, 2021)')).to.equal('20,20,20,120')
      expect(ends('normal(rain, -2, -1)')).to.equal('21.5,22.5,22.5,122.5')
      expect(ends('normal(cumsum(rain), 2021, 2021)')).to.equal(`21,61,${40 + 59 * 21},${140 + 60 * 21}`)
      expect(findNeeds(rule('sum(normal(rain, 2019, 2021))'), winter).all.from).to.equal(seconds('2019-01-01'))
    })

    it('leave out one year in five, and only after the wait for gaps', () => {
      const decide = (lost: number[]) => run(dataset(history(lost)), { ...RAIN, expression: text }, season(2023))
      expect(decide([2022])).to.deep.include({ step: 3, range: { low: '-396.20', high: '3.80' } })
      expect([decide([2022]).index.value, decide([2021, 2022]).index.value]).to.deep.equal(['3.50', null])
    })
  })
})

describe('the trace of an expression', () => {
  const dates = (windows: readonly Window[]) =>
    windows.map(({ from, to }) => `${(from - JUNE) / DAY + 1}-${(to - JUNE) / DAY}`).join()

  it('names the days that counted', () => {
    const counted = {
      'sum(rain)': '1-10',
      'count(rain >= 30)': '3-3,8-8',
      'max(runs(rain < 2.5))': '4-6',
      'sum(runs(rain < 2.5) >= 2)': '1-2,4-6',
      'max(rolling(rain, 2, sum))': '7-8',
      'min(resample(rain, pentad, sum))': '1-5',
      'sum(max(rain - 10, 0))': '3-3,7-8',
      'last(rain > 3)': '9-9',
      'max((rain > 3) * cumsum(rain >= 0))': '9-9',
      'sum(slice(rain, first(rain > 9) + 1, 2))': '4-5',
      'count(rain > 99)': '',
    }
    for (const [text, expected] of Object.entries(counted))
      expect(dates(trace(text, days([0, 0, 40, 0, 1, 0, 20, 30, 5, 0]), firstDays(10)).main.counted), text).to.equal(
        expected,
      )
  })

  it('names the certain days of a run with a gap', () => {
    const { main } = trace('max(runs(rain < 1))', days([0, 9, 0, null, 0, 0, 0, 9]), firstDays(8))
    expect([dates(main.counted), exactText(main.index.low), exactText(main.index.high)]).to.deep.equal([
      '5-7',
      '3',
      '5',
    ])
  })

  it('shows the gauge and the stand-ins that decided, and the measured index beside the anchored one', () => {
    const rows = [
      [1, 1],
      [50, 50],
      [4, null],
    ].flatMap((values, n) => days(values, { station: n + 1 }))
    const all = rows.concat(days([0, 7], { fallback: true }))
    const { decision, main, worksheets } = trace('r = rain; sum(r)', all, firstDays(2), {
      payout: '9:0/1/1',
      decimals: 0,
    })
    expect(decision).to.include({ step: 2, measured: 11n, scaled: 9n })
    expect(main).to.equal(worksheets[2])
    expect([main.steps[0]?.high.map(x => exactText(x)), main.steps[0]?.gaps]).to.deep.equal([['4', '7'], [1]])
  })
})
