/** How far the sale is: policies by their status, and the rows that got none. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { problemAdvice } from '@nexus/kit/remedies'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { maskAccount } from '../../formats/same-person.ts'
import { insuredName, memberId } from '../../people/register/identity.ts'
import { type Application, applicationsOf, findApplications } from '../../policies/applications.ts'
import { listOffers } from '../../policies/offers/records.ts'
import { findPolicies, type Policy } from '../../policies/policies.ts'
import { reasonTexts } from '../../policies/reasons.ts'
import { findMatch } from '../../policies/same-person.ts'
import { bookNowMs } from '../../store/calendar.ts'
import { button, type Choice, choiceButton, hidden } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import { deskText, pageMessage } from '../messages.ts'
import {
  actions,
  type Content,
  capital,
  card,
  count,
  link,
  PAGE_ROWS,
  paginate,
  people,
  quiet,
  table,
  tabs,
  text,
  when,
} from '../parts.ts'
import { openPeople, requireProgramme, withSales } from '../programme.ts'
import type { Outcome, Routes, Visit } from '../routes.ts'
import { listCooperatives } from '../sale-lists.ts'
import type { Task, TaskSource } from '../tasks.ts'
import { openView } from './farmer-parts.ts'
import { describeOutcome } from './policy-change.ts'

/** The first that has rows is shown. */
const VIEWS = [
  ['pending', 'Under way'],
  ['unclear', 'Unclear'],
  ['held', 'Held'],
  ['not-insured', 'Not insured'],
  ['insured', 'Insured'],
  ['refused', 'Refused'],
  ['cancelled', 'Cancelled'],
] as const
type View = (typeof VIEWS)[number][0]

const isApplication = (view: View): boolean => view === 'held' || view === 'refused'

function countRows(store: Store, view: View, and = '', ...values: string[]): number {
  const sql = `SELECT count(*) AS count FROM ${isApplication(view) ? 'applications' : 'policies'} WHERE status = ? ${and}`
  return Number(store.get<{ count: number }>(sql, view, ...values)?.count)
}

/** Once the sale has ended, nobody can help those who are not insured. */
export const policyTasks: TaskSource = ({ store, at }) => {
  const nowMs = bookNowMs(store, Date.parse(at))
  const onSale = listOffers(store).filter(({ saleEndsAt }) => nowMs < saleEndsAt * 1_000)
  const unpaid = onSale.reduce((sum, { cover }) => sum + countRows(store, 'not-insured', 'AND cover = ?', cover), 0)
  const [held, unclear] = [onSale.length && countRows(store, 'held'), countRows(store, 'unclear')]
  const task = (view: View, n: number, text: string): Task[] =>
    n ? [{ role: 'officer', text, href: `/policies?show=${view}` }] : []
  return [
    ...task('held', held, `Confirm or dismiss ${count(held, 'held row')}`),
    ...task('not-insured', unpaid, `${people(unpaid)} not insured: ask again, or cancel`),
    ...task('unclear', unclear, `Check ${count(unclear, 'unclear sale')}`),
  ]
}

function policyTable(visit: Visit, policies: Policy[]): Content {
  const vault = openPeople(visit)
  const nameOf = ({ person }: Policy) => (person ? insuredName(vault.entries(person)) || 'No name' : 'Erased')
  const change = ({ number }: Policy) =>
    link(`/policies/${number}/change`, html`Change<span class="unseen"> ${number}</span>`)
  return table(
    'Policies',
    [
      {
        title: 'Person',
        kind: 'lead',
        cell: one => html`${link(`/farmers/${one.number}`, text(nameOf(one)))} <small>${one.number}</small>`,
      },
      { title: 'Place', cell: one => text(one.place) },
      { title: 'Sum', kind: 'labelled', cell: one => moneyText(one.sumAmount || one.wantedAmount, one.currency) },
      { title: 'State', kind: 'wide', cell: ({ reason }) => (reason ? capital(reasonTexts[reason]) : 'Insured') },
      {
        title: 'Action',
        kind: 'side',
        cell: one => when(visit.user.role === 'officer' && one.person, () => change(one)),
      },
    ],
    policies,
  )
}

function applicationTable(visit: Visit, applications: Application[], cooperative: string): Content {
  const { user, forms } = visit
  const { vault } = openView(visit).book
  const matches = new Map(applications.map(row => [row.id, findMatch(vault, row)]))
  const isAuditor = user.role === 'auditor'
  const person = ({ name, person, phone }: Application) =>
    html`${text(name || 'No name')} <small>${text(isAuditor ? maskAccount(phone) : `ID ${memberId(person)}, ${phone}`)}</small>`
  const form = (rows: Application[], ...content: Content[]) =>
    forms.form(
      '/policies/rows',
      rows.map(({ id }) => hidden('application', id)),
      hidden('cooperative', cooperative),
      hidden('show', rows[0]?.status ?? ''),
      content,
    )
  function decide(row: Application): Content {
    const match = matches.get(row.id)
    const choice = (action: string, label: string) => choiceButton('action', action, label, row.name)
    const dismiss = choice('dismiss', 'Dismiss')
    if (!match)
      return form(
        [row],
        actions(
          when(row.status === 'held', () => choice('confirm', 'Confirm and sell')),
          dismiss,
        ),
      )
    return form(
      [row],
      html`<p>The book has ${text(match.name || 'a member without a name')} at this number. Is this the same person?</p>`,
      actions(choice('same', 'This is the same person'), choice('other', 'Another person: sell'), dismiss),
    )
  }
  const clear = applications.filter(({ id, phone }) => {
    const match = matches.get(id)
    return match?.lacksId && match.agrees && applicationsOf(visit.store, { phone }).length === 1
  })
  const decideAll = when(user.role === 'officer' && clear.length > 1, () =>
    form(
      clear,
      quiet(
        `${count(clear.length, 'row')} on this page have the number of a member without an ID, and no other name than hers.`,
      ),
      actions(choiceButton('action', 'same', `These ${clear.length} are the same people`)),
    ),
  )
  const rows = table(
    'Rows without a policy',
    [
      { title: 'Person', kind: 'lead', cell: person },
      { title: 'Sum', kind: 'side', cell: one => when(one.sumAmount, () => moneyText(one.sumAmount, one.currency)) },
      { title: 'Why', kind: 'wide', cell: one => text(deskText(isAuditor ? reasonTexts[one.reason] : one.problem)) },
      { title: 'Action', kind: 'wide', cell: one => when(user.role === 'officer', () => decide(one)) },
    ],
    applications,
  )
  return [decideAll, rows]
}

