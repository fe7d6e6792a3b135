/** A table of events says nothing of a quiet time. Without a later row, a season cannot close, and its premium returns. */
import { inputError } from '@nexus/kit/errors'
import { lookUp } from '../sheet/language.ts'
import type { Design } from './design.ts'

const EVENTS = 'events'

/** The user's own tables of events that a design reads. An answer of the USGS states itself how far it reaches. */
export function listOwnEventTables({ name, sheet, index, settings, written, station, places }: Design): string[] {
  const own = written.feed === undefined ? [station ?? places[0]?.station ?? name] : []
  const isSeries = settings.includes(`step=${EVENTS}`)
  if (sheet === undefined) return isSeries || index.model === 'storm-pressure' ? own : []
  const tables = Object.entries(sheet.variables).flatMap(([key, variable]) => {
    if (variable.calendar !== 'event' && variable.settings?.['step'] !== EVENTS && !isSeries) return []
    const table = lookUp(written.tables ?? {}, key)
    if (table === undefined) return own
    return table.feed === undefined ? [`${table.history}`] : []
  })
  return [...new Set(tables)]
}

/** Says what a design still lacks before it can be sold. It is null if the design has all that a quiet season needs. */
export function explainClosingRows(design: Design): string | null {
  const tables = listOwnEventTables(design)
  if (tables.length === 0 || design.written.closingRows) return null
  const isPressure = design.index.model === 'storm-pressure'
  const row = isPressure ? 'a row with only a time' : 'a line such as "# complete until 2030-11-30"'
  return (
    `${tables.join(', ')} is a table of events, so a season without a later row cannot close, and its premium would return. ` +
    `Have its publisher add ${row} after each season, and then add "closingRows": true to the design, or to the signal of a rail. ` +
    'For the wind of storms, the source ibtracs needs no closing rows'
  )
}

/** @throws NexusError `no-closing-rows` */
export function requireClosingRows(design: Design): void {
  const problem = explainClosingRows(design)
  if (problem !== null) throw inputError('no-closing-rows', problem)
}
