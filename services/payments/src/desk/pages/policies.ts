/** How far the sale is: policies by their status, and the rows that got none. */
import { html } from '@nexus/kit/markup'
import type { Store } from '@nexus/runtime/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { maskAccount } from '../../formats/same-person.ts'
import { insuredName, memberId } from '../../people/register/identity.ts'
import { type Application, findApplications } from '../../policies/applications.ts'
import { listOffers } from '../../policies/offers/records.ts'
import { findPolicies, type Policy } from '../../policies/policies.ts'
import { reasonTexts } from '../../policies/reasons.ts'
import { bookNowMs } from '../../store/calendar.ts'
import { button, type Choice, choiceButton, hidden } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import { pageWords } from '../messages.ts'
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

function applicationTable({ user, forms }: Visit, applications: Application[], cooperative: string): Content {
  const isAuditor = user.role === 'auditor'
  const person = ({ name, person, phone }: Application) =>
    html`${text(name || 'No name')} <small>${text(isAuditor ? maskAccount(phone) : `ID ${memberId(person)}, ${phone}`)}</small>`
  const decide = ({ id, status, name }: Application) =>
    forms.form(
      '/policies/rows',
      hidden('application', id),
      hidden('cooperative', cooperative),
      hidden('show', status),
      actions(
        when(status === 'held', () => choiceButton('action', 'confirm', 'Confirm and sell', name)),
        choiceButton('action', 'dismiss', 'Dismiss', name),
      ),
    )
  return table(
    'Rows without a policy',
    [
      { title: 'Person', kind: 'lead', cell: person },
      { title: 'Sum', kind: 'side', cell: one => when(one.sumAmount, () => moneyText(one.sumAmount, one.currency)) },
      { title: 'Why', kind: 'wide', cell: one => text(pageWords(isAuditor ? reasonTexts[one.reason] : one.problem)) },
      { title: 'Action', kind: 'wide', cell: one => when(user.role === 'officer', () => decide(one)) },
    ],
    applications,
  )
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

async function decideRow(visit: Visit): Promise<Outcome> {
  const { sent, user, log } = visit
  const id = sent.required('application', 'the row')
  const to = viewPath(sent.text('cooperative'), sent.text('show'))
  if (sent.oneOf('action', ['confirm', 'dismiss'], 'what to do') === 'dismiss') {
    await withSales(visit, client => client.dismiss(id, user.name))
    log('changed', 'dismissed a row without a policy')
    return { to, done: 'The row is dismissed.' }
  }
  const outcome = await withSales(visit, client => client.confirm(id, user.name))
  const done = describeOutcome(outcome, requireProgramme(visit).template.currency)
  log('changed', `confirmed a held row as policy ${'policy' in outcome ? outcome.policy : ''}`)
  return { to, done }
}

export function addPolicies(routes: Routes): void {
  routes.get('/policies', READERS, policiesPage)
  routes.post('/policies/rows', ['officer'], decideRow, { again: policiesPage })
}
