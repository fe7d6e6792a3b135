/** The method of the technical price, for one region and one year. The price for sale and each replayed one take these same steps. */
import type { Design } from '../design/design.ts'
import { phaseIndex } from '../design/phase.ts'
import { estimateLoss } from './expected-loss.ts'
import { type Climate, type PhaseMove, planMoves } from './moves.ts'
import { findBorrowedShares } from './neighbours.ts'
import type { PhasePast, Plan } from './phase-past.ts'
import type { PricingSettings } from './settings.ts'
import { canSmooth, createPayer, findStep, hasPointMass, type Risk, type RiskPhase } from './simulate.ts'
import type { Yearly } from './statistics.ts'
import { findHalfLife, INDEX_CREDIT, moveValue } from './trend.ts'
import { weighYears } from './weights.ts'

export interface PlacePast {
  design: Design
  phases: readonly PhasePast[]
}

export interface Basis extends Climate {
  /** Only earlier years count. Null: all do. */
  before: number | null
  settings: PricingSettings
}

const counted = (values: Yearly, { before, settings: { fromYear = 0 } }: Basis): Yearly =>
  new Map([...values].filter(([year]) => year >= fromYear && year < (before ?? Infinity)))

/** Places share a trend or their weather only for the same index on the same days. */
function phaseKey({ phases }: Design, n: number): string {
  const phase = phases[n]
  return `${n} ${phase?.when} ${phase?.params['expression']} ${phase?.formula.xDecimals}`
}

/** The first step, after which each place measures its moved weather. */
export function planRegion(places: readonly PlacePast[], basis: Basis): Plan[] {
  const plans = places.map(({ phases }) => ({ before: basis.before, moves: phases.map((): PhaseMove[] => []) }))
  const variables = places.flatMap(({ design, phases }, place) =>
    phases.flatMap((phase, n) =>
      phase.variables.map(variable => ({
        ...variable,
        levels: counted(variable.levels, basis),
        wetShares: counted(variable.wetShares ?? new Map(), basis),
        key: `${n} ${design.phases[n]?.when} ${variable.name} ${variable.unit}`,
        moves: plans[place]?.moves[n],
      })),
    ),
  )
  for (const same of Map.groupBy(variables, ({ key }) => key).values())
    for (const [n, move] of planMoves(same, basis).entries()) if (move) same[n]?.moves?.push(move)
  return plans
}

export interface MovedPlace extends PlacePast {
  moves: Plan['moves']
  moved: readonly (Yearly | null)[]
}

/** A place's cover with these indexes. */
export const toCover = ({ phases, combination, limit }: Design, indexes: readonly Yearly[]) => ({
  combination,
  phases: phases.map(
    (phase, n): RiskPhase => ({
      formula: phase.formula,
      shareOfLimit: Number(phase.limit.assets) / Number(limit.assets),
      indexes: indexes[n] ?? new Map(),
    }),
  ),
})

/** What the steps have found for one phase at one place. */
interface Draft {
  key: string
  unit: string
  hasEvents: boolean
  phase: RiskPhase
  moves: PhaseMove[]
}