const viewPath = (cooperative: string, show: string): string =>
  `/policies?${new URLSearchParams({ cooperative, show })}`

function policiesPage(visit: Visit): Page {
  const { store, forms, sent, log } = visit
  requireProgramme(visit)
  const asked = (name: string) => visit.query.get(name) ?? sent.text(name)
  const cooperative = asked('cooperative')
  const [and, ...values] = cooperative ? ['AND cooperative = ?', cooperative] : ['']
  const views = VIEWS.map(([view, label]) => ({ view, label, total: countRows(store, view, and, ...values) })).filter(
    ({ total }) => total > 0,
  )
  const current = views.find(({ view }) => view === asked('show')) ?? views[0]
  const choices: Choice[] = [['', 'All'], ...listCooperatives(store).map(one => [one, one] as const)]
  const filter = html`<form action="/policies"><div class="inline">${forms.select('cooperative', 'Cooperative', choices, { value: cooperative })}${button('Show')}</div></form>`
  const page = { title: 'Policies', section: '/policies' } as const
  if (!current) return { ...page, content: [filter, quiet('Nothing is sold yet.')] }

  const { view, label, total } = current
  log('saw', `saw the policies: ${label.toLowerCase()}`)
  const { offset, links } = paginate(
    '/policies',
    new URLSearchParams({ cooperative, show: view, page: asked('page') }),
    total,
  )
  const where = (order: string) => `status = ? ${and} ORDER BY ${order} LIMIT ${PAGE_ROWS} OFFSET ${offset}`
  const rows = isApplication(view)
    ? applicationTable(visit, findApplications(store, where('atMs DESC, id'), view, ...values), cooperative)
    : policyTable(visit, findPolicies(store, where('statusMs DESC, number'), view, ...values))
  const all = views.map(one => ({
    href: viewPath(cooperative, one.view),
    label: `${one.label} (${one.total.toLocaleString('en')})`,
    isCurrent: one === current,
  }))
  const hint = when(view === 'pending', () => quiet('Reload this page to see who has paid since.'))
  return { ...page, content: [filter, tabs('Status', all), card(label, [hint, rows, links])] }
}

/** One row that cannot be sold stops no other. */
async function identifyRows(visit: Visit): Promise<string> {
  const { sent, user, log } = visit
  const { currency } = requireProgramme(visit).template
  const notes: string[] = []
  let done = 0
  for (const id of sent.fields.getAll('application')) {
    const outcome = await withSales(visit, client => client.identify(id, user.name))
    if (outcome.kind !== 'unknown') {
      done++
      log(
        'changed',
        `took a held row for a known person${'policy' in outcome ? `, with policy ${outcome.policy}` : ''}`,
      )
    }
    if ('problem' in outcome) notes.push(pageMessage(problemAdvice(outcome)))
    else if (outcome.kind !== 'known' || outcome.warning) notes.push(describeOutcome(outcome, currency))
  }
  return [`${count(done, 'row')} matched, and nobody is insured twice.`, ...notes].join(' ')
}

async function decideRow(visit: Visit): Promise<Outcome> {
  const { sent, user, log } = visit
  const id = sent.required('application', 'the row')
  const to = viewPath(sent.text('cooperative'), sent.text('show'))
  const action = sent.oneOf('action', ['confirm', 'dismiss', 'same', 'other'], 'what to do')
  if (action === 'same') return { to, done: await identifyRows(visit) }
  if (action === 'dismiss') {
    await withSales(visit, client => client.dismiss(id, user.name))
    log('changed', 'dismissed a row without a policy')
    return { to, done: 'The row is dismissed.' }
  }
  const [row] = findApplications(visit.store, 'id = ?', id)
  if (action === 'confirm' && row && findMatch(openView(visit).book.vault, row))
    throw inputError('open-question', 'the book has somebody at this number: say whether this is the same person')
  const outcome = await withSales(visit, client => client.confirm(id, user.name))
  const done = describeOutcome(outcome, requireProgramme(visit).template.currency)
  log('changed', `confirmed a held row as policy ${'policy' in outcome ? outcome.policy : ''}`)
  return { to, done }
}

export function addPolicies(routes: Routes): void {
  routes.get('/policies', READERS, policiesPage)
  routes.post('/policies/rows', ['officer'], decideRow, { again: policiesPage })
}
