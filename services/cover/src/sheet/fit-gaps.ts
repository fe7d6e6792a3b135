/** Fits the rule for gaps of a new term sheet to its seasons, so that one missing value does not cancel a payout. */
import { listPeriods } from '../../../../oracles/models/expression/calendars.ts'
import type { Measured } from '../backtest/measured.ts'
import type { WrittenDesign } from '../design/schema.ts'
import { findMaxFillable, monthlyWaitDays, roundDelayUp } from './calendar.ts'
import { compile, sealed, toWindow } from './rule.ts'
import type { Sheet } from './schema.ts'
import { countFillable, MIN_SEASONS } from './seasons.ts'

/** A new design fills up to this share of a season's values, because its price counts such seasons. */
const FILLED_PERCENT = 10

/** The kind `by-share` is a phase in which that share is more than the default. */
type PhaseFill = { kind: 'by-default' | 'by-share' | 'if-stated' | 'events' } | { kind: 'never'; reason: string }

function describePhases({ cover, facts: { design } }: Measured): (PhaseFill & { name: string })[] {
  return design.phases.map(({ name, params }, n) => {
    const [rule, seasons = []] = [compile(params), cover.phases[n]?.seasons]
    const [last, variables] = [seasons.at(-1), [...rule.variables.values()]]
    const never = (reason: string) => ({ name, kind: 'never', reason }) as const
    if (last === undefined || variables.every(({ calendar }) => calendar === 'event')) return { name, kind: 'events' }
    if (rule.fillable.size === 0)
      return never('a mean cannot stand in for a spell, an extreme, a count or a yearly value')
    const window = toWindow(last)
    const counts = variables
      .filter(variable => rule.fillable.has(variable.name))
      .map(({ calendar, holidays }) => sealed(() => listPeriods(calendar, window, holidays)).length)
    if (findMaxFillable(Math.min(...counts)) < 1) return never('its season has fewer than three values')
    // A gap at the trigger needs no past. Seasons beyond the data are no history.
    const measured = seasons.filter(({ x, gap }) => x !== null || gap !== undefined)
    if (design.sheet?.gaps.fill !== 'trigger' && measured.length < MIN_SEASONS)
      return params['maxFilled']
        ? { name, kind: 'by-default' }
        : never(`its history has fewer than ${MIN_SEASONS} seasons`)
    const byDefault = countFillable(rule, window)
    if (countFillable(rule, window, { filledPercent: FILLED_PERCENT }) > byDefault) return { name, kind: 'by-share' }
    return { name, kind: byDefault > 0 ? 'by-default' : 'if-stated' }
  })
}

const CONSEQUENCE = 'If one could change the payout, only what is certain is paid, or else the premium returns'

/** Names the phases in which the model fills no gap, whatever the terms say. A fallback or a stated rule answers for them. */
export function warnOfUnfilled(measured: Measured): string[] {
  const { sheet, fallback, phases } = measured.facts.design
  if (fallback || sheet?.gaps.maxFilled !== undefined) return []
  return describePhases(measured).flatMap(phase =>
    phase.kind === 'never'
      ? `Missing values${phases.length > 1 ? ` of ${phase.name}` : ''} are never filled, because ${phase.reason}. ${CONSEQUENCE}. A "fallback" can stand in for them`
      : [],
  )
}

/**
 * Writes how many gaps a new design fills. A stated `maxFilled` replaces the default in all phases, so it is written only if the default
 * fills nothing in any of them.
 */
export function fitGaps(measured: Measured): { gaps?: Sheet['gaps']; notes: string[] } {
  const { sheet, written } = measured.facts.design
  const [phases, notes] = [describePhases(measured), warnOfUnfilled(measured)]
  if (sheet?.gaps.maxFilled !== undefined) return { notes }
  const has = (wanted: PhaseFill['kind']) => phases.some(({ kind }) => kind === wanted)
  const raised = has('by-share') && { gaps: { filledPercent: FILLED_PERCENT, ...written.gaps } }
  const short = phases.filter(({ kind }) => kind === 'if-stated').map(({ name }) => name)
  if (short.length === 0 || sheet?.gaps.minFilled !== undefined) return { ...raised, notes }
  if (has('by-default') || has('by-share'))
    return {
      ...raised,
      notes: [
        ...notes,
        `Missing values of ${short.join(', ')} are not filled, because of the few values in the season. ${CONSEQUENCE}. To fill one, write "minFilled": 1 in "gaps"`,
      ],
    }
  const filling = sheet?.gaps.fill === 'trigger' ? 'the trigger' : 'its long-term mean'
  return {
    gaps: { ...written.gaps, maxFilled: 1 },
    notes: [...notes, `One missing value in a season counts as ${filling}: "maxFilled" in "gaps" says so`],
  }
}

/** A table grows by whole periods. So `finalAfterDays` is rounded up to them, and the month that makes a value final gets time to come. */
export function fitDelay(
  design: WrittenDesign,
  variables: Sheet['variables'],
): { design: WrittenDesign; notes: string[] } {
  let fitted = design
  const notes: string[] = []
  for (const [name, { calendar, settings }] of Object.entries(variables)) {
    const stated = Number(settings?.['finalAfterDays'] ?? design.settings?.['finalAfterDays'])
    if (!(stated > 0) || design.feed) continue
    const finalAfterDays = roundDelayUp(stated, calendar)
    if (calendar === 'month')
      fitted = { ...fitted, gaps: { waitDays: monthlyWaitDays(finalAfterDays), ...fitted.gaps } }
    if (finalAfterDays <= stated) continue
    const own = fitted.variables?.[name]
    const variable = { ...own, settings: { ...own?.settings, finalAfterDays } }
    fitted = { ...fitted, variables: { ...fitted.variables, [name]: variable } }
    notes.push(`finalAfterDays of ${name} is raised to ${finalAfterDays}, because its table grows by the ${calendar}`)
  }
  return { design: fitted, notes }
}