/** Null for a place without a year that counts. */
export function priceRegion(places: readonly MovedPlace[], basis: Basis) {
  const { settings } = basis
  const drafts = places.map(({ design, phases, moves, moved }) => {
    // A season can lose its index by the move. It then counts as it was.
    const indexes = phases.map((phase, n) =>
      counted(new Map([...phase.indexes].map(([year, x]) => [year, moved[n]?.get(year) ?? x])), basis),
    )
    return toCover(design, indexes).phases.map(
      (phase, n): Draft => ({
        key: phaseKey(design, n),
        unit: phaseIndex(design, design.phases[n]).unit,
        hasEvents: phases[n]?.hasEvents ?? false,
        // The slightest trend parts equal values, so they are counted as they were.
        phase: {
          ...phase,
          hasPointMass: hasPointMass(counted(phases[n]?.indexes ?? phase.indexes, basis)),
          ...(phases[n]?.shifted && { shifted: phases[n].shifted }),
        },
        moves: [...(moves[n] ?? [])],
      }),
    )
  })
  // Shifted seasons already have the storms of the neighbours, and all places must weigh them alike.
  const measured = drafts.flat().filter(({ phase }) => phase.indexes.size > 0 && !phase.shifted)
  for (const same of Map.groupBy(measured, ({ key }) => key).values()) {
    if (basis.detrend !== false) followIndexTrends(same, basis)
    if (settings.neighbours !== false) borrowWeather(same.map(({ phase }) => phase))
  }
  return places.map(({ design }, n) => {
    const own = drafts[n] ?? []
    const risk = toRisk({ combination: design.combination, phases: own.map(({ phase }) => phase) }, settings)
    if (![...risk.weights.values()].some(weight => weight > 0)) return null
    const moves = own.map(draft => draft.moves)
    // Recent weights widen the error by themselves.
    const leverage =
      risk.halfLifeYears === null ? Math.max(0, ...moves.flat().map(({ trend }) => trend?.leverage ?? 0)) : 0
    const estimate = estimateLoss(risk, settings)
    return { risk, moves, estimate: { ...estimate, standardError: estimate.standardError * Math.sqrt(1 + leverage) } }
  })
}

const INDEX = 'the index'

/** Spells and extremes can change while the mean does not, so an index can still have a trend after its variables have moved. */
function followIndexTrends(drafts: readonly Draft[], basis: Basis): void {
  const smooth = drafts.filter(({ phase, hasEvents }) => !hasEvents && !phase.hasPointMass && canSmooth(phase.indexes))
  const variables = smooth.map(({ phase: { indexes }, unit }) => ({
    name: INDEX,
    unit,
    hasNegatives: [...indexes.values()].some(index => index < 0),
    levels: indexes,
  }))
  const moves = planMoves(
    variables,
    { year: basis.year, detrend: undefined, kind: undefined, shifts: [] },
    INDEX_CREDIT,
  )
  for (const [n, { phase, moves: own }] of smooth.entries()) {
    const move = moves[n]
    if (!move?.trend) continue
    const { trend } = move
    const step = findStep(phase.indexes)
    phase.indexes = new Map(
      [...phase.indexes].map(([year, x]) => [year, step * Math.round(moveValue(trend, year, x) / step)]),
    )
    const scale = 10 ** phase.formula.xDecimals
    own.push({ ...move, trend: { ...trend, level: trend.level / scale, slope: trend.slope / scale } })
  }
  for (const draft of drafts) if (!smooth.includes(draft)) draft.phase.halfLifeYears = findHalfLife(draft.phase.indexes)
}

function borrowWeather(phases: readonly RiskPhase[]): void {
  const region = phases.map(({ indexes }) => indexes)
  const shares = findBorrowedShares(region)
  for (const [position, phase] of phases.entries()) {
    const share = shares[position] ?? 0
    if (share > 0) phase.borrowed = { share, region, position }
  }
}

/** With fewer common years, a phase counts at its mean payout where it has no index. */
const MIN_COMMON_YEARS = 10

function toRisk(cover: Pick<Risk, 'phases' | 'combination'>, settings: PricingSettings): Risk {
  const { phases } = cover
  const all = [...new Set(phases.flatMap(({ indexes }) => [...indexes.keys()]))].sort((a, b) => a - b)
  const common = all.filter(year => phases.every(({ indexes }) => indexes.has(year)))
  const years = common.length >= Math.min(MIN_COMMON_YEARS, all.length / 2) ? common : all
  const pay = createPayer(cover)
  const halfLives = phases.flatMap(({ halfLifeYears }) => halfLifeYears ?? [])
  const halfLifeYears = halfLives.length === 0 ? null : Math.min(...halfLives)
  return {
    ...cover,
    payouts: new Map(years.map(year => [year, pay({ year, partner: year })])),
    weights: weighYears(years, settings, halfLifeYears),
    halfLifeYears,
  }
}
