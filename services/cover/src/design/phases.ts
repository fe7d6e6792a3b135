import { inLimit, type Money, parseMoney } from '../backtest/money.ts'
import { parsePays } from '../backtest/pays.ts'
import { dayOfYear, type Season, yearsAfter } from '../backtest/season.ts'
import { readPayouts, readPlacePayouts } from '../sheet/amounts.ts'
import { maxKnots } from '../sheet/long-table.ts'
import { readSheetIndex, requireFit, withPayout } from '../sheet/read.ts'
import { isSheet } from '../sheet/schema.ts'
import type { DesignIndex, DesignPhase } from './phase.ts'
import { type ReadAt, refuse } from './problems.ts'
import { ruleText, type Written, type WrittenPhase, type WrittenPlace } from './schema.ts'
import { fixedPhase, phaseAfter, type Start } from './starts.ts'

interface PhaseContext {
  /** Null if it cannot be read. */
  index: DesignIndex | null
  start: Start | null
  at: ReadAt
}

/** A place with its own rules, and where it stands in the file. */
interface PlaceRules {
  place: WrittenPlace
  path: readonly PropertyKey[]
}

/** Reads the dates of all phases; `phasesFor` also their rules, which can be those of one place. A phase with a null in it has a problem. */
export function readPhases(written: Written, { index, start, at }: PhaseContext) {
  const phases = at([], () => phasesOf(written)) ?? []
  const pathOf = (n: number, field: string) => (written.phases === undefined ? [field] : ['phases', n, field])
  const isLost = written.starts !== undefined && start === null
  const times = phases.map(({ season }, n) =>
    isLost ? null : at(pathOf(n, 'season'), () => (start ? phaseAfter(start, season) : fixedPhase(season))),
  )
  if (times.every(time => time !== null)) at(['phases'], () => requireOrder(times.map(({ season }) => season)))
  const indexes = (isSheet(written) ? phases : []).map((phase, n) =>
    at(phase.index === undefined ? ['index'] : pathOf(n, 'index'), () => {
      const own = readSheetIndex(written, phase)
      if (times[n]) requireFit(own, times[n].season)
      return own
    }),
  )

  const phasesFor = (limit: Money | null, of?: PlaceRules): DesignPhase[] =>
    phases.map((phase, n) => {
      const rules = of?.place.pays
      const own = Array.isArray(rules) ? rules[n] : rules
      const pays = ruleText(own ?? phase.pays ?? '')
      const isShared = pays !== '' && pays === ruleText(phase.pays ?? '')
      const where = of === undefined || isShared ? 'pays' : `${of.place.name}: pays`
      const { limit: lower, early = written.early === false ? false : undefined } = phase
      const max =
        lower === undefined || limit === null ? limit : at(pathOf(n, 'limit'), () => inLimit(lower, limit, 'limit'))
      const readRule = () => {
        if (pays === '') throw refuse(`${where} is missing`)
        const unit = indexes[n]?.ruleUnit ?? index
        if (unit === null || max === null) return unit && { formula: parsePays(pays, unit, where, maxKnots(written)) }
        const context = {
          index: unit,
          limit: max,
          isOpen: lower === undefined,
          place: where,
          maxKnots: maxKnots(written),
        }
        const shared = ruleText(phase.pays ?? '')
        const read = of
          ? readPlacePayouts(pays, shared, parseMoney(written.limit), context)
          : readPayouts(pays, context)
        return indexes[n] ? { ...read, ...withPayout(indexes[n], read.formula, early) } : read
      }
      return {
        name: phase.name ?? `phase ${n + 1}`,
        ...times[n],
        pays,
        ...at(of && own !== undefined ? [...of.path, 'pays'] : pathOf(n, 'pays'), readRule),
      } as DesignPhase
    })
  return { phases, phasesFor, indexes }
}

/** A cover of one phase can say its season and rule without a list. */
function phasesOf({ phases, season, pays }: Written): WrittenPhase[] {
  if (phases !== undefined && season === undefined && pays === undefined) return phases
  if (phases === undefined && season !== undefined) return [{ season, pays }]
  throw refuse(
    phases === undefined
      ? 'say when it pays: write "season" and "pays", or several of them in "phases"'
      : 'write "season" and "pays" into each of the phases, and not beside them',
  )
}

/** The first phase says to which year a season belongs; others can follow after New Year. */
function requireOrder(seasons: readonly Season[]): void {
  const starts = seasons.map(season => yearsAfter(seasons[0] ?? season, season) * 366 + dayOfYear(season))
  const early = starts.findIndex((start, n) => start < (starts[n - 1] ?? 0))
  if (early > 0)
    throw refuse(`phase ${early + 1} begins before the one above it: write the phases in the order of their dates`)
}
