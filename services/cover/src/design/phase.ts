import type { Formula } from '@nexus/kit/formula'
import type { Money } from '../backtest/money.ts'
import type { IndexUnit } from '../backtest/pays.ts'
import type { Season } from '../backtest/season.ts'

/** The index of a phase: a model with its parameters, or the rain of the whole phase. */
export interface DesignIndex extends IndexUnit {
  /** Null: the rain of all days of the phase. */
  model: string | null
  title: string
}

export interface DesignPhase {
  name: string
  /** The days that its index needs. */
  season: Season
  /** When it counts, in words. */
  when: string
  /** Of the model, beside the settings of the design. */
  params: Readonly<Record<string, string>>
  /** As it was written. */
  pays: string
  /** That of a term sheet can have more knots than a contract holds: see `asSold`. */
  formula: Formula
  /** The most that this phase pays. */
  limit: Money
  /** In a term sheet, each phase has an index of its own. */
  index?: DesignIndex
  /** Only if the design states it. */
  peril?: string
  /** It pays as soon as a payout is certain. */
  isEarly?: boolean
  /** The fallback has one of its variables. Only a back-test knows that. */
  hasFallback?: boolean
}

export const phaseIndex = (
  design: { index: DesignIndex },
  phase: Pick<DesignPhase, 'index'> | undefined,
): DesignIndex => phase?.index ?? design.index
