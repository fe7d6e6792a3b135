/** One index from those of several gauges. */
import { add, compare, type Exact, max, multiply, ONE, subtract } from './exact.ts'
import { ANYTHING, hull, type Range } from './ranges.ts'

function median(values: readonly Exact[]): Exact {
  const sorted = [...values].sort(compare)
  return multiply(add(sorted[(sorted.length - 1) >> 1] ?? 0, sorted[sorted.length >> 1] ?? 0), ONE / 2)
}

/** Either of a pair can be the faulty one. Of more, the median counts; it never falls when one of them rises. */
export function joinGauges(indices: readonly Range[]): Range {
  if (indices.length < 3) return indices.reduce(hull, indices[0] ?? ANYTHING)
  return { low: median(indices.map(({ low }) => low)), high: median(indices.map(({ high }) => high)) }
}

/** A lone gauge counts where its fallback is certainly within the tolerance. Otherwise the two are a pair. */
export function checkLoneGauge(gauge: Range, fallback: Range, tolerance: Exact): Range {
  const distance = max(subtract(gauge.high, fallback.low), subtract(fallback.high, gauge.low))
  return compare(distance, tolerance) <= 0 ? gauge : hull(gauge, fallback)
}
