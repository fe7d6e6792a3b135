import { inLimit, type Money } from '../backtest/money.ts'
import { parsePays } from '../backtest/pays.ts'
import { dayOfYear, type Season, yearsAfter } from '../backtest/season.ts'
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

  const phasesFor = (limit: Money | null, of?: PlaceRules): DesignPhase[] =>
    phases.map((phase, n) => {
      const rules = of?.place.pays
      const own = Array.isArray(rules) ? rules[n] : rules
      const pays = ruleText(own ?? phase.pays ?? '')
      const where = of === undefined ? 'pays' : `${of.place.name}: pays`
      const readFormula = () => {
        if (pays === '') throw refuse(`${where} is missing`)
        return index && parsePays(pays, index, where)
      }
      const { limit: lower } = phase
      return {
        name: phase.name ?? `phase ${n + 1}`,
        ...times[n],
        pays,
        formula: at(of && own !== undefined ? [...of.path, 'pays'] : pathOf(n, 'pays'), readFormula),
        limit:
          lower === undefined || limit === null ? limit : at(pathOf(n, 'limit'), () => inLimit(lower, limit, 'limit')),
      } as DesignPhase
    })
  return { phases, phasesFor }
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
