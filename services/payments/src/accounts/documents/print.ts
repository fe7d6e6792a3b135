import { STYLE } from '@nexus/evidence/aep/page-style'
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { monthText } from '../../store/calendar.ts'
import type { MonthSummary } from '../summary.ts'
import { monthSections, periodText, type Section, statusText } from './sections.ts'

const OWN_STYLE = `td,th{overflow-wrap:break-word}.figure{text-align:right;font-variant-numeric:tabular-nums}td.figure{white-space:nowrap}
.total{font-weight:600}.quiet,dt{color:var(--soft)}code,dd{overflow-wrap:anywhere}dl div{display:flex;gap:1rem}dt{flex:0 0 10rem}dd{margin:0}
.schedule h2{margin-top:1.2rem}.schedule+.schedule{break-before:page;margin-top:3rem}
@media print{body{padding:0;font-size:10pt}table{font-size:inherit}tr{break-inside:avoid}h2{break-after:avoid}}`

export const printablePage = (title: string, body: Markup): string =>
  htmlPage({ title, style: STYLE + OWN_STYLE, isStandalone: true }, body)

export function sectionTable({ title, columns, figures, rows, note }: Section): Markup {
  const kind = (column: number) => (column >= columns.length - figures ? 'figure' : '')
  const cell = (text: string, n: number) => html`<td class="${kind(n)}" data-title="${columns[n] ?? ''}">${text}</td>`
  return html`<table class="accounts" aria-label="${title}"><thead><tr>${columns.map((name, n) => html`<th scope="col" class="${kind(n)}">${name}</th>`)}</tr></thead>
<tbody>${rows.map(({ cells, isTotal }) => html`<tr class="${isTotal ? 'total' : ''}">${cells.map(cell)}</tr>\n`)}</tbody></table>
${note ? html`<p class="quiet"><small>${note}</small></p>` : nothing}`
}

export function statementPage(summary: MonthSummary): string {
  const title = `Month-end statement, ${monthText(summary.month)}`
  return printablePage(
    title,
    html`<h1>${title}</h1>
<p>${periodText(summary)} ${statusText(summary)}</p>
${summary.warnings.map(warning => html`<p>${warning}</p>`)}
${monthSections(summary).map(section => html`<section><h2>${section.title}</h2>${sectionTable(section)}</section>\n`)}
${summary.closed ? html`<p class="quiet">Seal <code>${summary.closed.seal}</code></p>` : nothing}`,
  )
}
