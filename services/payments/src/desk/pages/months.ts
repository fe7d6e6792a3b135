/** The list of months, and what an officer does at a month's end. */
import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { accountName, BOOKABLE } from '../../accounts/chart.ts'
import { closeMonths, obstacleText, readMonth } from '../../accounts/close.ts'
import { monthFiles, renderFile } from '../../accounts/documents/files.ts'
import { policySchedule } from '../../accounts/documents/schedule.ts'
import { bookMonths, type Month } from '../../accounts/months.ts'
import { explainDifference, undoExplanation } from '../../accounts/notes.ts'
import { recordRemittance } from '../../accounts/remittances.ts'
import { failureText, type StatementFile, updateAccounts } from '../../accounts/update.ts'
import { moneyText, readTypedMoney } from '../../formats/currency.ts'
import { bookNowMs, monthText, requireMonth } from '../../store/calendar.ts'
import { openAccounts, openSources } from '../accounts.ts'
import { button } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import { actions, badge, card, count, link, quiet, table, when } from '../parts.ts'
import { requireProgramme } from '../programme.ts'
import type { Handler, Outcome, Routes, Visit } from '../routes.ts'
import type { TaskSource } from '../tasks.ts'
import { monthPage } from './month.ts'

const TONES = { closed: 'good', open: 'warm', running: 'plain' } as const

const listBookMonths = ({ store, at }: Visit): Month[] => bookMonths(store, bookNowMs(store, Date.parse(at)))
const listOpen = (visit: Visit): string[] =>
  listBookMonths(visit).flatMap(({ month, status }) => (status === 'open' ? month : []))

export const monthTasks: TaskSource = visit => {
  const { length } = listOpen(visit)
  return length === 0 ? [] : [{ role: 'officer', text: `${count(length, 'month')} to close`, href: '/months' }]
}

function monthsPage(visit: Visit): Page {
  requireProgramme(visit)
  const open = listOpen(visit)
  const last = open.at(-1) ?? ''
  const months = table<Month>(
    'Months',
    [
      { title: 'Month', kind: 'lead', cell: ({ month }) => link(`/months/${month}`, monthText(month)) },
      { title: 'Status', kind: 'side', cell: ({ status }) => badge(status, TONES[status]) },
    ],
    listBookMonths(visit).reverse(),
  )
  const close = () =>
    card('Close', [
      quiet(
        "A close reads the provider's statement and the chain. It stops at the first month with an unexplained difference. A closed month never changes.",
      ),
      visit.forms.form(
        `/months/${last}/close`,
        actions(button(`Close ${open.length > 1 ? 'up to ' : ''}${monthText(last)}`, true)),
      ),
    ])
  return {
    title: 'Month-end',
    about: 'A month ends at midnight UTC.',
    section: '/months',
    content: [when(last && visit.user.role === 'officer', close), card('Months', months)],
  }
}

async function read(visit: Visit, file?: StatementFile): Promise<Outcome> {
  const month = requireMonth(visit.id)
  const failures = await updateAccounts(openAccounts(visit), openSources(visit), month, file)
  visit.log('changed', `${file ? 'uploaded a statement' : 'updated the accounts'} of ${month}`)
  const problems = new Map(failures.map(failure => [failure.source, failureText(failure)]))
  if (problems.size > 0) throw inputError('month-not-read', [...problems.values()].join('. '))
  return { to: `/months/${month}`, done: 'The figures are up to date.' }
}

const close: Handler = async visit => {
  const { id: month, user, sent, log } = visit
  const { closed, obstacle } = await closeMonths(openAccounts(visit), openSources(visit), {
    month,
    by: user.name,
    allowsUnknown: sent.fields.has('unknown'),
    onClosed: one => log('changed', `closed ${one}`),
  })
  if (obstacle) throw inputError('month-not-closed', obstacleText(obstacle))
  return {
    to: `/months/${month}`,
    done: `Closed: ${(closed.length > 0 ? closed : [month]).map(monthText).join(', ')}.`,
  }
}

