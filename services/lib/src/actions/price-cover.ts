import { type BacktestDescription, describeBacktest } from '@nexus/cover/backtest/documents/json'
import type { CoverData } from '@nexus/cover/backtest/from-data'
import { openStudy } from '@nexus/cover/backtest/open-study'
import { premiumPercent, priceDoubts, requirePremium } from '@nexus/cover/backtest/price'
import type { Report } from '@nexus/cover/backtest/report'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import { withSalePrice } from '@nexus/cover/pricing/price'
import { getCatalogue } from '../catalogue.ts'
import { type PriceAmount, priceAmount } from '../price-amount.ts'
import { requireParameters } from '../usage.ts'
import type { BacktestCoverErrorCode } from './backtest-cover.ts'

export type PriceCoverParameters = CoverData

export interface PriceCoverReturnType {
  /** Results of the back-test that can hardly be true, a sentence each. The price rests on them. */
  implausible: string[]
  currency: string
  /** The `limit` of the design. */
  sumInsured: PriceAmount
  /** The burn cost: the mean payout of all past years that have a result. With `pricing`, see `backtest.technicalPrice`. */
  expectedLoss: PriceAmount
  loadings: (PriceAmount & { name: string })[]
  /** The expected loss and all loadings. */
  premium: PriceAmount
  /** The premium rate: in per cent of the sum insured, rounded up to four decimals. */
  premiumPercent: number
  /** Read these before you sell: the doubts of the back-test, and those about the price. */
  doubts: string[]
  /** The years behind the price, as the command line's JSON has them. */
  backtest: BacktestDescription
}

export type PriceCoverErrorCode = BacktestCoverErrorCode | 'bad-loading' | 'no-result'

/**
 * Prices a cover at one place: the expected loss of its back-test, plus the `loadings` of its design. It needs no chain.
 * @throws NexusError with a {@link PriceCoverErrorCode}
 * @example
 * const { premium, premiumPercent } = await priceCover({
 *   design: {
 *     name: 'Long rains',
 *     season: '03-01..05-31',
 *     pays: '60 mm: 0 %, 20 mm: 100 %',
 *     limit: '200 USD',
 *     pricing: { year: 2027 },
 *     loadings: { commission: '15 % of premium' },
 *   },
 *   history: await readFile('kisumu.csv'),
 * })
 */
export async function priceCover(parameters: PriceCoverParameters): Promise<PriceCoverReturnType> {
  requireParameters(parameters, '{ design, history }')
  return describePrice(await requireSinglePlace(withSalePrice(await openStudy(getCatalogue(), parameters))))
}

/** @throws NexusError `no-result` */
export function describePrice(report: Report): PriceCoverReturnType {
  const premium = requirePremium(report)
  const { limit } = report.design
  const money = (minorUnits: bigint) => priceAmount(minorUnits, limit.decimals)
  const backtest = describeBacktest(report)
  const price = {
    sumInsuredAssets: limit.assets,
    expectedLossAssets: report.expectedLoss.assets,
    premiumAssets: premium.assets,
  }
  return {
    implausible: backtest.implausible,
    currency: limit.currency,
    sumInsured: money(limit.assets),
    expectedLoss: money(report.expectedLoss.assets),
    loadings: premium.loadings.map(({ name, assets }) => ({ name, ...money(assets) })),
    premium: money(premium.assets),
    premiumPercent: premiumPercent(premium.assets, limit.assets),
    doubts: [...backtest.doubts, ...priceDoubts(price)],
    backtest,
  }
}
