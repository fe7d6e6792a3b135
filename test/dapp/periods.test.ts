import { expect } from 'chai'
import { sumByPeriod } from '../../dapp/src/payouts/periods.ts'

describe('the trend of payouts', () => {
  const sums = (...times: string[]) =>
    sumByPeriod(times.map(time => ({ at: Date.parse(time) / 1000, assets: 5n }))).periods.map(
      ({ startsAt, assets }) => `${new Date(startsAt * 1000).toISOString().slice(0, 7)} ${assets}`,
    )

  it('has each month or year, also those without any', () => {
    expect(sums('2021-02-01', '2020-12-31T23:59:59Z', '2020-12-01')).to.deep.equal([
      '2020-12 10',
      '2021-01 0',
      '2021-02 5',
    ])
    expect(sums('2018-11-01', '2020-06-01')).to.deep.equal(['2018-01 5', '2019-01 0', '2020-01 5'])
    expect(sums()).to.deep.equal([])
  })
})
