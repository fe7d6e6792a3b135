/** Finds the columns in which a seller's own table flags its values. Only the seller knows what their marks mean. */
import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { withoutBrackets } from '../../../../oracles/shared/guards/units.ts'
import { tableText } from '../../../../oracles/shared/intake/table-text.ts'
import { readTable } from '../../../../oracles/shared/table/v2/place-column.ts'
import type { Question } from '../design/questions.ts'
import type { Past } from './past.ts'

const FLAG_COLUMN = /(?:^|[^a-z])(?:q?flags?|quality|qc)(?:$|[^a-z])/i
const HEAD_BYTES = 4_096
/** A column with more different cells holds measurements, such as an air quality. */
const MAX_MARKS = 20

/** The reader of a publisher's export knows its flags. */
const listPlain = (parts: Past['parts']) =>
  parts.filter(({ reader, understood }) => reader.adapter === 'series' || /: table(?:,| of sheet)/.test(understood))

function listUnread(names: readonly string[], plain: Past['parts']): string[] {
  const settings = plain
    .flatMap(({ reader }) => Object.values(reader.options))
    .join()
    .toLowerCase()
  return names.map(name => name.trim()).filter(name => FLAG_COLUMN.test(name) && !settings.includes(name.toLowerCase()))
}

export function warnOfUnreadFlags(bytes: Uint8Array, parts: Past['parts']): string[] {
  const plain = listPlain(parts)
  const [first] = plain
  if (first === undefined) return []
  // The cut can fall within quotes.
  const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).replaceAll('"', '')
  return listUnread(readTable(head)?.names ?? [], plain).map(
    name =>
      `The column ${JSON.stringify(name)} is not read, so flagged values count and can pay. To make them gaps, name the mark: "variables": { "${first.name}": { "settings": { "missingIf": ${JSON.stringify(`${name}=suspect`)} } } }`,
  )
}

export interface FlagColumn {
  column: string
  /** Its different cells, the most frequent first. */
  marks: string[]
}

/** Lists the unread columns of flags that mark some values differently from others. */
export function listUnreadFlags(bytes: Uint8Array, parts: Past['parts']): FlagColumn[] {
  const plain = listPlain(parts)
  const text = plain.length > 0 ? tableText(bytes) : ''
  if (!FLAG_COLUMN.test(text.slice(0, HEAD_BYTES))) return []
  const { names: written = [], rows = [] } = readTable(text) ?? {}
  const names = written.map(name => name.trim())
  const bare = (name: string) => withoutBrackets(plainName(name))
  const read = plain.flatMap(({ name, reader }) => [bare(name), bare(`${reader.options['value'] ?? name}`)])
  // "wind_flag" is about the column "wind", and says nothing of the rain.
  const isOfUnreadColumn = (column: string) => {
    const stem = bare(column.replace(FLAG_COLUMN, ''))
    const isMentioned = plain.some(({ understood }) => understood.toLowerCase().includes(`, ${stem} in `))
    return stem !== '' && names.map(bare).includes(stem) && !read.includes(stem) && !isMentioned
  }
  // The reader of levels judges them by the column "quality".
  const isJudged = (column: string) =>
    bare(column) === 'quality' &&
    plain.every(({ name, reader }) => reader.adapter === 'csv' && (reader.options['quantity'] ?? name) === 'level')
  return listUnread(names, plain).flatMap(column => {
    if (isOfUnreadColumn(column) || isJudged(column)) return []
    const at = names.indexOf(column)
    const cells = rows.flatMap(({ fields }) => (/\d/.test(fields.join()) ? (fields[at] ?? '').trim() : []))
    const groups = [...Map.groupBy(cells, plainName).values()].sort((a, b) => b.length - a.length)
    return groups.length > 1 && groups.length <= MAX_MARKS ? { column, marks: groups.map(([mark = '']) => mark) } : []
  })
}

const EMPTY = '(empty)'

/** Its answer lists the good marks, and becomes the conditions of the setting `missingIf`. */
export function flagsQuestion({ column, marks }: FlagColumn): Question<string> {
  const shown = marks.map(mark => mark || EMPTY)
  return {
    flag: 'missingIf=',
    text: `The column ${JSON.stringify(column)} flags values as ${shown.join(', ')}, and a flagged value could pay. As a setting, missingIf=${column}!=${marks[0]} counts only those with the usual flag. Which flags are good?`,
    read(answer) {
      const good = answer.split(',').map(mark => marks[shown.map(plainName).indexOf(plainName(mark))])
      if (good.includes(undefined))
        throw inputError('usage', `expected some of ${shown.join(', ')}, with commas between them`)
      if (good.length === 1) return `${column}!=${good[0]}`
      const bad = marks.filter(mark => !good.includes(mark))
      // A condition that never holds records that all flags are good.
      return (bad.length > 0 ? bad : ['(none)']).map(mark => `${column}=${mark}`).join('; ')
    },
  }
}
