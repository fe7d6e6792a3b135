import type { Offer } from './premiums/offer.ts'
import type { Sale } from './premiums/sale-types.ts'

const PPM_BPS = 1_000_000n * 10_000n

/** The sponsor's part in her currency, rounded down. The gross premium is the sum of both parts. */
export function splitPremium(
  { premiumPpm, subsidy }: Pick<Offer, 'premiumPpm' | 'subsidy'>,
  { sumAmount, priceAmount }: Pick<Sale, 'sumAmount' | 'priceAmount'>,
): { grossAmount: bigint; subsidyAmount: bigint } {
  const subsidyAmount = (sumAmount * BigInt(premiumPpm) * BigInt(subsidy?.bps ?? 0)) / PPM_BPS
  return { grossAmount: priceAmount + subsidyAmount, subsidyAmount }
}
