import { type Loading, type Premium, parseLoading, premiumOf } from '../backtest/premium.ts'
import type { Design } from '../design/design.ts'
import { DEFAULT_CAPITAL_PERCENT, DEFAULT_UNCERTAINTY_PERCENT } from './settings.ts'

/** Of the limit. One settlement serves all holders, so the true figure depends on the chain and on the sales. */
const GAS_PERCENT = 0.1

/** A design's loading of such a name replaces the standard line. */
const NAMES = {
  uncertainty: /^uncertainty$/i,
  'cost of capital': /^(cost of )?capital$/i,
  operators: /^operators?$/i,
  "keepers' gas": /^(keepers|(keepers['’]? )?gas)$/i,
  commission: /^commission$/i,
}
type Line = keyof typeof NAMES

export const findLoading = ({ loadings }: Design, line: Line): Loading | undefined =>
  loadings.find(({ name }) => NAMES[line].test(name.trim()))

const chooseLoading = (design: Design, line: Line, percent: number, base: 'limit' | 'premium'): Loading =>
  findLoading(design, line) ?? parseLoading(`${line}: ${percent.toFixed(6)} % of ${base}`, design.limit)

/** The loadings of a design without a technical price. */
export function listPlainLoadings(design: Design): readonly Loading[] {
  const { operatorsPercent } = design.written
  if (!operatorsPercent) return design.loadings
  return [...new Set([...design.loadings, chooseLoading(design, 'operators', operatorsPercent, 'premium')])]
}

/** @param capitalAssets the capital that is locked for this cover: its limit, or its part of a shared one. Loadings in "% of limit" are of that */
export function technicalPremium(
  design: Design,
  expectedLossAssets: bigint,
  { standardError, lockedDays }: { standardError: number; lockedDays: number },
  capitalAssets = design.limit.assets,
): Premium {
  const { pricing = {}, operatorsPercent = 0 } = design.written
  const { capitalPercent = DEFAULT_CAPITAL_PERCENT, uncertaintyPercent = DEFAULT_UNCERTAINTY_PERCENT } = pricing
  const uncertainty = chooseLoading(design, 'uncertainty', uncertaintyPercent * standardError, 'limit')
  // The standard error is a share of the cover's own limit, however little capital is locked for it.
  const { assets } = premiumOf(0n, design.limit.assets, [uncertainty])
  const standard = [
    findLoading(design, 'uncertainty') ?? { ...uncertainty, charge: { assets } },
    chooseLoading(design, 'cost of capital', (capitalPercent * lockedDays) / 365, 'limit'),
    chooseLoading(design, 'operators', operatorsPercent, 'premium'),
    chooseLoading(design, "keepers' gas", GAS_PERCENT, 'limit'),
    chooseLoading(design, 'commission', 0, 'premium'),
  ]
  return premiumOf(expectedLossAssets, capitalAssets, [...new Set([...standard, ...design.loadings])])
}
