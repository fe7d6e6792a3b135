/** A list before it is submitted: its problems, which the officer corrects in place. */

import { hash } from 'node:crypto'
import { html } from '@nexus/evidence/aep/html'
import { inputError } from '@nexus/kit/errors'
import { moneyText } from '../../currency.ts'
import type { ListImported } from '../../import-list.ts'
import { importOf } from '../../ledger.ts'
import { checkLimits } from '../../limits.ts'
import { COLUMNS, type Column, columnsOf, wordOf } from '../../lists/columns.ts'
import { type Problem, targetColumn } from '../../people.ts'
import type { Correction } from '../../people-table.ts'
import { differencesText } from '../../register/compare.ts'
import type { Repeat } from '../../repeats.ts'
import { screenImport } from '../../screen-import.ts'
import { button, choiceButton, hidden, type Submission } from '../forms.ts'
import type { Page } from '../layout.ts'
import {
  type Answers,
  askColumns,
  changeList,
  discardList,
  hasNewerList,
  hasRow,
  type List,
  previewList,
  readList,
  requireProvider,
  submitList,
  tryList,
} from '../lists.ts'
import { pageWords } from '../messages.ts'
import {
  actions,
  type Content,
  capital,
  card,
  count,
  facts,
  figures,
  folded,
  link,
  note,
  PAGE_ROWS,
  paginate,
  people,
  quiet,
  table,
  text,
  when,
} from '../parts.ts'
import { describeFailure, type Outcome, type Routes, readNumber, type Visit } from '../routes.ts'
import { findingList, repeatNotice } from './import-frame.ts'
import { decimalsForm, questionCard, readAnswer } from './list-questions.ts'

const CORRECTIONS_FORM = 'corrections'

const reading = ({ settings, user, at }: Visit) => ({ settings, by: user.name, at })
const openList = ({ store, id }: Visit): List => readList(store, readNumber(id))

/** Tells whether another tab or officer has changed a list since a page showed it. */
const listVersion = ({ answers }: List): string =>
  hash('sha256', JSON.stringify({ ...answers, retry: answers.retry === true }))

/** A cell to type into. The form also says what it held, so that only changes count. */
export const cellInput = (row: number, column: Column, value: string): Content =>
  html`${hidden(`was.${row}.${column}`, value)}<input name="cell.${row}.${column}" value="${value}" aria-label="${capital(wordOf(column))} in row ${row}" dir="auto" autocomplete="off">`

export const readCorrections = (sent: Submission): Correction[] =>
  [...sent.fields.keys()].flatMap(name => {
    const [, row, named] = /^cell\.([1-9]\d{0,8})\.(\w+)$/.exec(name) ?? []
    const column = COLUMNS.find(one => one === named)
    const isChanged = sent.fields.get(name) !== sent.fields.get(`was.${row}.${column}`)
    return column && isChanged ? [{ row: Number(row), column, value: sent.text(name) }] : []
  })

function problemsCard({ forms, query, settings }: Visit, list: List, { problems, fixes }: ListImported): Content {
  const path = `/lists/${list.number}`
  const { offset, links } = paginate(path, query, problems.length)
  const byRow = new Map(fixes.map(fix => [fix.row, fix]))
  const target = targetColumn(requireProvider(settings, list.provider).template)
  const correction = ({ row, kind }: Problem) => {
    const fix = byRow.get(row)
    if (!fix?.column) return ''
    // Either the ID or the number of a duplicate can be the wrong one.
    const columns: Column[] = kind === 'duplicate' ? ['person', target] : [fix.column]
    return columns.map(column => [
      html`<small aria-hidden="true">${capital(wordOf(column))}</small>`,
      cellInput(row, column, column === fix.column ? fix.value : (fix.cells[column] ?? '')),
    ])
  }
  const rows = table<Problem>(
    'Problems',
    [
      {
        title: 'Person',
        kind: 'lead',
        cell: ({ row }) => html`${text(byRow.get(row)?.name ?? '')} <small>Row ${row}</small>`,
      },
      { title: 'Problem', kind: 'wide', cell: ({ problem }) => text(pageWords(problem)) },
      { title: 'Correction', kind: 'wide', cell: correction },
      {
        title: 'Or drop it',
        kind: 'side',
        cell: ({ row, kind }) =>
          when(kind !== 'not approved', () =>
            forms.checkbox(`out.${row}`, html`Leave out<span class="unseen"> row ${row}</span>`),
          ),
      },
    ],
    problems.slice(offset, offset + PAGE_ROWS),
  )
  return card(
    `${count(problems.length, 'row')} will not be paid`,
    [
      forms.namedForm(
        CORRECTIONS_FORM,
        `${path}/cells`,
        hidden('seen', listVersion(list)),
        rows,
        actions(button('Save and check again')),
      ),
      links,
    ],
    'warm',
  )
}

