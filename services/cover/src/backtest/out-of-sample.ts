import { readCoefficients } from '../../../../oracles/models/learned/coefficients.ts'
import { moneyText } from './money.ts'
import { type Report, yearName } from './report.ts'

export interface Sample {
  /** Those with a result. */
  years: number[]
  paid: number
  /** Rounded down; null without years. */
  meanPayoutAssets: bigint | null
}

/** The past of a learned model, split by whether its author trained on a year. Null for any other model. */
export function splitByTraining({ code, years }: Report): { inSample: Sample; outOfSample: Sample } | null {
  if (code.model.id !== 'learned') return null
  const { trainedOn } = readCoefficients(`${code.params['coefficients']}`)
  const sample = (isTrained: boolean): Sample => {
    const found = years.flatMap(({ year, payout }) =>
      payout !== null && trainedOn.includes(year) === isTrained ? { year, assets: payout.assets } : [],
    )
    const total = found.reduce((sum, { assets }) => sum + assets, 0n)
    return {
      years: found.map(({ year }) => year),
      paid: found.filter(({ assets }) => assets > 0n).length,
      meanPayoutAssets: found.length === 0 ? null : total / BigInt(found.length),
    }
  }
  return { inSample: sample(true), outOfSample: sample(false) }
}

export function outOfSampleText(report: Report): string[] {
  const split = splitByTraining(report)
  if (split === null || report.counted === 0) return []
  const { inSample, outOfSample } = split
  if (outOfSample.years.length === 0)
    return ['Warning: the model was trained on every one of these years, so they do not show how well it predicts']
  const summary = ({ years, paid, meanPayoutAssets }: Sample) => {
    const count = (some: readonly number[]) => some.filter(year => years.includes(year)).length
    const { losses } = report
    const risk = losses
      ? `; losses unpaid ${count(losses.misses)}, payouts without loss ${count(losses.falsePays)}`
      : ''
    return `paid in ${paid} of ${years.length}, on average ${moneyText(meanPayoutAssets ?? 0n, report.design.limit)} a year${risk}`
  }
  const names = outOfSample.years.map(year => yearName(report, year)).join(', ')
  return [
    `Years not used for training (${names}): ${summary(outOfSample)}`,
    ...(inSample.years.length > 0 ? [`Years used for training: ${summary(inSample)}`] : []),
  ]
}
