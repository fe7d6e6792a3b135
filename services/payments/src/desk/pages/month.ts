/** One month: its reconciliation, figures and documents. */
import { html } from '@nexus/kit/markup'
import { figureWriter } from '../../accounts/amounts.ts'
import { accountName, BOOKABLE } from '../../accounts/chart.ts'
import { readMonth } from '../../accounts/close.ts'
import { type MonthFile, monthFiles } from '../../accounts/documents/files.ts'
import { sectionTable } from '../../accounts/documents/print.ts'
import {
  businessSection,
  cooperativesSection,
  periodText,
  type ReconciliationItem,
  reconciliationItems,
  remittancesSection,
  type Section,
  statusText,
  tokensSection,
  trialSection,
  walletSection,
} from '../../accounts/documents/sections.ts'
import type { MonthSummary } from '../../accounts/summary.ts'
import { monthEndMs, monthText, toDay } from '../../store/calendar.ts'
import { openAccounts } from '../accounts.ts'
import { button, type Choice, hidden } from '../forms.ts'
import type { Page } from '../layout.ts'
import {
  actions,
  badge,
  type Content,
  card,
  figures,
  folded,
  link,
  linkButton,
  note,
  PAGE_ROWS,
  paginate,
  quiet,
  table,
  text,
  when,
} from '../parts.ts'
import { requireProgramme } from '../programme.ts'
import type { Visit } from '../routes.ts'

const TONES = { unexplained: 'bad', explained: 'warm', booked: 'good', 'in-transit': 'plain', unread: 'plain' } as const
const TREATMENTS: readonly Choice[] = [
  ['open', 'Explain it, and keep it open'],
  ...BOOKABLE.map((account): Choice => [account, `Book it to ${accountName(account)}`]),
]

const sectionCard = (section: Section): Content => card(section.title, sectionTable(section))

function reconciliationCard({ forms, user, query }: Visit, summary: MonthSummary): Content {
  const path = `/months/${summary.month}`
  const items = reconciliationItems(summary)
  if (items.length === 0)
    return when(summary.statement, () => card('Reconciliation', quiet("The book and the provider's statement agree.")))
  const figure = figureWriter(summary.currency)
  const { offset, links } = paginate(path, query, items.length)
  const shown = items.slice(offset, offset + PAGE_ROWS)
  const isOfficer = user.role === 'officer'
  const key = ({ id, amount }: ReconciliationItem) => `${id} ${amount}`
  const canUndo = ({ status, kind }: ReconciliationItem) =>
    status === 'booked' || (!summary.closed && (status === 'explained' || kind === 'outdated'))
  const undo = (item: ReconciliationItem) =>
    forms.form(`${path}/undo`, hidden('difference', key(item)), button(summary.closed ? 'Reverse' : 'Undo'))
  const rows = table<ReconciliationItem>(
    'Differences',
    [
      { title: 'Difference', kind: 'lead', cell: ({ title, remark }) => html`${title} <small>${text(remark)}</small>` },
      {
        title: 'Date and reference',
        kind: 'wide',
        cell: ({ day, policy, reference }) =>
          html`${day} ${when(policy, () => link(`/farmers/${policy}`, policy))} <small>${text(reference)}</small>`,
      },
      {
        title: 'Status',
        cell: item =>
          html`<div class="status">${badge(item.status.replace('-', ' '), TONES[item.status])}${when(isOfficer && canUndo(item), () => undo(item))}</div>`,
      },
      { title: 'Statement less book', kind: 'side', cell: ({ amount }) => figure(amount) },
    ],
    shown,
  )
  const open = shown.filter(({ status }) => status === 'unexplained' || status === 'explained')
  const form = () =>
    forms.form(
      `${path}/explain`,
      html`<div class="inline">${[
        forms.select(
          'difference',
          'Difference',
          open.map(item => [key(item), `${item.title}, ${figure(item.amount)}, ${item.policy || item.reference}`]),
        ),
        forms.select('account', 'What to do', TREATMENTS),
        forms.field('note', 'What it is, without names'),
        button('Save'),
      ]}</div>`,
    )
  return card(
    'Reconciliation',
    [rows, links, when(isOfficer && !summary.closed && open.length > 0, form)],
    summary.unexplainedAmount ? 'bad' : 'plain',
  )
}