function changesCard(visit: Visit, list: List, { columns }: ListImported): Content {
  const { forms, settings } = visit
  const path = `/lists/${list.number}`
  const { corrections, leftOut } = list.answers
  const { template } = requireProvider(settings, list.provider)
  const fields = [...new Set<Column>([...columnsOf(template), 'name'])].map(one => [one, capital(wordOf(one))] as const)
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
    decimalsForm(visit, list),
    discardForm(forms, list),
  ])
}

const discardForm = (forms: Visit['forms'], { number }: List): Content =>
  folded(
    'Discard this list',
    forms.form(`/lists/${number}/discard`, quiet('Imports made of it stay.'), button('Discard')),
  )

const frame = (list: List, ...content: Content[]): Page => ({
  title: list.purpose,
  about: html`${text(list.file)}, through ${text(list.provider)}`,
  stepper: {
    current: 'List',
    reached: 'List',
    links: list.import === null ? {} : { Approve: `/imports/${list.import}/approve` },
  },
  content,
})

/** Below problems, it sends their form, so that nothing typed there is lost. */
function submitButton({ forms }: Visit, list: List, outcome: ListImported): Content {
  const [action, label] = [`/lists/${list.number}/submit`, `Submit ${people(outcome.people)} for approval`]
  if (outcome.problems.length === 0) return forms.form(action, hidden('seen', listVersion(list)), button(label, true))
  return html`<button class="main" form="${CORRECTIONS_FORM}" formaction="${action}">${label}</button>`
}

function unsubmittedNote({ store }: Visit, { import: number }: List): Content {
  if (number === null || !hasNewerList(store, number)) return ''
  const { approvedAt, isReplaced } = importOf(store, number)
  return when(approvedAt === null && !isReplaced, () =>
    note(`Import ${number} does not have your last changes. Nobody can approve it until you submit again.`),
  )
}

function summary(visit: Visit, list: List, outcome: ListImported, repeats: readonly Repeat[]): Content {
  const { known, corrected, missing, replaced, waves, problems } = outcome
  const { currency } = requireProvider(visit.settings, list.provider).template
  return [
    figures(
      ['To pay', people(outcome.people)],
      ['Total', moneyText(outcome.total, currency)],
      known > 0 && ['Not paid again', people(known)],
      corrected > 0 && ['Refused before', people(corrected)],
      waves.length > 0 && [
        'Days',
        html`${waves.length} <small>${waves[0]?.day ?? ''} to ${waves.at(-1)?.day ?? ''}</small>`,
      ],
    ),
    outcome.warnings.map(({ message }) => note(`${capital(message)}.`)),
    repeatNotice(repeats, outcome.people),
    unsubmittedNote(visit, list),
    outcome.differences ? note(`${differencesText(outcome.differences)}.`) : '',
    when(outcome.beside, () =>
      note(`Import ${outcome.beside?.join(', ')} has other people, and still waits for approval.`),
    ),
    when(outcome.dropped, () => note(`${people(outcome.dropped ?? 0)} of the waiting import will not be paid.`)),
    when(outcome.breaches.length, () => card('It cannot be approved yet', findingList(outcome.breaches), 'bad')),
    when(missing, () => note(`${people(missing)} of this purpose no longer in the list: their earlier payments stay.`)),
    when(replaced.length, () => note(`This replaces import ${replaced.join(', ')}, which nobody has approved.`)),
    when(problems.length, () => problemsCard(visit, list, outcome)),
    outcome.people === 0 ? quiet('Nobody in this list is left to pay.') : actions(submitButton(visit, list, outcome)),
    changesCard(visit, list, outcome),
  ]
}

function listPage(visit: Visit): Page {
  const list = openList(visit)
  visit.log('saw', `saw list ${list.number}`)
  try {
    const { outcome, repeats } = previewList(visit.store, list, reading(visit))
    if (outcome.kind === 'imported') return frame(list, summary(visit, list, outcome, repeats))
    return frame(list, questionCard(visit, list, outcome.question), discardForm(visit.forms, list))
  } catch (error) {
    return frame(list, note(describeFailure(error).problem), discardForm(visit.forms, list))
  }
}

function columnsPage(visit: Visit): Page {
  const list = openList(visit)
  visit.log('saw', `saw list ${list.number}`)
  return frame(list, questionCard(visit, list, askColumns(visit.store, list, reading(visit))))
}

