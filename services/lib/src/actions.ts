/** The part of the SDK that is the same in Node and in browsers. */

// Errors
export { NexusError } from '@nexus/kit/errors'
// Pricing
export {
  type BacktestCoverErrorCode,
  type BacktestCoverParameters,
  type BacktestCoverReturnType,
  backtestCover,
} from './actions/backtest-cover.ts'
export {
  type BacktestPortfolioErrorCode,
  type BacktestPortfolioParameters,
  type BacktestPortfolioReturnType,
  backtestPortfolio,
} from './actions/backtest-portfolio.ts'
export {
  type CreateOffersErrorCode,
  type CreateOffersParameters,
  type CreateOffersReturnType,
  createOffers,
} from './actions/create-offers.ts'
export {
  type PriceCoverErrorCode,
  type PriceCoverParameters,
  type PriceCoverReturnType,
  priceCover,
} from './actions/price-cover.ts'
export { type ChainErrorCode, isNexusError, isRevert, type RevertError, type SendErrorCode } from './errors.ts'

// Pools and covers

// Payouts
export type { PaidCover, PaidReading, PayoutDescription } from '@nexus/payout/reconstruct/describe'
export {
  type CheckPayoutErrorCode,
  type CheckPayoutParameters,
  type CheckPayoutReturnType,
  checkPayout,
  type PayoutStep,
} from './actions/check-payout.ts'

// Governance

// Funding rounds

// Contracts
export type { Manifest } from '@nexus/chain/manifest'
export { parseManifest } from './actions/parse-manifest.ts'
export { sendPrepared } from './write.ts'
