import type { LossEstimate } from './expected-loss.ts'
import type { JointRisk } from './joint.ts'
import type { Selection } from './selection.ts'

/** What the expected loss of one place rests on. Losses are shares of its limit, to six decimals. */
export interface TechnicalPrice extends LossEstimate {
  /** In which the cover begins. */
  year: number
  /** The past years that count. */
  pastYears: number
  /** The mean payout of the latest years with a result, as they were. Null if there are too few. */
  burningCost: { last10: number | null; last20: number | null; all: number }
  trends: { variable: string; unit: string; kind: 'ratio' | 'difference'; perDecade: number; toYear: number }[]
  /** The mean payout of the past years that count, after trends and climate change. */
  moved: number
  /** If those payouts still have a trend: the years in which a past year's weight halves. */
  halfLifeYears: number | null
  lockedDays: number
  /** Null if the history has too little from before the end of sales. */
  selection: Selection | null
  /** All places of the design, and this one's part of their worst 5 % of years. */
  together: JointRisk | null
  shareOfWorstYears: number | null
}
