/** Keeps a trend that chance explains from taking the expected loss out of a new design. */
import type { Report } from '../backtest/report.ts'
import type { WrittenDesign } from '../design/schema.ts'

/** With less than this share of what the past years paid, the loss counts as removed. */
const MIN_KEPT_SHARE = 1 / 3

export const CHANCE_TREND =
  'A trend that chance can explain would remove most of the expected loss, so the design has "detrend": false. Remove that only if you know that the trend is real'

/**
 * The price follows weak trends too, and one that leads away from the trigger can make a cover look free.
 * @param reports of the design's places, at their technical price
 * @returns the design with `"detrend": false` if that has happened to the places together, and otherwise the same object
 */
export function withoutChanceTrend(design: WrittenDesign, reports: readonly Report[]): WrittenDesign {
  const { detrend, climateChange, pricing } = design
  if ((detrend ?? climateChange ?? pricing?.fromYear ?? pricing?.years) !== undefined) return design
  const prices = reports.flatMap(({ price }) => price ?? [])
  const isClear = reports.some(({ trends }) => trends.some(trend => trend?.isSignificant))
  if (isClear || !prices.some(({ trends }) => trends.length > 0)) return design
  const expected = prices.reduce((sum, { expectedLoss }) => sum + expectedLoss, 0)
  const paid = prices.reduce((sum, { burningCost }) => sum + burningCost.all, 0)
  return expected < MIN_KEPT_SHARE * paid ? { ...design, detrend: false } : design
}
