import { expect } from 'chai'
import { readSeries as readEarlier } from '../../../oracles/sources/series/v5/parse.ts'
import { readSeries } from '../../../oracles/sources/series/v6/parse.ts'
import { merge, parse } from '../../../oracles/sources/variables/v4/parse.ts'
import type { Params } from '../../../oracles/types.ts'

const encode = (content: unknown) =>
  new TextEncoder().encode(typeof content === 'string' ? content : JSON.stringify(content))
const list = ({ observations }: { observations: readonly { time: string; value: string | null }[] }) =>
  observations.map(({ time, value }) => `${time} ${value}`).join(', ')
const read = (content: unknown, options: Params = {}) => readSeries(encode(content), { value: 'n', ...options })

function readVariable(name: string, content: unknown, options: Params) {
  const named = Object.entries(options).map(([key, value]) => [`${name}.${key}`, value])
  return merge([parse(encode(content), Object.fromEntries(named), `${name}.txt`)])
}

describe('the source series 4.0.0', () => {
  // By the CDC's calendar of 2014 and 2015, whose week 53 ended on 3 January.
  const MMWR = '2014-12-28 7, 2015-01-04 8'
  const tables = [
    ...[
      'week',
      'Epi week',
      'epiweek',
      'Week No.',
      'semana',
      'Semana Epidemiológica',
      'SE',
      'semaine épidémiologique',
    ].map(name => `Ano,${name},n\n2014,53,7\n2015,1,8\n`),
    ...[
      ['201453', '201501'],
      ['2014-W53', '2015-W01'],
      ['2014-53', '2015-01'],
      ['53/2014', '01/2015'],
      ['2014.53', '01.2015'],
      ['2014-S53', 'SE 1/2015'],
    ].map(([a, b]) => `semana;n\n${a};7\n${b};8\n`),
    'N por semana\n\nepi year,month,week,note,n\r\n2014,12,53,"a,\nb ""c""",7\r\n2015,1,W01,,8\r\n',
    'year  week  n\n2014  53  7\n2015  1  8\n',
    [
      { at: { year: 2014, week: 53 }, n: 7 },
      { at: { year: 2015, week: 1 }, n: 8 },
    ],
    { epiweek: [201453, 201501], n: [7, 8] },
  ]

  it('reads weeks as people write them, by the stated calendar', () => {
    for (const table of tables) {
      const dataset = read(table, { weeks: 'mmwr' })
      expect(list(dataset), JSON.stringify(table)).to.equal(MMWR)
      expect(dataset.understood).to.include('MMWR weeks, from Sunday')
    }
    const dhis2 = {
      headers: [{ name: 'week' }, { name: 'n' }],
      rows: [
        ['201453', '7'],
        ['201501', '8'],
      ],
    }
    expect(list(read(dhis2, { rows: 'rows', weeks: 'mmwr' }))).to.equal(MMWR)
    expect(list(read('week,n\n201501,7\n201502,8\n', { weeks: 'iso' }))).to.equal('2014-12-29 7, 2015-01-05 8')
    expect(list(read('mmwr week,n\n201453,7\n201501,8\n'))).to.equal(MMWR)
    expect(list(read('semana,n\n2014-12-28,7\n2015-01-04,8\n'))).to.equal(MMWR)
  })

  it('reads weeks under any header that the options name, and says when it does not use their calendar', () => {
    const named = { 'tahun,minggu': 'tahun,minggu,n\n2015,1,7\n2015,2,8\n', period: 'period,n\n201501,7\n201502,8\n' }
    for (const [time, table] of Object.entries(named))
      expect(list(read(table, { time, weeks: 'mmwr' }))).to.equal('2015-01-04 7, 2015-01-11 8')
    expect(() => read('period,n\n201512,7\n201513,8\n')).to.throw(/with time=, and add weeks=iso/)
    const months = read('year,mes,n\n2015,1,7\n2015,2,8\n', { time: 'year,mes', weeks: 'mmwr' })
    expect(list(months)).to.equal('2015-01 7, 2015-02 8')
    expect(months.understood).to.include('not read by numbers of weeks')
  })

  it("takes the weeks' own year before a plain one, and the stated one of two calendars", () => {
    for (const header of ['year,epi year,epi week', 'year,mmwr year,mmwr week'])
      expect(list(read(`${header},n\n2024,2025,1,7\n2025,2025,2,8\n`, { weeks: 'mmwr' }))).to.equal(
        '2024-12-29 7, 2025-01-05 8',
      )
    const both = 'ISO_YEAR,ISO_WEEK,MMWR_YEAR,MMWR_WEEK,n\n2015,1,2014,53,7\n2015,2,2015,1,8\n'
    expect(list(read(both, { weeks: 'mmwr' }))).to.equal(MMWR)
    expect(list(read(both, { weeks: 'iso' }))).to.equal('2014-12-29 7, 2015-01-05 8')
  })

  it('names both calendars where nothing says which, and never takes a week for a month', () => {
    const early = ['week,n\n202401,7\n202405,8\n', 'ano,semana,n\n2024,1,7\n2024,2,8\n', 'year,week,n\n2014,53,7\n']
    for (const table of early) expect(() => read(table), table).to.throw(/weeks=iso .*Monday.* weeks=mmwr .*Sunday/)
    expect(() => read(tables[0], { weeks: 'iso' })).to.throw(/2014 has no week 53 in ISO 8601/)
    expect(() => read('iso week,n\n202401,7\n', { weeks: 'mmwr' })).to.throw(/correct one of them/)
    expect(() => read('week,n\n202401,7\n2024,8\n', { weeks: 'iso' })).to.throw(/3: "2024" is not a week/)
  })

  it('reads as version 3.0.0 did whatever that read correctly, and says when it assumes a calendar', () => {
    const assumed = ['year,week,n\n2024,1,7\n2024,2,8\n', 'week,n\n2024-W01,7\n2024-W02,8\n']
    const others = ['pe,n\n2024W1,7\n2024W2,8\n', 'date,week,n\n2024-01-03,1,7\n', 'year,n,se\n2023,7,2\n2024,8,3\n']
    for (const table of [...assumed, ...others]) {
      const dataset = read(table)
      expect(dataset.observations).to.deep.equal(readEarlier(encode(table), { value: 'n' }).observations)
      expect(dataset.understood.includes('the table does not say'), table).to.equal(assumed.includes(table))
    }
  })

  it('names a column of times that it does not know', () => {
    const table = 'N por distrito\nquando,n\n2024-01-07,7\n'
    expect(() => read(table)).to.throw(/has the column n, .* time=quando/)
    expect(() => read(table, { value: 'm' })).to.throw(/no header has all of the columns m/)
  })

  it('reads a record under each date, and whole numbers of any length with a factor', () => {
    const rates = { '2024-01-03': null, '2024-01-02': { n: 8 }, '2024-01-01': { n: 7 } }
    expect(list(read({ rates }, { rows: 'rates' }))).to.equal('2024-01-01 7, 2024-01-02 8, 2024-01-03 null')
    expect(() => read({ rates, has_more: true }, { rows: 'rates' })).to.throw(/only a part/)
    const wei = 'date;n\n2024-01-01;1900000000000000000\n2024-01-02;-1\n2024-01-03;-1000000000000000000\n2024-01-04;0\n'
    const expected = '2024-01-01 1.9, 2024-01-02 null, 2024-01-03 -1, 2024-01-04 0'
    expect(list(read(wei, { factor: '1e-18', missing: '-1' }))).to.equal(expected)
    const byTime = { n: { '2024-01-01': '1234000000000000000' } }
    expect(list(read(byTime, { factor: '1e-18' }))).to.equal('2024-01-01 1.234')
  })

  it('keeps 999 and the digits of a tiny number only if it reads verbatim', () => {
    const table = 'date,n\n2024-01-01,25\n2024-01-02,4.690000000000001e-10\n2024-01-03,999\n'
    expect(list(read(table))).to.equal('2024-01-01 25, 2024-01-02 0.000000000, 2024-01-03 null')
    expect(list(read(table, { verbatim: true }))).to.equal('2024-01-01 25, 2024-01-02 0.000000000469, 2024-01-03 999')
  })
})

