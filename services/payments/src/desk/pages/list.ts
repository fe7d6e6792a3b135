/** A list before it is submitted: its problems, which the officer corrects in place. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { problemAdvice } from '@nexus/kit/remedies'
import { moneyText } from '../../formats/currency.ts'
import { type Column, columnsOf, targetColumn, wordOf } from '../../people/lists/columns.ts'
import type { Problem } from '../../people/lists/problem.ts'
import { differencesText } from '../../people/register/compare.ts'
import { memberId } from '../../people/register/identity.ts'
import { importOf, type Payment } from '../../store/ledger.ts'
import { clearedText } from '../../store/owed/held.ts'
import type { ListImported } from '../../transfers/import-list.ts'
import { checkLimits } from '../../transfers/limits.ts'
import { screenImport } from '../../transfers/screening/screen-import.ts'
import { button, hidden } from '../forms.ts'
import type { Page } from '../layout.ts'
import {
  type Answers,
  askColumns,
  changeList,
  discardList,
  hasNewerList,
  hasRow,
  type List,
  listVersion,
  type Preview,
  previewList,
  readList,
  requireProvider,
  settleList,
  submitList,
} from '../lists.ts'
import { deskText } from '../messages.ts'
import {
  actions,
  type Content,
  capital,
  card,
  count,
  figures,
  linkButton,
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
import { cellInput, changesCard, discardForm, readRowChange, releaseInput, withoutChanges } from './list-changes.ts'
import { confirmInput, readEdits } from './list-confirmations.ts'
import { questionCard, readAnswer } from './list-questions.ts'

const CORRECTIONS_FORM = 'corrections'

const reading = ({ settings, user, at }: Visit) => ({ settings, by: user.name, at })
const openList = ({ store, id }: Visit): List => readList(store, readNumber(id))

const isConfirmable = ({ remedies = [] }: Problem): boolean => remedies.some(({ name }) => name === 'confirmId')

/** The box beside a row confirms its ID, so that remedy needs no words. */
const problemText = ({ problem, remedies }: Problem): string =>
  deskText(problemAdvice({ problem, remedies: remedies?.filter(({ name }) => name !== 'confirmId') }))

function problemsCard({ forms, query, settings }: Visit, list: List, { problems, fixes }: ListImported): Content {
  const path = `/lists/${list.number}`
  const { offset, links } = paginate(path, query, problems.length)
  const byRow = new Map(fixes.map(fix => [fix.row, fix]))
  const target = targetColumn(requireProvider(settings, list.provider).template)
  const correction = (problem: Problem) => {
    const { row, kind } = problem
    const fix = byRow.get(row)
    if (!fix?.column) return ''
    if (fix.column === 'status') return releaseInput(forms, row, fix.value)
    // Either the ID or the number of a duplicate can be the wrong one.
    const columns: Column[] = kind === 'duplicate' ? ['person', target] : [fix.column]
    const inputs = columns.map(column => [
      html`<small aria-hidden="true">${capital(wordOf(column))}</small>`,
      cellInput(row, column, column === fix.column ? fix.value : (fix.cells[column] ?? '')),
    ])
    return [inputs, when(isConfirmable(problem), () => confirmInput(forms, row, fix.value, 'It is another person'))]
  }
  const rows = table<Problem>(
    'Problems',
    [
      {
        title: 'Person',
        kind: 'lead',
        cell: ({ row }) => html`${text(byRow.get(row)?.name ?? '')} <small>Row ${row}</small>`,
      },
      { title: 'Problem', kind: 'wide', cell: one => text(problemText(one)) },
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

const pagePayments = ({ query }: Visit, list: List, payments: number) =>
  paginate(`/lists/${list.number}`, query, payments, linkButton, 'rows')

function paymentsCard(visit: Visit, list: List, outcome: ListImported, payments: readonly Payment[]): Content {
  const { currency } = requireProvider(visit.settings, list.provider).template
  const rows = table<Payment>(
    'Rows to pay',
    [
      {
        title: 'Person',
        kind: 'lead',
        cell: one => html`${text(one.name || memberId(one.person))} <small>Row ${one.row}</small>`,
      },
      { title: 'Paid to', kind: 'wide', cell: ({ destination }) => text(destination) },
      { title: 'Amount', kind: 'side', cell: ({ amount }) => moneyText(BigInt(amount), currency) },
    ],
    payments,
  )
  return card('Rows to pay', [rows, pagePayments(visit, list, outcome.people).links])
}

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
  const action = `/lists/${list.number}/submit`
  const label = outcome.people === 0 ? 'Clear the debt' : `Submit ${people(outcome.people)} for approval`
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

const owedNotes = ({ refused = 0, inPart = 0 } = {}): Content => [
  when(refused, () =>
    note(
      `Still owed after a refusal: ${people(refused)}. Correct the number, or try it again from the earlier import.`,
    ),
  ),
  when(inPart, () => note(`Still owed a rest: ${people(inPart)}. Upload the list again, and tick "Pay the rests".`)),
]

function summary(visit: Visit, list: List, outcome: ListImported, { repeats, payments }: Preview): Content {
  const { cleared, known, corrected, missing, replaced, waves, problems } = outcome
  const { template } = requireProvider(visit.settings, list.provider)
  const { currency } = template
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
    owedNotes(outcome.stillOwed),
    cleared ? note(`${clearedText(cleared)} once you submit it.`) : '',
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
    when(outcome.people === 0, () => quiet('Nobody in this list is left to pay.')),
    when(outcome.people > 0 || cleared, () => actions(submitButton(visit, list, outcome))),
    when(payments.length, () => paymentsCard(visit, list, outcome, payments)),
    changesCard(
      visit,
      list,
      outcome.columns,
      [...new Set<Column>([...columnsOf(template), 'name'])],
      problems,
      outcome.describe(),
    ),
  ]
}

function listPage(visit: Visit): Page {
  const list = openList(visit)
  visit.log('saw', `saw list ${list.number}`)
  try {
    const findPage = (payments: number) => ({ offset: pagePayments(visit, list, payments).offset, limit: PAGE_ROWS })
    const preview = previewList(visit.store, list, reading(visit), findPage)
    const { outcome } = preview
    if (outcome.kind === 'imported') return frame(list, summary(visit, list, outcome, preview))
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
    settleList(store, list.number, reading(visit))
  })
  return { to: `/lists/${list.number}` }
}

/** Saves what was typed or ticked beside the problems. @returns null if nothing was */
function saveCells(visit: Visit, list: List): Outcome | null {
  const typed = readEdits(visit.sent, list)
  return typed && applyChange(visit, list, typed.what, typed.changes)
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
    const { what, changes } = readRowChange(visit.sent, list, row => hasRow(visit.store, list, row, reading(visit)))
    return applyChange(visit, list, what, changes)
  })
  post('undo', (visit, list) => {
    const row = readNumber(visit.sent.text('row'))
    return applyChange(visit, withoutChanges(list, row), `restored row ${row}`, {})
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
    const { number, cleared } = store.atomically(() => {
      const done = submitList(store, list, reading(visit))
      if (done.number !== null) log('changed', `submitted list ${list.number} as import ${done.number}`)
      if (done.cleared) log('changed', `cleared a debt of ${done.cleared.amount} with list ${list.number}`)
      return done
    })
    const news = cleared ? ` ${clearedText(cleared)}.` : ''
    if (number === null) return { to: '/', done: news.trim() }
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
    return { to: `/imports/${number}/approve`, done: `Submitted as import ${number}.${news}${failures}` }
  })
}
