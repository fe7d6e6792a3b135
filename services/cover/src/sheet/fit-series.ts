/** Makes a term sheet of a new design on the model `series`, wherever the language suffices. */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { refuse } from '../design/problems.ts'
import type { WrittenDesign } from '../design/schema.ts'
import { usualBounds } from './bounds.ts'
import {
  canFill,
  longerSeasonText,
  monthlyWaitDays,
  roundDelayUp,
  withWholeWeekPhases,
  withWholeWeeks,
} from './calendar.ts'
import { isUnanswered, requireCalendarSaid } from './doubts.ts'
import { type Fitted, fitSheet, trySheet } from './fit-history.ts'
import type { Variable } from './schema.ts'
import { findObstacle, gapsOfSeries } from './series-index.ts'
import { findVariable } from './variables.ts'

type Past = Parameters<typeof trySheet>[1]

/** @param name of its variable. A design that cannot be a term sheet comes back as it is, with the reason */
export async function fitSeries(written: WrittenDesign, name: string, past: Past): Promise<Fitted> {
  await requireCalendarSaid(written, past.bytes)
  try {
    return await convert(written, name, past)
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input || isUnanswered(error)) throw error
    // The model series would misread these times too.
    if (error.code === 'ambiguous-column' && error.details['param'] === 'time') throw error
    const note = `This design is no term sheet, so it pays nothing early, and a season with gaps may have no result (${error.message})`
    return { design: written, notes: [note] }
  }
}

async function convert(written: WrittenDesign, name: string, past: Past): Promise<Fitted> {
  const { settings: all = {}, season } = written
  const obstacle = findObstacle(all)
  if (obstacle) throw refuse(`only the model series can use this "${obstacle}"`)
  const { by = 'day', ...settings } = all
  const { unit } = settings
  const declare = (calendar: string): WrittenDesign => {
    const own: Variable = { ...(unit !== undefined && { unit: `${unit}` }), calendar }
    const { min, max } = { ...usualBounds(findVariable(name, { [name]: own }) ?? own), ...settings }
    if (min === undefined || max === undefined) throw refuse('it needs the bounds min= and max=')
    const variables = { [name]: { ...own, min: `${min}`, max: `${max}`, format: 'series' } }
    // A named source states its own delay.
    const wait = calendar === 'month' &&
      !written.feed && { waitDays: monthlyWaitDays(roundDelayUp(Number(settings['finalAfterDays']) || 0, calendar)) }
    return { ...written, settings, variables, gaps: { ...gapsOfSeries(settings), ...wait } }
  }
  const tried = await trySheet(declare(by === 'value' ? 'day' : `${by}`), past)
  const calendar = `${tried.design.variables?.[name]?.calendar}`
  const design = declare(calendar)
  if (!canFill(all['maxMissing'], calendar, design))
    throw refuse('only the model series can leave out half of a season or more: lower "maxMissing"')
  if (calendar === 'week' && design.phases) design.phases = withWholeWeekPhases(design.phases)
  const whole = calendar === 'week' && season !== undefined ? withWholeWeeks(`${season}`) : season
  const fitted = await fitSheet(whole === season ? design : { ...design, season: whole }, past)
  return { ...fitted, notes: fitted.notes.concat(whole === season ? [] : longerSeasonText(`${whole}`)) }
}
