/** What selling a list would do. The officer corrects its rows in place. */

import { unscaleDecimal } from '@nexus/kit/decimal'
import { html } from '@nexus/kit/markup'
import { problemAdvice } from '@nexus/kit/remedies'
import { currencyDecimals, moneyText } from '../../formats/currency.ts'
import { type Column, wordOf } from '../../people/lists/columns.ts'
import { memberId } from '../../people/register/identity.ts'
import { exposureText } from '../../policies/local-currency/exposure.ts'
import { type Reason, reasonTexts } from '../../policies/reasons.ts'
import type { Action, ListResult, SaleList, SoldRow } from '../../policies/sell-list.ts'
import { button, hidden } from '../forms.ts'
import { listVersion } from '../lists.ts'
import { deskText, pageMessage } from '../messages.ts'
import {
  actions,
  badge,
  type Content,
  capital,
  card,
  count,
  figures,
  formTabs,
  link,
  note,
  PAGE_ROWS,
  paginate,
  people,
  quiet,
  submitTo,
  table,
  text,
  when,
} from '../parts.ts'
import type { Visit } from '../routes.ts'
import type { MemberList } from '../sale-lists.ts'
import { cellInput, releaseInput } from './list-changes.ts'
import { confirmInput } from './list-confirmations.ts'

const MAX_MISSING = 20

const ACTIONS: Readonly<Record<Action, string>> = {
  new: 'new',
  'top-up': 'top-up',
  corrected: 'corrected',
  'number-pending': 'new number, for the approver',
  unchanged: 'unchanged',
  held: 'held',
  refused: 'refused',
  unknown: 'no answer',
}

/** The cell that is most likely wrong, where the bridge objects. */
const SUSPECTS: Partial<Record<Reason, Column>> = {
  'bad-number': 'phone',
  'shared-phone': 'phone',
  'other-number': 'phone',
  'bad-sum': 'amount',
  'over-cap': 'amount',
  'already-insured': 'amount',
  'no-offer': 'place',
  'other-place': 'place',
  'other-person': 'person',
}

const hasProblem = ({ outcome }: SoldRow): boolean => 'problem' in outcome
const isChange = (row: SoldRow): boolean => !hasProblem(row) && row.action !== 'unchanged'

export const countsText = ({ rows }: ListResult): string =>
  Object.entries(ACTIONS)
    .map(([action, word]) => [rows.filter(row => row.action === action).length, word] as const)
    .flatMap(([n, word]) => (n ? `${n.toLocaleString('en')} ${word}` : []))
    .join(', ')

const personCell = ({ name, person, row }: SoldRow): Content =>
  html`${text(name || memberId(person))} <small>Row ${row ?? ''}</small>`

function problemTable({ forms }: Visit, read: SaleList, shown: SoldRow[], currency: string): Content {
  const unread = new Map(read.read.problems.map(({ row, column }) => [row, column]))
  const remarks = shown.some(({ row }) => unread.get(row ?? 0) === 'status') ? read.problemRows() : undefined
  function correction({ row, outcome, person, phone, place, name, sumAmount }: SoldRow): Content {
    const reason = 'reason' in outcome ? outcome.reason : undefined
    const column = unread.get(row ?? 0) ?? (reason && SUSPECTS[reason])
    if (!column || row === null) return ''
    if (column === 'status') return releaseInput(forms, row, remarks?.get(row)?.remark ?? '')
    const amount = sumAmount ? unscaleDecimal(sumAmount, currencyDecimals(currency)).replace(/\.0+$/, '') : ''
    const cells: Partial<Record<Column, string>> = { person: memberId(person), phone, place, name, amount }
    return [
      html`<small aria-hidden="true">${capital(wordOf(column))}</small>`,
      cellInput(row, column, cells[column] ?? ''),
    ]
  }
  const problem = ({ action, outcome }: SoldRow) =>
    html`${badge(ACTIONS[action], action === 'refused' ? 'bad' : 'warm')} ${text('problem' in outcome ? deskText(problemAdvice(outcome)) : '')}`
  // A held row is confirmed under Policies. One that was dismissed does not get there again.
  const confirmation = ({ row, person, action, outcome }: SoldRow) =>
    when(
      action === 'refused' && 'remedies' in outcome && outcome.remedies?.some(({ name }) => name === 'confirmSale'),
      () => confirmInput(forms, row ?? 0, person, 'Sell after all'),
    )
  const leaveOut = ({ row }: SoldRow) =>
    forms.checkbox(`out.${row}`, html`Leave out<span class="unseen"> row ${row ?? ''}</span>`)
  return table(
    'Problems',
    [
      { title: 'Person', kind: 'lead', cell: personCell },
      { title: 'Problem', kind: 'wide', cell: problem },
      { title: 'Correction', kind: 'wide', cell: one => [correction(one), confirmation(one)] },
      { title: 'Or drop it', kind: 'side', cell: leaveOut },
    ],
    shown,
  )
}

