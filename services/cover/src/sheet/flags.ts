/** Finds the columns in which a seller's own table flags its values. Only the seller knows what their marks mean. */
import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { withoutBrackets } from '../../../../oracles/shared/guards/units.ts'
import { tableText } from '../../../../oracles/shared/intake/table-text.ts'
import { readTable } from '../../../../oracles/shared/table/v2/place-column.ts'
import type { Question } from '../design/questions.ts'
import type { Past } from './past.ts'

const FLAG_COLUMN = /(?:^|[^a-z])(?:q?flags?|quality|qc)(?:$|[^a-z])/i
/** Other headers of flags, alone or with the name of the column that they are about. */
const STATUS_COLUMN =
  /(?:^|[^\p{L}])(?:status|statut|estado|qualit[eé]|qualit[aä]t|calidad|qualidade|qualifiers?|qa|valid(?:ated|ation|ity|[eé]|ado)?|verified|approved|checked)(?:$|[^\p{L}])/iu
const REMARK_COLUMN = /^(?:remar(?:k|que)s?|comments?|commentaires?|notes?|observaci[oó]n(?:es)?)$/
/** A cell that says this flags its row, whatever the header is. */
const DOUBT =
  /\b(?:missing|suspect|suspicious|estimated|interpolated|doubtful|invalid|erroneous|faulty|no data|not measured|manquante?|douteux|faltante|dudoso)\b/i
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
  return names.map(name => name.trim()).filter(name => !settings.includes(name.toLowerCase()))
}

export function warnOfUnreadFlags(bytes: Uint8Array, parts: Past['parts']): string[] {
  const plain = listPlain(parts)
  const [first] = plain
  if (first === undefined) return []
  // The cut can fall within quotes.
  const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).replaceAll('"', '')
  if (!FLAG_COLUMN.test(head)) return []
  const flags = (readTable(head)?.names ?? []).filter(name => FLAG_COLUMN.test(name))
  return listUnread(flags, plain).map(
    name =>
      `The column ${JSON.stringify(name)} is not read, so flagged values count and can pay. To make them gaps, name the mark: "variables": { "${first.name}": { "settings": { "missingIf": ${JSON.stringify(`${name}=suspect`)} } } }`,
  )
}

export interface FlagColumn {
  column: string
  /** Its different cells, the most frequent first. */
  marks: string[]
  /** It has other remarks too, which raise no doubt and are not listed. */
  hasOthers?: boolean
}

/** It is false only for a table without flags, and reads no rows. */
export function mayHaveFlags(text: string): boolean {
  const head = text.slice(0, HEAD_BYTES)
  return FLAG_COLUMN.test(head) || STATUS_COLUMN.test(head) || DOUBT.test(text)
}

/** Lists the unread columns of flags that mark some values differently from others. */
export function listUnreadFlags(bytes: Uint8Array, parts: Past['parts']): FlagColumn[] {
  const plain = listPlain(parts)
  const text = plain.length > 0 ? tableText(bytes) : ''
  if (!mayHaveFlags(text)) return []
  const { names: written = [], rows = [] } = readTable(text) ?? {}
  const names = written.map(name => name.trim())
  const bare = (name: string) => withoutBrackets(plainName(name))
  const read = plain.flatMap(({ name, reader }) => [bare(name), bare(`${reader.options['value'] ?? name}`)])
  const stemOf = (column: string) => bare(column.replace(FLAG_COLUMN, '').replace(STATUS_COLUMN, ''))
  // "http_status" and "valid_time" are no flags.
  const isNamedFlag = (column: string) =>
    FLAG_COLUMN.test(column) || (STATUS_COLUMN.test(column) && ['', 'data', 'value', ...read].includes(stemOf(column)))
  // "wind_flag" is about the column "wind", and says nothing of the rain.
  const isOfUnreadColumn = (column: string) => {
    const stem = stemOf(column)
    const isMentioned = plain.some(({ understood }) => understood.toLowerCase().includes(`, ${stem} in `))
    return (
      stem !== '' && stem !== bare(column) && names.map(bare).includes(stem) && !read.includes(stem) && !isMentioned
    )
  }
  // The reader of levels judges them by the column "quality".
  const isJudged = (column: string) =>
    bare(column) === 'quality' &&
    plain.every(({ name, reader }) => reader.adapter === 'csv' && (reader.options['quantity'] ?? name) === 'level')
  const dated = rows.filter(({ fields }) => /\d/.test(fields.join()))
  return listUnread(names, plain).flatMap((column): FlagColumn | [] => {
    if (isOfUnreadColumn(column) || isJudged(column)) return []
    const at = names.indexOf(column)
    const cells = dated.map(({ fields }) => (fields[at] ?? '').trim())
    const isNamed = isNamedFlag(column)
    if (!isNamed && !cells.some(cell => DOUBT.test(cell))) return []
    const groups = [...Map.groupBy(cells, plainName).values()].sort((a, b) => b.length - a.length)
    const marks = groups.map(([mark = '']) => mark)
    if (marks.length < 2) return []
    if (REMARK_COLUMN.test(bare(column))) {
      const usual = marks.find(mark => !DOUBT.test(mark))
      const listed = marks.filter(mark => mark === usual || DOUBT.test(mark))
      return { column, marks: listed, hasOthers: listed.length < marks.length }
    }
    // A column of numbers with the word "missing" is another measurement.
    const isFlag = isNamed || (!read.includes(bare(column)) && !marks.some(mark => /\d/.test(mark)))
    return isFlag && marks.length <= MAX_MARKS ? { column, marks } : []
  })
}

const EMPTY = '(empty)'

/** Its answer lists the good marks, and becomes the conditions of the setting `missingIf`. */
export function flagsQuestion({ column, marks, hasOthers }: FlagColumn): Question<string> {
  const shown = marks.map(mark => mark || EMPTY)
  return {
    flag: 'missingIf=',
    text: `The column ${JSON.stringify(column)} flags values as ${shown.join(', ')}, and a flagged value could pay. As a setting, missingIf=${column}!=${marks[0]} counts only those with the usual flag. Which flags are good?`,
    read(answer) {
      const good = answer.split(',').map(mark => marks[shown.map(plainName).indexOf(plainName(mark))])
      if (good.includes(undefined))
        throw inputError('usage', `expected some of ${shown.join(', ')}, with commas between them`)
      if (good.length === 1 && !hasOthers) return `${column}!=${good[0]}`
      const bad = marks.filter(mark => !good.includes(mark))
      // A condition that never holds records that all flags are good.
      return (bad.length > 0 ? bad : ['(none)']).map(mark => `${column}=${mark}`).join('; ')
    },
  }
}
