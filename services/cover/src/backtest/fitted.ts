import { WAD } from '@nexus/kit/bigint'
import type { Formula } from '@nexus/kit/formula'
import { incompleteGamma } from '../../../../oracles/models/math/gamma.ts'
import { fitGamma, type MixedGamma } from '../../../../oracles/models/spi/distribution.ts'
import { type BacktestInput, payoutOf, payoutTogether } from './backtest.ts'

const MIN_YEARS = 20
/** Points in the place of each year. A prime number, so that the strides go through all of them. */
const POINTS = 31
const STRIDES = [1, 7, 11, 13]
const TABLE = 2000

/**
 * A second opinion on the expected loss, as a share of the limit: rain that follows a gamma distribution, with the chance of none at all, in
 * place of the years themselves. It also knows years between and beyond those that were. The phases keep the order in which they were wet or
 * dry together: each year stands for the part of the distributions that its ranks say. Null for fewer than 20 years, or if nothing fits.
 */
export function fittedLoss(cover: BacktestInput): number | null {
  const { phases } = cover
  const years = (phases[0]?.seasons ?? []).flatMap((_, n) => {
    const xs = phases.flatMap(({ seasons }) => seasons[n]?.x ?? [])
    return xs.length === phases.length ? [xs] : []
  })
  if (years.length < MIN_YEARS) return null
  const quantiles = phases.map(({ formula }, i) => {
    const fitted = fitGamma(
      years.map(xs => xs[i] ?? 0n),
      formula.xDecimals,
    )
    return fitted && quantilesOf(fitted, formula)
  })
  const ranks = phases.map((_, i) => ranksOf(years.map(xs => xs[i] ?? 0n)))
  // most points are where the payout is flat
  let last = { xs: [] as readonly bigint[], share: 0 }
  const shareOf = (xs: readonly bigint[]): number => {
    if (xs.some((x, i) => x !== last.xs[i])) {
      const payouts = phases.map((phase, i) => payoutOf(phase, xs[i] ?? 0n))
      last = { xs: [...xs], share: Number(payoutTogether(cover, payouts).wad) / Number(WAD) }
    }
    return last.share
  }
  const xs = phases.map(() => 0n)
  let sum = 0
  for (let year = 0; year < years.length; year++)
    for (let point = 0; point < POINTS; point++) {
      for (let i = 0; i < phases.length; i++) {
        const within = (((point * (STRIDES[i] ?? 1)) % POINTS) + 0.5) / POINTS
        const x = quantiles[i]?.(((ranks[i]?.[year] ?? 0) + within) / years.length)
        if (x === undefined) return null
        xs[i] = x
      }
      sum += shareOf(xs)
    }
  return sum / (years.length * POINTS)
}

/** 0 for the smallest. */
function ranksOf(values: readonly bigint[]): number[] {
  const order = values
    .map((value, n) => ({ value, n }))
    .sort((a, b) => (a.value < b.value ? -1 : a.value > b.value ? 1 : 0))
  const ranks: number[] = []
  order.forEach(({ n }, rank) => {
    ranks[n] = rank
  })
  return ranks
}

/**
 * The index value that a share of all years does not exceed, from a table of the distribution. Beyond the formula's knots, all values pay the
 * same, so the search ends there. Only the entries that it visits are computed.
 */
function quantilesOf({ q, shape, scale }: MixedGamma, { knots, xDecimals }: Formula): (share: number) => bigint {
  const units = 10 ** xDecimals
  const deviation = Math.sqrt(shape) * scale
  const step = (shape * scale + 10 * deviation) / TABLE
  const shares = new Float64Array(TABLE + 1).fill(-1)
  const shareAt = (n: number): number => {
    if (shares[n] === -1) shares[n] = q + (1 - q) * incompleteGamma(shape, (n * step) / scale).lower
    return shares[n] ?? 1
  }
  const [belowAll, aboveAll] = [knots[0].x - 1n, (knots.at(-1) ?? knots[0]).x + 1n]
  const [min, max] = [Number(belowAll), Number(aboveAll)]
  // a larger share never ends its search further left
  let [maxBelow, minAbove] = [-1, 2]
  return share => {
    if (share <= q) return 0n
    if (share <= maxBelow) return belowAll
    if (share >= minAbove) return aboveAll
    let low = 0
    let high = TABLE
    while (high - low > 1) {
      const middle = (low + high) >> 1
      if (shareAt(middle) < share) low = middle
      else high = middle
      if (low * step * units > max) {
        minAbove = share
        return aboveAll
      }
      if (high < TABLE && high * step * units < min) {
        maxBelow = share
        return belowAll
      }
    }
    const [below, above] = [shareAt(low), shareAt(high)]
    const x = (low + (above > below ? (share - below) / (above - below) : 0)) * step
    return BigInt(Math.round(x * units))
  }
}