function priceTable(shown: SoldRow[], currency: string): Content {
  const change = ({ action, outcome }: SoldRow): Content => [
    badge(ACTIONS[action]),
    'cause' in outcome && outcome.cause ? html`<small>${capital(reasonTexts[outcome.cause])}</small>` : '',
    'warning' in outcome && outcome.warning
      ? html`<small>${deskText({ reason: outcome.warning, remedies: outcome.remedies })}</small>`
      : '',
  ]
  const price = ({ outcome }: SoldRow) => (outcome.kind === 'started' ? moneyText(outcome.priceAmount, currency) : '')
  return table(
    'Prices',
    [
      { title: 'Person', kind: 'lead', cell: personCell },
      { title: 'Phone', cell: ({ phone }) => text(phone) },
      { title: 'Place', cell: ({ place }) => text(place) },
      { title: 'Change', cell: change },
      { title: 'Sum insured', kind: 'labelled', cell: ({ sumAmount }) => moneyText(sumAmount, currency) },
      { title: 'Price', kind: 'side', cell: price },
    ],
    shown,
  )
}

/** All in one form, so that selling loses nothing that was typed. */
export function salePreview(visit: Visit, list: MemberList, read: SaleList, result: ListResult): Content {
  const { forms, query } = visit
  const { currency, rows, missing, sumAmount, priceAmount, creditAmount } = result
  const { payer } = list.terms
  const path = `/sell/${list.number}`
  const [problems, changes] = [rows.filter(hasProblem), rows.filter(isChange)]
  const priced = [...changes, ...rows.filter(({ action }) => action === 'unchanged')]
  const showsPrices = problems.length === 0 || query.get('show') === 'prices'
  const all = showsPrices ? priced : problems
  const { offset, links } = paginate(`${path}/cells`, query, all.length, submitTo)
  const shown = all.slice(offset, offset + PAGE_ROWS)
  const label = changes.length > 0 ? `Sell to ${people(changes.length)}` : 'Keep these rows for the clerks'
  const effect = payer
    ? html`Covers are bought at once, and cannot be cancelled. ${text(payer)} then owes you their price.`
    : 'Each phone asks for the PIN at once, so sell when they expect it.'
  return [
    figures(
      ['To sell', html`${people(changes.length)} <small>${countsText(result)}</small>`],
      ['Sum insured', moneyText(sumAmount, currency)],
      [payer ? 'The cooperative pays' : 'They pay', moneyText(priceAmount, currency)],
      Boolean(result.smsCount) && ['SMS to confirm', `${result.smsCount}`],
      creditAmount > 0n && ['No longer owed', moneyText(creditAmount, currency)],
    ),
    when(sumAmount, () => note(`${exposureText(result)}.`)),
    read.warnings.map(({ message }) =>
      note([pageMessage(message), ' ', link(`${path}/columns`, 'Choose the columns')]),
    ),
    when(read.hasNoIds, () => note('The list has no IDs, so each number counts as one member.')),
    when(missing.length, () =>
      note(
        `${people(missing.length)} missing from this list, and still insured: ${missing.slice(0, MAX_MISSING).map(memberId).join(', ')}.`,
      ),
    ),
    forms.form(
      `${path}/cells`,
      hidden('seen', listVersion(list)),
      card(count(rows.length, 'row'), [
        when(problems.length, () =>
          formTabs('Rows', [
            { href: `${path}/cells?show=problems`, label: `Problems (${problems.length})`, isCurrent: !showsPrices },
            { href: `${path}/cells?show=prices`, label: `Prices (${priced.length})`, isCurrent: showsPrices },
          ]),
        ),
        showsPrices
          ? priceTable(shown, currency)
          : [problemTable(visit, read, shown, currency), actions(button('Save and check again'))],
        links,
      ]),
      when(result.counts.held, () =>
        quiet(
          'A held row is not sold yet. On the next page you confirm it, or say that it is somebody whom you know already.',
        ),
      ),
      when(changes.length, () => quiet(effect)),
      changes.length + problems.length === 0
        ? quiet('The book has all of this list already.')
        : actions(html`<button class="main" formaction="${path}/sell">${label}</button>`),
    ),
  ]
}