/** @throws NexusError `missing` */
function readDifference({ sent }: Visit): { id: string; amount: bigint } {
  const [, id, amount] = /^(D[\dA-F]+) (-?\d+)$/.exec(sent.text('difference')) ?? []
  if (!id || !amount) throw inputError('missing', 'choose a difference')
  return { id, amount: BigInt(amount) }
}

const explain: Handler = visit => {
  const { store, user, sent, log } = visit
  const month = requireMonth(visit.id)
  const difference = readDifference(visit)
  const choice = sent.oneOf('account', ['open', ...BOOKABLE], 'what to do with the difference')
  const account = choice === 'open' ? null : choice
  const outcome = account ? `booked to ${accountName(account)}` : 'explained'
  const onSaved = () => log('changed', `${account ? 'booked' : 'explained'} difference ${difference.id} of ${month}`)
  explainDifference(store, { ...difference, month, account, note: sent.text('note'), by: user.name, onSaved })
  return { to: `/months/${month}`, done: `The difference is ${outcome}.` }
}

const undo: Handler = visit => {
  const month = requireMonth(visit.id)
  const { id } = readDifference(visit)
  visit.change(`reopened difference ${id}`, () => undoExplanation(visit.store, id, visit.user.name))
  return {
    to: `/months/${listOpen(visit).find(open => open >= month) ?? listBookMonths(visit).at(-1)?.month}`,
    done: 'It is undone.',
  }
}

const remit: Handler = visit => {
  const { sent, change } = visit
  const month = requireMonth(visit.id)
  const deps = openAccounts(visit)
  const amount = readTypedMoney(sent.text('amount'), deps.currency)
  const paid = {
    amount,
    cooperative: sent.text('cooperative'),
    day: sent.text('day'),
    reference: sent.text('reference'),
  }
  const what = `${moneyText(amount, deps.currency)} from ${paid.cooperative} on ${paid.day}`
  change(`recorded ${what}`, () => recordRemittance(deps, paid))
  return { to: `/months/${month}`, done: `Recorded: ${what}.` }
}

const download: Handler = async visit => {
  const deps = openAccounts(visit)
  const files = monthFiles(deps, await readMonth(deps, visit.id), requireProgramme(visit).premiums.sms)
  const file = files.find(({ name }) => name === visit.query.get('name'))
  if (!file) throw inputError('no-such-file', 'this month has no such document: open its page again')
  visit.log('downloaded', `downloaded ${file.name}`)
  return { name: file.name, body: await renderFile(file) }
}

function schedulePage(visit: Visit): Page {
  const schedule = policySchedule(openAccounts(visit), requireProgramme(visit).premiums.sms, visit.id)
  visit.log('saw', `saw the schedule of policy ${visit.id}`)
  return {
    title: 'Policy schedule',
    section: '/farmers',
    content: html`<article class="schedule">${schedule}</article>`,
  }
}

export function addMonthEnd(routes: Routes): void {
  const again = monthPage
  routes.get('/months', READERS, monthsPage)
  routes.get('/months/:id', READERS, monthPage)
  routes.get('/months/:id/file', READERS, download)
  routes.get('/schedules/:id', READERS, schedulePage)
  routes.post('/months/:id/read', ['officer'], visit => read(visit), { again })
  routes.post(
    '/months/:id/statement',
    ['officer'],
    visit => read(visit, { ...visit.sent.upload(), by: visit.user.name }),
    { again, isUpload: true },
  )
  routes.post('/months/:id/explain', ['officer'], explain, { again })
  routes.post('/months/:id/undo', ['officer'], undo, { again })
  routes.post('/months/:id/remittance', ['officer'], remit, { again })
  // The month that held the close up is the first open one.
  routes.post('/months/:id/close', ['officer'], close, {
    again: visit => monthPage({ ...visit, id: listOpen(visit)[0] ?? visit.id }),
  })
}
