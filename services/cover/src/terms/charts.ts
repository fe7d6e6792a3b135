/** Chooses the charts of a cover, and the one against which its payout is drawn. */
import type { ProgressLine } from '@nexus/evidence/progress/format'
import { INDEX, listQuantities, type Quantity } from '@nexus/evidence/progress/quantities'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import { findTable } from '../sheet/feed-words.ts'
import { triggerOf } from './threshold.ts'

export type Measured = Quantity & ProgressLine

export interface CoverCharts {
  charts: Measured[]
  /** The chart that `formula` applies to. Undefined if none of the lines can be compared with it. */
  paying: Measured | undefined
  /** The cover's own, or the long table that its feed applies first. */
  formula: Formula
  /** The side of the trigger that pays. Null if both do. */
  side: 'above' | 'below' | null
  index: Measured | undefined
  /** What the sources report, whether it has a chart or not. */
  signals: Measured[]
}

const SIDES = { above: 'above', from: 'above', below: 'below', 'up-to': 'below', other: null } as const

/** @throws Refusal for a wrong expression */
export function chooseCharts(
  terms: { feed: FeedSpec; formula: Formula; hasOwnWindows: boolean },
  lines: readonly ProgressLine[],
): CoverCharts {
  const { feed, hasOwnWindows } = terms
  const table = feed.model === 'expression' && !hasOwnWindows ? findTable(feed.params) : null
  const formula = table?.formula ?? terms.formula
  const side = SIDES[triggerOf(formula).kind]
  const all = listQuantities(feed, hasOwnWindows).flatMap(quantity => {
    const line = lines.find(({ key, points }) => key === quantity.key && points.some(([, value]) => value !== null))
    return line ? { ...quantity, ...line } : []
  })
  const index = all.find(({ key }) => key === INDEX)
  const conditions = all.filter(one => one.conditions.length > 0)
  // One value above a trigger settles a maximum, but one value below it says nothing.
  const deciding = side && all.find(({ extreme }) => extreme === (side === 'above' ? 'max' : 'min'))
  const paying = index?.isYesOrNo && conditions.length > 0 ? undefined : (deciding ?? index)
  const signals = all.filter(({ isSignal }) => isSignal)
  const charts = [...(paying ? [paying] : []), ...conditions]
  return { charts: charts.length > 0 ? [...new Set(charts)] : signals, paying, formula, side, index, signals }
}
