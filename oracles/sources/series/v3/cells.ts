import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { type Condition, holds } from '../conditions.ts'
import type { Row } from '../rows.ts'
import { type Cell as BareCell, refuse } from '../values.ts'
import { type Document, readDocument } from './document.ts'
import { isUnfinished } from './fhir.ts'
import type { Settings } from './settings.ts'
import { timeFields, timeJoiner } from './times.ts'

export interface Cell extends BareCell {
  /** The one that has the value. */
  field: string
}

/** The values that the settings ask for, as they stand in their rows. @throws Refusal */
export function readCells(bytes: Uint8Array, settings: Settings): { document: Document; cells: readonly Cell[] } {
  const { time, members, place, where, expects, missingIf, quality } = settings
  const values = members ?? [settings.value]
  const asked = [...where, ...expects, ...missingIf].filter(({ isNot }) => !isNot).map(({ name }) => name)
  const document = readDocument(bytes, {
    rows: settings.rows,
    needed: [...(time ?? []), ...values, place, quality, ...asked].filter(name => name !== ''),
    isHeader: names => time !== null || timeFields(names) !== null,
  })
  if (document.rows.length === 0) return { document, cells: [] }
  const times = time ?? timeFields(document.names)
  if (times === null)
    throw new Refusal('missing-param', 'no field is called date or time: say with time= which one it is', {
      param: 'time',
    })
  const joinTime = timeJoiner(times)
  const cells = document.rows
    .filter(row => where.every(condition => holds(condition, row)))
    .flatMap((row): Cell[] => {
      const wrong = expects.find(condition => !holds(condition, row))
      if (wrong !== undefined) throw unexpected(row, wrong)
      const date = joinTime(times.map(name => textOf(row, name)))
      if (date === '') return []
      const isMissing = isUnfinished(row) || missingIf.some(condition => holds(condition, row))
      return values.map(field => ({
        row,
        line: row.line,
        date,
        field,
        value: isMissing ? '' : textOf(row, field),
        place: members !== null ? field : place === '' ? '' : textOf(row, place),
      }))
    })
  return { document, cells }
}

/** @throws Refusal `no-field` */
export function textOf(row: Row, name: string): string {
  const text = row.cell(name)
  if (text === null) throw refuse(row, 'no-field', `there is no field "${excerpt(name)}" any more`)
  return text
}

const unexpected = (row: Row, { name, text, isNot }: Condition) =>
  refuse(
    row,
    'source-changed',
    `${excerpt(name)} is "${excerpt(row.cell(name) ?? '')}", and the description of this source expects ${isNot ? 'anything else' : `"${excerpt(text)}"`}`,
  )
