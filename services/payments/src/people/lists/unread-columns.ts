import { excerpt } from '@nexus/kit/refusal'
import { formatLines } from '@nexus/kit/tables/bad-rows'
import { findLabels } from '@nexus/kit/tables/header-words'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import type { Template } from '../../formats/template.ts'
import { type Header, NAME_PARTS } from './header.ts'
import { readListRecords } from './records.ts'
import { usedColumns } from './settle-columns.ts'

/** What Kobo and ODK add to each submission. */
const METADATA =
  /^(_|meta[-/]|(SubmissionDate|Submitter(ID|Name)|Attachments(Present|Expected)|DeviceID|Edits|FormVersion|KEY)$)/

/** Names the columns that have content and are not read. @param reviewed the columns that can hold a row */
export function warnOfUnread(
  text: string,
  header: Header,
  template: Template,
  reviewed: readonly number[],
): ListWarning[] {
  const { names, places, headerLine } = header
  const used = usedColumns(template).flatMap(column =>
    column === 'currency' || column === 'country' ? places[column] : places[column].slice(0, 1),
  )
  const known = new Set([
    ...used,
    ...reviewed,
    ...findLabels(names, header.answers.ignoreColumn ?? []),
    ...names.keys().filter(place => METADATA.test(names[place] ?? '')),
  ])
  const unread = new Set<number>()
  readListRecords(text, header, (fields, line) => {
    if (line <= headerLine) return
    for (let place = 0; place < fields.length; place++)
      if (!known.has(place) && fields[place]?.trim()) unread.add(place)
  })
  if (unread.size === 0) return []
  const labels = [...unread]
    .sort((a, b) => a - b)
    .map(place => (names[place] ? `"${excerpt(names[place])}"` : `${place + 1} (no header)`))
  const subject = labels.length === 1 ? `the column ${labels[0]} is` : `the columns ${labels.join(', ')} are`
  const hasNames = (['name', ...NAME_PARTS] as const).some(column => places[column].length > 0)
  const advice = hasNames
    ? ''
    : '. No names were found, so nobody is checked by name: if a column has them, call it "name"'
  return [{ code: 'unread-column', message: `${subject} not read${advice}` }]
}

/** Names the lines that count as notes below the table, although their words are unknown. */
export const warnOfSkipped = (lines: readonly number[]): ListWarning[] =>
  lines.length === 0
    ? []
    : [{ code: 'skipped-lines', message: `these lines name no number, and count as no row: ${formatLines(lines)}` }]
