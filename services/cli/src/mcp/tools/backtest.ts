import { describeBacktest } from '@nexus/cover/backtest/documents/json'
import { moneyText } from '@nexus/cover/backtest/money'
import type { Report } from '@nexus/cover/backtest/report'
import { runBacktest } from '@nexus/cover/backtest/run'
import { z } from 'zod'
import { readStudy } from '../../cover/backtest/study.ts'
import { tool } from '../tool.ts'

const MAX_YEARS = 80
const MAX_PLACES = 100

export const backtestCover = tool({
  name: 'backtest_cover',
  title: 'Backtest a cover',
  description:
    'Calculates what a cover would have paid in each past year, and its expected loss, from a file of rain measurements or a design of a cover. For rain, "season", "pays" and "limit" say what the cover is.',
  input: z.object({
    file: z
      .string()
      .describe('Table of rain by day or month, or a design of a cover (JSON), in the folder of this server'),
    station: z.string().optional().describe('In a file with several stations: the name of one'),
    season: z.string().optional().describe('First and last day, such as "03-01..05-31"'),
    pays: z.string().optional().describe('The rule, such as "60 mm: 0 %, 20 mm: 100 %" or "over 400 mm: 100 %"'),
    limit: z.string().optional().describe('The most that it pays in a season, such as "200 USD"'),
  }),
  answer: async ({ file, station, season, pays, limit }, world) => {
    const options = { ...(season && { season }), ...(pays && { pays }), ...(limit && { limit }) }
    const study = await readStudy(await world.file(file), station ? [`station=${station}`] : [], options)
    const result = await runBacktest(study)
    if (result.kind === 'single') return oneReport(result.report)
    const { places } = result
    return {
      places: places.slice(0, MAX_PLACES).map(({ name, report, problem }) =>
        report
          ? {
              station: name,
              paidIn: `${report.paid} of ${report.counted} years`,
              expectedLoss: moneyText(report.expectedLoss.assets, report.design.limit),
            }
          : { station: name, problem },
      ),
      total: places.length,
      next: 'for the years of one place, call again with its station',
    }
  },
})

function oneReport(report: Report) {
  const { phases, years, expectedLoss, premium, ...found } = describeBacktest(report)
  return {
    index: found.index.title,
    pays: phases.map(({ name, season, pays, limit }) => ({ name, season, pays, limit })),
    currency: found.limit.currency,
    years: years.slice(-MAX_YEARS).map(({ year, phases, payout, reason }) => ({
      year,
      index: phases.map(phase => phase.index).join(', '),
      paid: payout?.amount ?? null,
      ...(reason ? { reason } : {}),
    })),
    paidIn: `${found.paid} of ${found.counted} years`,
    expectedLoss: { amount: expectedLoss.amount, low: expectedLoss.low, high: expectedLoss.high },
    premium: premium?.amount ?? null,
    doubts: found.doubts,
  }
}
