import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseMoney } from '@nexus/cover/backtest/money'
import { expect } from 'chai'
import { wordingPage } from '../../../services/cover/src/backtest/documents/wording.ts'
import { loadStudy } from '../../../services/cover/src/backtest/node/load-study.ts'
import { shareText } from '../../../services/cover/src/backtest/report.ts'
import { backtestReports } from '../../../services/cover/src/backtest/run.ts'

const cases = join(import.meta.dirname, '../../../standards/cases')

describe('real covers', () => {
  const folders = readdirSync(cases, { withFileTypes: true }).filter(entry => entry.isDirectory())

  for (const { name } of folders)
    it(`pay what their sources say: ${name}`, async () => {
      const file = join(cases, name, `${name}.json`)
      const [report] = await backtestReports(await loadStudy(readFileSync(file, 'utf8'), file))
      const payouts = new Map(report?.years.map(({ year, payout }) => [year, payout]))
      const [, ...payments] = readFileSync(join(cases, name, 'payments.csv'), 'utf8')
        .trim()
        .split('\n')
      expect(payments).to.have.length(payouts.size)
      for (const payment of payments) {
        const [year = '', event = '', paid = ''] = payment.split(',')
        const payout = payouts.get(Number(year))
        // a share is as exact as the source prints it
        if (paid.endsWith('%')) expect(shareText(payout?.wad ?? -1n), event).to.equal(paid)
        else expect(payout?.assets, event).to.equal(parseMoney(paid).assets)
      }
    })

  it('say in their wording what is measured where, and nothing of stations that they do not have', async () => {
    const wordingOf = async (name: string) => {
      const file = join(cases, name, `${name}.json`)
      const study = await loadStudy(readFileSync(file, 'utf8'), file)
      return wordingPage(study.design, await backtestReports(study)).replace(/<[^>]+>/g, ' ')
    }
    const storm = await wordingOf('jamaica-bond')
    expect(storm).to.match(/Southern edge of the box, in degrees north +17\.7/)
    expect(storm)
      .to.include('If the data do not cover the season')
      .and.not.match(/station|missing day/)
    expect(await wordingOf('area-yield-corn'))
      .to.include('good for the area')
      .and.not.include('pests')
    expect(await wordingOf('saskatchewan-rain')).to.include('A season with a missing day')
  })
})