function cooperativesCard({ forms, user }: Visit, summary: MonthSummary, nowMs: number): Content {
  const { month, cooperatives, remittances, currency, closed } = summary
  const form = () =>
    forms.form(
      `/months/${month}/remittance`,
      forms.select(
        'cooperative',
        'Cooperative',
        cooperatives.map(({ cooperative }) => [cooperative, cooperative]),
      ),
      forms.field('amount', `Amount in ${currency}`),
      forms.field('day', 'Paid on', { type: 'date', value: toDay(Math.min(nowMs, monthEndMs(month) - 1)) }),
      forms.field('reference', "Bank's reference", {
        hint: 'To correct a payment, enter its reference again. An amount of 0 takes it back',
      }),
      actions(button('Record the payment')),
    )
  return card('Cooperatives', [
    sectionTable(cooperativesSection(summary)),
    when(remittances.length > 0, () => sectionTable(remittancesSection(summary))),
    when(user.role === 'officer' && !closed, () => folded('A cooperative has paid', form())),
  ])
}

function officerActions(
  { forms }: Visit,
  { month, closed, statement, tokens, business }: MonthSummary,
  isOver: boolean,
): Content {
  const path = `/months/${month}`
  const hint = closed
    ? 'What it changes is posted in the first open month'
    : "The whole month, from the provider's dashboard"
  const upload = folded(
    'Upload a statement',
    forms.uploadForm(
      `${path}/statement`,
      forms.field('file', 'Statement', { type: 'file', hint }),
      actions(button('Read this file')),
    ),
  )
  if (closed) return upload
  const anyway = () =>
    folded(
      'If something cannot be read',
      forms.form(
        `${path}/close`,
        hidden('unknown', 'yes'),
        quiet('What was not read stays "unknown" in this month, and in the open ones before it.'),
        actions(button('Close with unknown figures')),
      ),
    )
  return [
    actions(
      forms.form(`${path}/read`, button('Read the statement and the chain', !statement || !isOver)),
      when(isOver, () => forms.form(`${path}/close`, button(`Close ${monthText(month)}`, statement !== null))),
    ),
    upload,
    when(isOver && (!statement || !tokens || business.owedAmount === null), anyway),
  ]
}

const documentsCard = ({ month, closed }: MonthSummary, files: readonly MonthFile[]): Content =>
  card(closed ? 'Documents' : 'Drafts', [
    actions(files.map(({ name, title }) => linkButton(`/months/${month}/file?name=${name}`, title))),
    quiet(
      html`<small>${closed ? html`Checked against its seal, <code>${closed.seal}</code>` : 'The journal and the policy schedules come with the close.'}</small>`,
    ),
  ])

export async function monthPage(visit: Visit): Promise<Page> {
  const deps = openAccounts(visit)
  const summary = await readMonth(deps, visit.id)
  const { month, currency, wallet, business, closed } = summary
  visit.log('saw', `saw the accounts of ${month}`)
  const page = {
    title: monthText(month),
    about: text(`${periodText(summary)} ${statusText(summary)}`),
    section: '/months',
  } as const
  const own = when(visit.user.role === 'officer', () => officerActions(visit, summary, deps.nowMs >= monthEndMs(month)))
  if (!summary.isPosted)
    return {
      ...page,
      content: [note('Its figures are unknown until an officer reads the statement and the chain.'), own],
    }
  const money = (amount: bigint | null) => `${figureWriter(currency)(amount)}${amount === null ? '' : ` ${currency}`}`
  const documents = documentsCard(summary, monthFiles(deps, summary, requireProgramme(visit).premiums.sms))
  return {
    ...page,
    content: [
      figures(
        ['Unexplained', money(summary.unexplainedAmount)],
        ['In the wallet', money(wallet.closingAmount)],
        ['Gross premium', money(business.grossAmount)],
        ['Owed to farmers', money(business.owedAmount)],
      ),
      summary.warnings.map(note),
      closed ? documents : own,
      reconciliationCard(visit, summary),
      html`<div class="columns">${[walletSection, businessSection].map(section => sectionCard(section(summary)))}</div>`,
      when(summary.cooperatives.length > 0, () => cooperativesCard(visit, summary, deps.nowMs)),
      sectionCard(tokensSection(summary)),
      sectionCard(trialSection(summary)),
      closed ? own : documents,
    ],
  }
}