describe('the source variables 3.0.0', () => {
  it('knows marks for thousands in a table of weeks, and makes none of a scaled number', () => {
    const series = { reader: 'series', value: 'n', unit: 'cases' }
    const weeks = readVariable('cases', 'ano;semana;n\n2024;1;12\n2024;2;1.900\n', { ...series, weeks: 'mmwr' })
    expect(list(weeks)).to.equal('2023-12-31 12, 2024-01-07 1900')
    const wei = 'date;n\n2024-01-01;12000000000000000000\n2024-01-02;1234000000000000000\n'
    expect(list(readVariable('cases', wei, { ...series, factor: '1e-18' }))).to.equal('2024-01-01 12, 2024-01-02 1.234')
  })

  it('holds back the newest days of any table, counted from its newest value', () => {
    const final = (table: string, finalAfterDays: number) =>
      readVariable('rain', table, { reader: 'csv', finalAfterDays }).observations.at(-1)?.time
    const months = 'month,rain (mm)\n2024-02,1\n2024-03,2\n2024-04,3\n2024-05,\n'
    expect([0, 31, 62].map(days => final(months, days))).to.deep.equal(['2024-05', '2024-03', '2024-02'])
    const days = 'Year;Month;Day;Precipitation (mm)\n2024;1;1;1\n2024;1;2;2\n2024;1;3;3\n'
    expect(final(days, 2)).to.equal('2024-01-01')
    const dekads = ['01-01', '01-11', '01-21', '02-01', '02-11', '02-21', '03-01'].map(day => `2024-${day},5\n`)
    expect(final(`date,rain (mm)\n${dekads.join('')}`, 11)).to.equal('2024-02-21')
  })
})
