/** The donor's report of a purpose, with the rate and the fees that it needs. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { describeLedger, type LedgerReport } from '../../accounts/report/describe.ts'
import { ledgerReportFiles } from '../../accounts/report/files.ts'
import { amountText, type Line, reportSections } from '../../accounts/report/lines.ts'
import { stateFees } from '../../store/fees.ts'
import { rateText, statedRates } from '../../store/rates.ts'
import { button } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import { actions, type Content, card, day, folded, link, linkButton, note, quiet, table, text, when } from '../parts.ts'
import { type Routes, readNumber, type Visit } from '../routes.ts'
import { type OpenImport, openImport } from './import-frame.ts'
import { rateForm, saveRate } from './rules.ts'

/** The currencies that this import has rates for, the newest first. */
const donorCurrencies = ({ store }: Visit, { currency }: OpenImport): string[] => [
  ...new Set(
    statedRates(store)
      .reverse()
      .flatMap(({ base, quote }) => (base === currency ? quote : quote === currency ? base : [])),
  ),
]

function totalsTable(report: LedgerReport): Content {
  const donor = report.currency
  const lines = (reportSections(report)[0]?.lines ?? []).filter(
    ({ title, payments }) => payments !== '0' || title === 'Paid',
  )
  return table<Line>(
    'Totals',
    [
      { title: 'Item', kind: 'lead', cell: ({ title }) => title },
      { title: 'Payments', kind: 'labelled', cell: ({ payments }) => payments ?? 'unknown' },
      ...(donor ? [{ title: `In ${donor}`, cell: ({ converted }: Line) => amountText(converted, donor) }] : []),
      { title: 'Amount', kind: 'side', cell: ({ amount, currency }) => amountText(amount, currency) },
    ],
    lines,
  )
}

function entryCards(visit: Visit, one: OpenImport, report: LedgerReport): Content {
  const { forms } = visit
  const withoutRate = report.imports.find(({ rate, currency }) => rate === null && currency !== report.currency)
  const withoutFees = report.imports.find(({ fees, sentAt }) => !fees.isComplete && sentAt !== null)
  const unconverted = report.imports
    .filter(({ fees }) => report.currency !== null && fees.isComplete && fees.converted === null)
    .flatMap(({ fees, currency, day }) =>
      fees.known
        .filter(fee => fee.currency !== currency && fee.currency !== report.currency)
        .map(fee => note(`Fees in ${fee.currency} need a rate to ${report.currency} for ${day}.`)),
    )
  const imports = report.imports
    .filter(({ sentAt }) => sentAt !== null)
    .map(({ number, day }) => [`${number}`, `Import ${number}, ${day}`] as const)
  const rate = rateForm(visit, `${one.path}/rate`, withoutRate?.day ?? day(one.sentAt))
  const fees = forms.form(
    `${one.path}/fees`,
    forms.select('import', 'Fees of', imports, { value: `${(withoutFees ?? one).number}` }),
    forms.field('amount', 'All its fees', { hint: `In ${one.currency}, or such as 12 USD` }),
    forms.field('invoice', 'Source of the fees'),
    actions(button('Save the fees')),
  )
  return html`<div class="columns">${[
    card('Exchange rate', [
      report.rates.map(used => quiet(text(rateText(used)))),
      withoutRate ? rate : folded('Enter another rate', rate),
    ]),
    card(
      'Fees',
      withoutFees
        ? [
            when(visit.settings.readProgramme, () =>
              quiet(
                html`They are unknown until ${link('/months', 'Month-end')} has read the provider's statement, or you enter them.`,
              ),
            ),
            fees,
          ]
        : [
            quiet(
              report.imports.every(({ fees }) => fees.isComplete)
                ? 'All fees are known.'
                : 'The fees of what is not sent yet are unknown.',
            ),
            unconverted,
            folded('Correct the fees', fees),
          ],
    ),
  ]}</div>`
}

function reportPage(visit: Visit): Page {
  const { store, at, query, log } = visit
  const one = openImport(visit)
  const currencies = donorCurrencies(visit, one)
  const currency = currencies.find(code => code === query.get('currency')) ?? currencies[0]
  const report = describeLedger(store, { purpose: one.purpose, currency, at })
  log('saw', `saw the report of import ${one.number}`)
  const file = (ending: string, scope = 'purpose') =>
    `${one.path}/report-file?${new URLSearchParams({ as: ending, scope, currency: currency ?? '' })}`
  const others = currencies
    .filter(code => code !== currency)
    .map(code => html` · ${link(`${one.path}/report?currency=${code}`, `in ${code}`)}`)
  const isOpen = report.imports.some(({ figures }) => figures.sent.payments || figures.unknown.payments)
  const page = one.page(
    'Report',
    card("The donor's report", [
      quiet('It covers all approved imports of this purpose, and names nobody who was paid.'),
      when(isOpen, () => note('Some payments have no clear result yet.')),
      totalsTable(report),
      actions(linkButton(file('html'), 'Download the report', true), linkButton(file('csv'), 'As a table')),
      html`<p><small>${link(file('json'), 'JSON')} · ${link(file('html', 'ledger'), 'all purposes')}${others}</small></p>`,
    ]),
    when(one.isOfficer, () => entryCards(visit, one, report)),
  )
  const numbers = report.imports.map(({ number }) => number)
  return { ...page, title: one.purpose, about: `${numbers.length === 1 ? 'Import' : 'Imports'} ${numbers.join(', ')}` }
}

export function addReport(routes: Routes): void {
  routes.get('/imports/:id/report', READERS, reportPage)
  routes.get('/imports/:id/report-file', READERS, visit => {
    const { store, at, query, log } = visit
    const { number, purpose } = openImport(visit)
    const isWhole = query.get('scope') === 'ledger'
    const report = describeLedger(store, {
      purpose: isWhole ? undefined : purpose,
      currency: query.get('currency') || undefined,
      at,
    })
    const [name, body] = [...ledgerReportFiles(report)].find(([name]) => name === `report.${query.get('as')}`) ?? []
    if (name === undefined || body === undefined) throw inputError('no-such-file', 'the report has no such form')
    log('downloaded', `downloaded ${name} of ${isWhole ? 'all purposes' : `the purpose of import ${number}`}`)
    return { name, body }
  })
  routes.post(
    '/imports/:id/rate',
    ['officer'],
    visit => {
      saveRate(visit)
      return { to: `${openImport(visit).path}/report`, done: 'The rate is saved.' }
    },
    { again: reportPage },
  )
  routes.post(
    '/imports/:id/fees',
    ['officer'],
    visit => {
      const { store, user, at, sent, change } = visit
      const [number, amount] = [readNumber(sent.text('import')), sent.text('amount')]
      const source = sent.required('invoice', 'the source of the fees')
      change(`stated the fees of import ${number} as ${amount}`, () =>
        stateFees(store, { number, amount, source, by: user.name, at }),
      )
      return { to: `${openImport(visit).path}/report`, done: 'The fees are saved.' }
    },
    { again: reportPage },
  )
}
