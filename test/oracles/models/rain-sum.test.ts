import { seasonTotals } from '@nexus/cover/backtest/season-total'
import { expect } from 'chai'
import { run as runV1 } from '../../../oracles/models/rain-sum/index.ts'
import { run } from '../../../oracles/models/rain-sum/v2/index.ts'
import { dailyDataset, windowOf } from '../support/data.ts'

const window = windowOf('2024-02-28', '2024-03-02')

describe('the rain of a window', () => {
  it('is exact, and null while days are missing or can still come', () => {
    const indexOf = (values: (string | null)[], maxMissingDays = 0) => {
      const { index, quality, used } = runV1(dailyDataset('2024-02-27', values), { maxMissingDays }, window)
      return [index.value, quality.missingDays, used.length, ...quality.flags]
    }
    expect(indexOf(['9', '1.05', '2', '3', '9'])).to.deep.equal(['6.1', 0, 3])
    expect(indexOf(['9', '1', null, '3', '9'])).to.deep.equal([null, 1, 0, 'too-many-missing-days'])
    expect(indexOf(['9', '1', null, '3', '9'], 1)).to.deep.equal(['4.0', 1, 2])
    expect(indexOf(['9', '1', '2'], 3)).to.deep.equal([null, 0, 0, 'window-not-covered'])
  })

  it('is what a backtest takes for the season', () => {
    let state = 7
    const random = () => {
      state = (state * 48_271) % 2_147_483_647
      return state / 2_147_483_647
    }
    const days = 86_400
    for (let round = 0; round < 200; round++) {
      const values = Array.from({ length: 5 }, () => (random() < 0.2 ? null : (random() * 9).toFixed(2)))
      const data = dailyDataset('2024-02-27', values.slice(0, 2 + Math.floor(random() * 4)))
      const season = { year: 2024, first: window.from / days, end: window.to / days }
      for (const maxMissingDays of [0, 1, 2])
        expect(seasonTotals(data, maxMissingDays)(season).x, JSON.stringify(data)).to.equal(
          ((scaled: string | null) => (scaled === null ? null : BigInt(scaled)))(
            run(data, { maxMissingDays }, window).index.scaled,
          ),
        )
    }
  })
})
