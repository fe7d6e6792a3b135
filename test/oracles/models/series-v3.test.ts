import { expect } from 'chai'
import { run } from '../../../oracles/models/series/v3/index.ts'
import { readSeries } from '../../../oracles/sources/series/v3/parse.ts'
import type { Params } from '../../../oracles/types.ts'
import { utf8, windowOf } from '../support/data.ts'

/** Ones at a distance of so many hours from 1 January 2024. `change` gives another text, or null for no row. */
function ones(count: number, hours: number, change: Record<number, string | null> = {}) {
  const rows = Array.from({ length: count }, (_, n) => {
    const time = new Date(Date.UTC(2024, 0, 1, n * hours)).toISOString().slice(0, hours < 24 ? 16 : 10)
    return change[n] === null ? [] : [`${time},${change[n] ?? 1}`]
  })
  return readSeries(utf8(['time,v', ...rows.flat()].join('\n')), { value: 'v' })
}

describe('the model series 2.0.0', () => {
  const indexOf = (dataset: ReturnType<typeof ones>, params: Params, to = '2024-01-03') => {
    const { index, quality } = run(dataset, params, windowOf('2024-01-01', to))
    return index.value ?? quality.flags.join()
  }
  const LOST = 'too-many-missing-days'

  it('never counts an hour without a value as 0', () => {
    expect(indexOf(ones(48, 1), { each: 'sum' })).to.equal('48.0')
    for (const gap of ['', null]) {
      const dataset = ones(48, 1, { 5: gap })
      expect(indexOf(dataset, { each: 'sum' })).to.equal(LOST)
      expect(indexOf(dataset, { each: 'sum', operation: 'mean', maxMissing: 1 })).to.equal('24.0')
      expect(indexOf(dataset, { each: 'sum', minValues: 23 })).to.equal('47.0')
    }
  })

  it('takes a mean without absent rows, such as weekends, while half are there', () => {
    const absent = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, n) => [n + 1, null]))
    const mean = { each: 'mean', operation: 'mean' }
    expect(indexOf(ones(48, 1, absent(12)), mean)).to.equal('1.0')
    expect(indexOf(ones(48, 1, absent(13)), mean)).to.equal(LOST)
    expect(indexOf(ones(48, 1, { 5: '' }), mean)).to.equal(LOST)
  })

  it('waits for the rest of a day', () => {
    expect(indexOf(ones(40, 1), { each: 'sum' })).to.equal('window-not-covered')
  })

  it('never counts a week without a report as one without cases', () => {
    const weeks = (params: Params, gap?: string | null) =>
      indexOf(ones(5, 168, gap === undefined ? {} : { 2: gap }), { by: 'value', ...params }, '2024-02-05')
    expect([weeks({}), weeks({}, ''), weeks({}, null)]).to.deep.equal(['5.0', LOST, LOST])
    expect(weeks({ maxMissing: 1, missingAs: '3' }, null)).to.equal('7.0')
    expect(weeks({ operation: 'most' }, '')).to.equal('1.0')
  })

  it('misses an absent month in a sum of months', () => {
    const months = readSeries(utf8('date,v\n2024-01,1\n2024-02,2\n2024-03,3\n2024-05,5'), { value: 'v' })
    expect(indexOf(months, { by: 'value' }, '2024-04-01')).to.equal('6.0')
    expect(indexOf(months, { by: 'value' }, '2024-06-01')).to.equal(LOST)
  })

  it('gives the share of the members of a forecast', () => {
    const forecast = readSeries(utf8('date,m1,m2\n2024-01-03,1,1\n2024-01-04,1,9'), { value: 'm{1..2}' })
    expect(indexOf(forecast, { operation: 'most', days: '0..2', members: '> 5' })).to.equal('50.0')
  })
})
