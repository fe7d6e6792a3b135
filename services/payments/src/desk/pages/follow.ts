import { html } from '@nexus/kit/markup'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { maskId, plainText } from '../../formats/same-person.ts'
import { paysCash } from '../../formats/template.ts'
import { listFailedPayouts } from '../../payouts/failed.ts'
import { contradictionsIn } from '../../store/heard.ts'
import { eachPayment, type Payment } from '../../store/ledger.ts'
import { REFUSAL_WAIT } from '../escrow.ts'
import { button } from '../forms.ts'
import { asShown, countStillRefused, findProvider, hasUntakenFiles, shownState } from '../imports.ts'
import { type Page, READERS } from '../layout.ts'
import { pageMessage, reasonWords } from '../messages.ts'
import {
  actions,
  type Content,
  capital,
  card,
  count,
  figures,
  link,
  linkButton,
  moment,
  note,
  PAGE_ROWS,
  paginate,
  quiet,
  table,
  tabs,
  text,
  when,
} from '../parts.ts'
import { openPeople } from '../programme.ts'
import type { Routes, Visit } from '../routes.ts'
import type { Provider } from '../settings.ts'
import { FAILED_PATH } from './failed-payouts.ts'
import { type OpenImport, openImport, payeeName, payeeNumber, SENT_STATES, STATES, stateBadge } from './import-frame.ts'

const MAX_NOTES = 5

/** What went wrong in the last contact with a provider. */
export function contactNotes({ background }: Visit, { name }: Provider): Content {
  const { problems: said = [], isUnclear = false } = background.lastContact(name) ?? {}
  const problems = [...new Set(said.map(pageMessage))]
  const notes = [
    problems.slice(0, MAX_NOTES).map(problem => note(text(problem))),
    when(problems.length > MAX_NOTES, () => quiet(`And ${count(problems.length - MAX_NOTES, 'more problem')}.`)),
  ]
  return [
    when(isUnclear, () =>
      note(html`${text(name)} cannot be reached, or gave no clear answer. The server keeps trying.`),
    ),
    notes,
  ]
}

export const untakenNote = ({ store }: Visit, { number }: OpenImport): Content =>
  when(hasUntakenFiles(store, number), () =>
    note(
      'The provider has not taken all of these payments yet. The server hands them over, each once: do not pay them another way.',
    ),
  )

/** Payments that count as paid, and whose last answer is unclear: the money may have come back. */
export const doubtedNotes = (store: Store, number: number): Content =>
  store
    .all<Payment>(
      `SELECT * FROM payments WHERE import = ? AND state = 'paid' AND id IN (SELECT payment FROM payment_answers WHERE said = 'unknown')
       AND (SELECT said FROM payment_answers WHERE payment = id ORDER BY number DESC LIMIT 1) = 'unknown' ORDER BY row LIMIT ?`,
      number,
      MAX_NOTES,
    )
    .map(one =>
      note(
        html`${link(`/payments/${one.id}`, payeeName(one))} counts as paid, but a later answer is unclear. Ask the provider whether the money came back.`,
      ),
    )

function contactLine({ background }: Visit, { name }: Provider): Content {
  const contact = background.lastContact(name)
  const balance = contact?.balance ? ` Balance: ${moneyText(contact.balance.units, contact.balance.currency)}.` : ''
  const last = contact ? `Last asked ${name} at ${moment(contact.at)}.${balance}` : ''
  return quiet(`${last}${background.isRunning() ? ' The server is working: reload to see more.' : ''}`)
}

export const paymentsTable = ({ money }: OpenImport, payments: readonly Payment[]): Content =>
  table<Payment>(
    'Payments',
    [
      { title: 'Name', kind: 'lead', cell: one => link(`/payments/${one.id}`, payeeName(one)) },
      { title: 'Number', cell: payeeNumber },
      { title: 'State', cell: ({ state }) => stateBadge(state) },
      { title: 'Reason', kind: 'wide', cell: ({ reason }) => when(reason, () => text(maskId(reasonWords(reason)))) },
      { title: 'Amount', kind: 'side', cell: ({ amount }) => money(BigInt(amount)) },
    ],
    payments,
  )

/** Names are encrypted, so SQL cannot search them. */
function search({ store, at }: Visit, { number }: OpenImport, words: string): Payment[] {
  const wanted = plainText(words)
  const digits = words.replace(/[\s+]/g, '').replace(/^0+/, '')
  const matches = ({ id, person, name, destination }: Payment) =>
    [id, person, name].some(one => plainText(one).includes(wanted)) ||
    (digits.length > 3 && destination.endsWith(digits))
  return [...eachPayment(store, number).filter(matches).take(PAGE_ROWS)].map(one => asShown(store, one, at))
}

