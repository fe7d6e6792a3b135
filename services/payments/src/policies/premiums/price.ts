import { premiumOf, subsidyOf } from '@nexus/cover/onchain/pools/shares'
import { scaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '../../formats/currency.ts'

const ONE_BPS = 10_000n
const ONE_PPM = 1_000_000n

interface Priced {
  premiumPpm: number
  subsidy: { bps: number } | null
}

/** What the pool takes from the buyer for a sum insured. */
export function priceInAssets({ premiumPpm, subsidy }: Priced, sumAssets: bigint): bigint {
  const premium = premiumOf(sumAssets, BigInt(premiumPpm))
  return premium - subsidyOf(premium, subsidy?.bps ?? 0)
}

export interface Conversion {
  currency: string
  /** Units of the currency for one token, such as "129.50". */
  rate: string
  assetDecimals: number
  /** The provider takes multiples of this, in the currency's smallest unit. */
  step: bigint
}

const divideUp = (a: bigint, b: bigint) => (a + b - 1n) / b

/** The buyer's part of the premium in the currency, rounded up to a multiple of `step`. */
export function priceInAmount(offer: Priced, sumAmount: bigint, step: bigint): bigint {
  const share = BigInt(offer.premiumPpm) * (ONE_BPS - BigInt(offer.subsidy?.bps ?? 0))
  return divideUp(sumAmount * share, ONE_PPM * ONE_BPS * step) * step
}

/**
 * INV-PREM-2. The price is the buyer's part of the premium of the sum that she named, rounded up to the provider's step. The sum in tokens
 * is rounded up to their base unit, at the seller's cost: 5 % of 10,000 must be 500 at every rate.
 */
export function quote(offer: Priced, sumAmount: bigint, { currency, rate, assetDecimals, step }: Conversion) {
  const amountPerToken = scaleDecimal(rate, 18) * 10n ** BigInt(currencyDecimals(currency))
  const sumAssets = divideUp(sumAmount * 10n ** BigInt(assetDecimals + 18), amountPerToken)
  const priceAmount = priceInAmount(offer, sumAmount, step)
  return { sumAssets, priceAssets: priceInAssets(offer, sumAssets), priceAmount }
}
