import { inputError } from '@nexus/kit/errors'
import type { DesignPhase } from '../design/phase.ts'
import { missingText } from './documents/findings.ts'
import { type Loading, type Premium, premiumOf } from './premium.ts'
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

export interface PhasePrice {
  sumInsuredAssets: bigint
  expectedLossAssets: bigint
  premiumAssets: bigint
}

/**
 * The price of each phase as a cover of its own, from the same years as the whole cover. The phases share each fixed loading by their
 * sums insured. A cover of one phase has the premium of its report.
 * @throws NexusError `no-result`; `shared-limit` if separate phases would pay more than the design
 */
export function pricePhases(report: Report): { phase: DesignPhase; price: PhasePrice }[] {
  requirePremium(report)
  const { phases, combination, limit, loadings } = report.design
  const total = phases.reduce((sum, phase) => sum + phase.limit.assets, 0n)
  if (total > limit.assets || (phases.length > 1 && combination !== 'sum'))
    throw inputError(
      'shared-limit',
      `a pool pays each phase by itself, which can be more than "${report.design.name}" pays: give each phase a "limit" so that they add up to at most the limit of the cover, and leave out "combine"`,
    )
  const years = report.years.filter(({ payout }) => payout !== null)
  return phases.map((phase, n) => {
    const sumInsuredAssets = phase.limit.assets
    const paid = years.reduce((sum, year) => sum + (year.phases[n]?.payout?.assets ?? 0n), 0n)
    const expectedLossAssets = paid / BigInt(years.length)
    const shared = loadings.map(
      ({ name, charge }): Loading => ({
        name,
        charge: 'assets' in charge ? { assets: (charge.assets * sumInsuredAssets + total - 1n) / total } : charge,
      }),
    )
    const premiumAssets = premiumOf(expectedLossAssets, sumInsuredAssets, shared).assets
    return { phase, price: { sumInsuredAssets, expectedLossAssets, premiumAssets } }
  })
}

/** Reasons not to sell at a price, a sentence each. */
export function priceDoubts({ sumInsuredAssets, expectedLossAssets, premiumAssets }: PhasePrice): string[] {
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