function paymentsCard(visit: Visit, one: OpenImport): Content {
  const { store, query, sent, forms, at } = visit
  const path = `${one.path}/follow`
  // A form that is posted keeps names out of addresses, and so out of logs.
  const finder = forms.form(
    path,
    html`<div class="inline">${forms.field('find', 'Name, ID or number')}${button('Find')}</div>`,
  )
  const words = sent.text('find')
  if (words !== '') {
    const found = search(visit, one, words)
    const rows = found.length === 0 ? quiet('Nobody matches.') : paymentsTable(one, found)
    return card('Payments', [finder, rows, html`<p>${link(path, 'Show all')}</p>`])
  }
  const state = SENT_STATES.find(name => name === query.get('state'))
  const { offset, links } = paginate(path, query, one.sums[state ?? 'all'].people)
  const payments = store.all<Payment>(
    `SELECT * FROM payments WHERE import = ? AND ? IN ('', ${shownState(at)})
     ORDER BY CASE ${shownState(at)} WHEN 'unknown' THEN 0 WHEN 'refused' THEN 1 WHEN 'sent' THEN 2 ELSE 3 END, row LIMIT ? OFFSET ?`,
    one.number,
    state ?? '',
    PAGE_ROWS,
    offset,
  )
  const filters = SENT_STATES.filter(name => one.sums[name].people > 0).map(name => ({
    href: `${path}?state=${name}`,
    label: capital(STATES[name].label),
    isCurrent: name === state,
  }))
  return card('Payments', [
    finder,
    tabs('States', [{ href: path, label: 'All', isCurrent: !state }, ...filters]),
    paymentsTable(
      one,
      payments.map(payment => asShown(store, payment, at)),
    ),
    links,
  ])
}

/** An order that never reached the chain has nothing to correct, and is only prepared again. */
const correctionPath = (visit: Visit, { number }: OpenImport): string =>
  visit.settings.payouts && listFailedPayouts(visit.store, openPeople(visit)).some(one => one.import === number)
    ? FAILED_PATH
    : '/payouts'

function followPage(visit: Visit): Page {
  const { store, settings, forms, log } = visit
  const one = openImport(visit)
  if (one.sentAt === null) return one.page('Follow', note('This import is not sent yet.'))
  log('saw', `saw the payments of import ${one.number}`)
  const { sums, path } = one
  const provider = findProvider(store, settings, one.number)
  const connected = provider?.connection && one.desk.route !== 'file' ? provider : undefined
  const refused = countStillRefused(store, one.number)
  const contradicted = contradictionsIn(store).flatMap(id =>
    store.all<Payment>('SELECT * FROM payments WHERE id = ? AND import = ?', id, one.number),
  )
  return one.page(
    'Follow',
    figures(...SENT_STATES.map(state => [capital(STATES[state].label), one.sumText(sums[state])] as const)),
    untakenNote(visit, one),
    connected ? [contactNotes(visit, connected), contactLine(visit, connected)] : '',
    when(sums.unknown.people, () =>
      note(
        html`A person whose payment is unknown is not paid again. ${link(`${path}/follow?state=unknown`, 'Open one')} to decide it.`,
      ),
    ),
    when(sums.refused.people - refused, () =>
      quiet(`Of the refused, ${count(sums.refused.people - refused, 'has', 'have')} a new payment in a later import.`),
    ),
    when(one.isOnChain && refused > 0, () => quiet(REFUSAL_WAIT)),
    doubtedNotes(store, one.number),
    contradicted
      .slice(0, MAX_NOTES)
      .map(payment =>
        note(
          html`The answers about ${link(`/payments/${payment.id}`, html`the payment to ${payeeName(payment)}`)} contradict each other.`,
        ),
      ),
    when(one.isOfficer, () =>
      actions(
        when(refused, () =>
          linkButton(
            one.isOnChain ? correctionPath(visit, one) : `${path}/refused`,
            `Correct ${refused.toLocaleString('en')} refused`,
            true,
          ),
        ),
        when(connected, () => forms.form(`${path}/refresh`, button('Check now'))),
        paysCash(one.layout)
          ? linkButton(`${path}/send`, 'Cells and their reports')
          : when(!one.isOnChain, () => linkButton(`${path}/reply`, 'Add a reply')),
        when(settings.sms, () => linkButton(`${path}/texts`, 'Text people')),
      ),
    ),
    paymentsCard(visit, one),
  )
}

export function addFollow(routes: Routes): void {
  routes.get('/imports/:id/follow', READERS, followPage)
  routes.post('/imports/:id/follow', READERS, followPage)
  routes.post('/imports/:id/refresh', ['officer'], async visit => {
    const { path } = openImport(visit)
    await visit.background.nudge()
    return { to: `${path}/follow` }
  })
}