/** A change after which the list cannot be read is not kept. */
export function applyChange(visit: Visit, list: List, what: string, changes: Partial<Answers>): Outcome {
  const { store, user, at, change } = visit
  change(`${what} of list ${list.number}`, () => {
    changeList(store, list, changes, user.name, at)
    tryList(store, readList(store, list.number), reading(visit))
  })
  return { to: `/lists/${list.number}` }
}

export const rowsText = (rows: readonly number[]): string =>
  `${rows.length === 1 ? 'row' : 'rows'} ${[...new Set(rows)].join(', ')}`

/** Saves what was typed or ticked beside the problems. @returns null if nothing was */
function saveCells(visit: Visit, list: List): Outcome | null {
  const corrections = readCorrections(visit.sent)
  const out = [...visit.sent.fields.keys()].flatMap(name => /^out\.(\d{1,9})$/.exec(name)?.slice(1).map(Number) ?? [])
  const rows = [...corrections.map(({ row }) => row), ...out]
  if (rows.length === 0) return null
  const leftOut = [...new Set([...list.answers.leftOut, ...out])]
  return applyChange(visit, list, `changed ${rowsText(rows)}`, { corrections, leftOut })
}

export function addList(routes: Routes): void {
  const post = (name: string, work: (visit: Visit, list: List) => Outcome | Promise<Outcome>, again = listPage) =>
    routes.post(`/lists/:id/${name}`, ['officer'], visit => work(visit, openList(visit)), { again })
  routes.get('/lists/:id', ['officer'], listPage)
  routes.get('/lists/:id/columns', ['officer'], columnsPage)
  post(
    'answers',
    (visit, list) =>
      applyChange(
        visit,
        list,
        'chose the layout',
        readAnswer(visit.sent, list, askColumns(visit.store, list, reading(visit))),
      ),
    columnsPage,
  )
  post('cells', (visit, list) => {
    const saved = saveCells(visit, list)
    if (!saved) throw inputError('no-change', 'nothing was changed: correct a cell, or leave a row out')
    return saved
  })
  post('row', (visit, list) => {
    const { sent } = visit
    if (!/^[1-9]\d{0,8}$/.test(sent.text('row'))) throw inputError('bad-row', 'enter the number of a row, such as 12')
    const row = Number(sent.text('row'))
    if (!hasRow(visit.store, list, row, reading(visit)))
      throw inputError('bad-row', `the list has no row ${row} with a person`)
    const column = sent.oneOf('column', [...COLUMNS, 'out'], 'what changes')
    const changes =
      column === 'out'
        ? { leftOut: [...new Set([...list.answers.leftOut, row])] }
        : { corrections: [{ row, column, value: sent.required('value', 'the new value') }] }
    return applyChange(visit, list, `changed row ${row}`, changes)
  })
  post('undo', (visit, list) => {
    const row = readNumber(visit.sent.text('row'))
    const { corrections, leftOut } = list.answers
    const answers = { ...list.answers, corrections: corrections.filter(one => one.row !== row) }
    return applyChange(visit, { ...list, answers }, `restored row ${row}`, {
      leftOut: leftOut.filter(one => one !== row),
    })
  })
  post('discard', ({ store, change }, { number }) => {
    change(`discarded list ${number}`, () => discardList(store, number))
    return { to: '/', done: 'The list is discarded.' }
  })
  post('submit', async (visit, list) => {
    const saved = saveCells(visit, list)
    if (saved)
      return { ...saved, done: 'Your changes are saved. Nothing is submitted yet: check the total, then submit.' }
    const { store, settings, at, log, sent } = visit
    if (sent.fields.has('seen') && sent.text('seen') !== listVersion(list))
      throw inputError(
        'outdated',
        'the list was changed on another page, so nothing is submitted: check it, and submit again',
      )
    const number = store.atomically(() => {
      const number = submitList(store, list, reading(visit))
      log('changed', `submitted list ${list.number} as import ${number}`)
      return number
    })
    // Both checks are made again before money leaves, so a failure here is only news.
    const { connection, template } = requireProvider(settings, list.provider)
    const checks = [
      () => connection && checkLimits(store, number, connection),
      () => template.screening && screenImport(store, number, at),
    ]
    let failures = ''
    for (const check of checks)
      try {
        await check()
      } catch (error) {
        failures += ` ${describeFailure(error).problem}`
      }
    return { to: `/imports/${number}/approve`, done: `Submitted as import ${number}.${failures}` }
  })
}
