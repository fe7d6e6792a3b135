/** How an officer corrects an uploaded list, of payments or of members. */
import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import type { Reading } from '@nexus/kit/tables/question'
import { COLUMNS, type Column, wordOf } from '../../people/lists/columns.ts'
import type { Mapping } from '../../people/lists/header.ts'
import { type Correction, release } from '../../people/lists/people-table.ts'
import type { Problem } from '../../people/lists/problem.ts'
import { button, choiceButton, hidden, type Submission } from '../forms.ts'
import { type Answers, type List, listPath } from '../lists.ts'
import { type Content, capital, card, count, facts, folded, link, quiet, table, text, when } from '../parts.ts'
import type { Visit } from '../routes.ts'
import { decimalsForm, harmlessForm } from './list-questions.ts'
import { groupsForm } from './list-reading.ts'

interface Edit {
  /** For the access log. */
  what: string
  changes: Partial<Answers>
}

/** A cell to type into. The form also says what it held, so that only changes count. */
export const cellInput = (row: number, column: Column, value: string): Content =>
  html`${hidden(`was.${row}.${column}`, value)}<input name="cell.${row}.${column}" value="${value}" aria-label="${capital(wordOf(column))} in row ${row}" type="text" dir="auto" autocomplete="off">`

/** What a held row says, and the box by which the officer lets it count. */
export const releaseInput = (forms: Visit['forms'], row: number, remark: string): Content => [
  html`<small>${text(remark)}</small>`,
  forms.checkbox(`release.${row}`, html`It is right<span class="unseen">: release row ${row}</span>`),
]

export const readCorrections = (sent: Submission): Correction[] =>
  [...sent.fields.keys()].flatMap(name => {
    const [, row, named] = /^cell\.([1-9]\d{0,8})\.(\w+)$/.exec(name) ?? []
    const column = COLUMNS.find(one => one === named)
    const isChanged = sent.fields.get(name) !== sent.fields.get(`was.${row}.${column}`)
    return column && isChanged ? [{ row: Number(row), column, value: sent.text(name) }] : []
  })

export const rowsText = (rows: readonly number[]): string =>
  `${rows.length === 1 ? 'row' : 'rows'} ${[...new Set(rows)].join(', ')}`

/** What was typed or ticked beside the problems, or null. */
export function readCellChanges(sent: Submission, list: List): Edit | null {
  const ticked = (box: string) =>
    [...sent.fields.keys()].flatMap(name => new RegExp(`^${box}\\.(\\d{1,9})$`).exec(name)?.slice(1).map(Number) ?? [])
  const corrections = [...readCorrections(sent), ...ticked('release').map(release)]
  const out = ticked('out')
  const rows = [...corrections.map(({ row }) => row), ...out]
  if (rows.length === 0) return null
  const leftOut = [...new Set([...list.answers.leftOut, ...out])]
  return { what: `changed ${rowsText(rows)}`, changes: { corrections, leftOut } }
}

/** Reads the form "Change another row". @throws NexusError `bad-row`, `missing` */
export function readRowChange(sent: Submission, list: List, hasRow: (row: number) => boolean): Edit {
  if (!/^[1-9]\d{0,8}$/.test(sent.text('row'))) throw inputError('bad-row', 'enter the number of a row, such as 12')
  const row = Number(sent.text('row'))
  if (!hasRow(row)) throw inputError('bad-row', `the list has no row ${row} with a person`)
  const column = sent.oneOf('column', [...COLUMNS, 'out'], 'what changes')
  const changes =
    column === 'out'
      ? { leftOut: [...new Set([...list.answers.leftOut, row])] }
      : { corrections: [{ row, column, value: sent.required('value', 'the new value') }] }
  return { what: `changed row ${row}`, changes }
}

/** The list with one row as the file has it. */
export function withoutChanges<T extends List>(list: T, row: number): T {
  const corrections = list.answers.corrections.filter(one => one.row !== row)
  const leftOut = list.answers.leftOut.filter(one => one !== row)
  return { ...list, answers: { ...list.answers, corrections, leftOut } }
}

export function changesCard(
  visit: Visit,
  list: List,
  columns: Mapping,
  editable: readonly Column[],
  held: readonly Problem[],
  reading: Reading,
): Content {
  const { forms } = visit
  const path = listPath(list)
  const { corrections, leftOut } = list.answers
  const fields = editable.map(one => [one, capital(wordOf(one))] as const)
  const made = [
    ...corrections.map(({ row, column, value }) => ({ row, change: `${capital(wordOf(column))}: ${value}` })),
    ...leftOut.map(row => ({ row, change: 'Left out' })),
  ].sort((a, b) => a.row - b.row)
  const undo = table(
    'Your changes',
    [
      { title: 'Row', kind: 'labelled', cell: ({ row }) => row },
      { title: 'Change', kind: 'lead', cell: ({ change }) => text(change) },
      { title: 'Action', kind: 'side', cell: ({ row }) => choiceButton('row', `${row}`, 'Undo', `row ${row}`) },
    ],
    made,
  )
  return card('More', [
    when(made.length, () => folded(`${count(made.length, 'change')} to the file`, forms.form(`${path}/undo`, undo))),
    folded(
      'Change another row',
      forms.form(
        `${path}/row`,
        html`<div class="inline">${forms.field('row', 'Row')}${forms.select('column', 'What changes', [...fields, ['out', 'Leave the row out']])}${forms.field('value', 'New value', { isOptional: true })}${button('Change')}</div>`,
      ),
    ),
    folded('Columns that were read', [
      facts(
        ...COLUMNS.map(
          one => columns[one] !== undefined && ([capital(wordOf(one)), text(columns[one] ?? '')] as const),
        ),
      ),
      html`<p>${link(`${path}/columns`, 'Choose other columns')}</p>`,
    ]),
    harmlessForm(visit, list, held),
    groupsForm(visit, list, reading),
    decimalsForm(visit, list),
    discardForm(forms, list),
  ])
}

export const discardForm = (forms: Visit['forms'], list: List): Content =>
  folded(
    'Discard this list',
    forms.form(
      `${listPath(list)}/discard`,
      quiet(`${list.answers.sale ? 'Policies' : 'Imports'} made of it stay.`),
      button('Discard'),
    ),
  )
