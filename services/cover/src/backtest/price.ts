import { inputError } from '@nexus/kit/errors'
import { missingText } from './documents/findings.ts'
import type { Premium } from './premium.ts'
import type { Report } from './report.ts'

const PPM = 1_000_000n

/** @throws NexusError `no-result` if no year of the back-test has a result */
export function requirePremium(report: Report): Premium {
  if (report.premium !== null) return report.premium
  throw inputError('no-result', `no year has a result, so there is no price: ${missingText(report).join('')}`)
}

/** A premium in per cent of the sum insured. It is rounded up to a millionth, the unit of a pool's offers. */
export const premiumPercent = (premiumAssets: bigint, sumInsuredAssets: bigint): number =>
  Number((premiumAssets * PPM + sumInsuredAssets - 1n) / sumInsuredAssets) / 10_000

/** The mean payout of the back-test's years, rounded down. */
export const burningCostAssets = ({ years, counted }: Report): bigint =>
  years.reduce((total, { payout }) => total + (payout?.assets ?? 0n), 0n) / BigInt(counted || 1)

export interface CoverPrice {
  sumInsuredAssets: bigint
  expectedLossAssets: bigint
  premiumAssets: bigint
}

/** Reasons not to sell at a price, a sentence each. */
export function priceDoubts({ sumInsuredAssets, expectedLossAssets, premiumAssets }: CoverPrice): string[] {
  if (premiumAssets >= sumInsuredAssets)
    return [
      'The premium is at least the sum insured, so a buyer can never gain. Check the payout rule and the loadings',
    ]
  if (expectedLossAssets > 0n) return []
  const price = premiumAssets === 0n ? 'the premium is 0' : 'the premium is only the loadings'
  return [
    `The expected loss is 0, so ${price}, although a future year can pay. Check the payout rule, or use a longer history`,
  ]
}
