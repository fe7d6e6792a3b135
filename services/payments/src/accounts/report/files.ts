import { STYLE } from '@nexus/evidence/aep/page-style'
import { csvText } from '@nexus/kit/csv'
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import type { LedgerReport } from './describe.ts'
import { amountText, type Line, reportSections, reportTitle, type Section, UNKNOWN } from './lines.ts'

export type ReportFileName = 'report.html' | 'report.csv' | 'report.json'

export const ledgerReportFiles = (report: LedgerReport): Map<ReportFileName, string> =>
  new Map([
    ['report.html', ledgerReportPage(report)],
    ['report.csv', ledgerReportTable(report)],
    ['report.json', `${JSON.stringify(report, null, 2)}\n`],
  ])

/** One row for each figure and each fact. The rows of the total have no import. */
function ledgerReportTable(report: LedgerReport): string {
  const donor = report.currency
  const header = [
    'Section',
    'Import',
    'Item',
    'Payments',
    'Amount',
    'Currency',
    ...(donor ? [`Amount (${donor})`] : []),
    'Text',
  ]
  const rows = reportSections(report).flatMap(({ title, import: number, lines, facts }) => {
    const first = [title, `${number ?? ''}`]
    return [
      ...lines.map(({ title: item, payments, amount, currency, converted }) => {
        const figures = [payments, amount, currency, ...(donor ? [converted] : [])]
        return [...first, item, ...figures.map(value => value ?? UNKNOWN), '']
      }),
      ...facts.map(([item, text]) => [...first, item, '', '', '', ...(donor ? [''] : []), text]),
    ]
  })
  return csvText([header, ...rows])
}

const OWN_STYLE = `table{margin-bottom:1rem}tbody th{width:14rem}.number{text-align:right}
@media print{section{break-inside:avoid}body{padding:0;font-size:11pt}}`

function ledgerReportPage(report: LedgerReport): string {
  const title = reportTitle(report)
  return htmlPage(
    { title, style: STYLE + OWN_STYLE },
    html`<p class="kind">Report for a donor</p>
<h1>${title}</h1>
<p class="when">From the organisation's own ledger, on ${report.madeAt.slice(0, 10)}. "Still owed" is what has not been sent yet, and what was refused and not approved again.</p>
${reportSections(report).map(section => sectionMarkup(section, report.currency))}`,
  )
}

function sectionMarkup({ title, lines, facts }: Section, donor: string | null): Markup {
  const number = (text: string) => html`<td class="number">${text}</td>`
  const heading = (text: string) => html`<th scope="col" class="number">${text}</th>`
  const row = ({ title: name, payments, amount, currency, converted }: Line) =>
    html`<tr><th scope="row">${name}</th>${number(payments ?? UNKNOWN)}${number(amountText(amount, currency))}${donor ? number(amountText(converted, donor)) : nothing}</tr>
`
  const figures = html`<table>
<thead><tr><td></td>${heading('Payments')}${heading('Amount')}${donor ? heading(`In ${donor}`) : nothing}</tr></thead>
<tbody>
${lines.map(row)}</tbody>
</table>`
  return html`<section>
<h2>${title}</h2>
${lines.length === 0 ? nothing : figures}
<table><tbody>
${facts.map(([name, text]) => html`<tr><th scope="row">${name}</th><td>${text}</td></tr>`)}
</tbody></table>
</section>
`
}
