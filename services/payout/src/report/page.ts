import { STYLE } from '@nexus/evidence/aep/page-style'
import { csvText } from '@nexus/kit/csv'
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { sentences } from '../control/sentences.ts'
import { listOtherCovers, OTHER_COVERS } from './climate.ts'
import type { Audience } from './figures.ts'
import { reasonLines } from './reasons.ts'
import { type Report, type SheetName, sheetNames, sheetOf } from './report.ts'
import type { Row } from './tables.ts'

const titles: Record<Audience, string> = {
  supervisor: 'Capital, covers and payouts',
  donor: 'Where the money went',
  climate: 'Climate risks that are insured',
}

const tableTitles: Record<SheetName, string> = {
  accounts: 'Accounts of each rail',
  events: 'From the event to the money',
  dividends: 'Resilience dividends: the subsidy saved, less the fee lost',
  rails: 'Rails. A cover or person that rails share counts once in "all"',
  indices: 'Indices over rails, with a row for each member',
  pools: 'Pools, with what was in them',
  covers: 'Covers, with the most that they can still pay',
  premiums: 'Premiums',
  payouts: 'Payouts that became due',
  payments: 'Payments. Each account has a number',
  capital: 'Capital that was put in or returned',
  orders: 'Payments to bank accounts and phones',
  bonds:
    'Bonds of a quorum of operators. Those that other accounts paid are slashed too, and cost the operators nothing',
  groups: 'Groups that share a limit',
  members: 'Members of these groups. Without its premium, a member’s payouts go to the seller',
  waits: 'Days from each storm or earthquake to its money',
  disputes: 'Disputed evidence',
  complaints: 'Complaints',
  wrong: 'Wrong payments',
}

/** On paper, whoever reads it finds the standard's own words for each part. */
const notes: Partial<Record<Audience, string>> = {
  climate:
    'For the disclosures of IFRS S2 on climate-related physical risks (paragraph 29c: amounts and shares) and on capital deployed towards them (29e: what is in pools that have sold only covers of climate risks).',
}

const OWN_STYLE = 'th,td{overflow-wrap:normal}tbody th{width:26rem}'

const day = (time: string) => time.slice(0, 10)

/** One line of the file for each figure and each row, so that a changed one is found. */
export function reportPage(report: Report): string {
  const { audience, period, figures, tables, pools, lastBlock, chainId } = report
  const title = report.absent?.includes('covers') ? 'Accounts and control' : titles[audience]
  const used = sheetNames.filter(name => sheetOf(report, name).length > 0)
  return htmlPage(
    { title: `${title}, ${day(period.from)} to ${day(period.to)}`, style: STYLE + OWN_STYLE },
    html`<p class="kind">Report for ${audience === 'climate' ? 'an annual report' : `a ${audience}`}</p>
<h1>${title}</h1>
<p class="when">From ${day(period.from)} until before ${day(period.to)}, as of ${lastBlock.time}${pools ? html`. Pools: ${pools.join(', ')}` : nothing}</p>
${notes[audience] === undefined ? nothing : html`<p>${notes[audience]}</p>`}
<section>
<table>
<tbody>
${figures.map(
  ({ title: name, value, unit, table }) =>
    html`<tr><th scope="row">${name}</th><td class="number">${grouped(value)} ${unit}</td><td>${used.includes(table) ? html`<a href="#${table}">see ${table}</a>` : nothing}</td></tr>
`,
)}</tbody>
</table>
</section>
${listSection(OTHER_COVERS, listOtherCovers(tables))}${listSection('Why money was released', reasonLines(tables))}${listSection(sentences['control.title'], report.control?.statements ?? [])}${used.map(name => tableSection(report, name, sheetOf(report, name)))}<section>
<h2>Check this report</h2>
<p>Every number is computed from the events of chain ${chainId}, until block ${lastBlock.number}. Whoever has this folder computes it again:</p>
<pre>nexus report verify FOLDER --rpc URL --manifest FILE</pre>
</section>`,
  )
}

const listSection = (title: string, lines: readonly string[]): Markup =>
  lines.length === 0
    ? nothing
    : html`<section>
<h2>${title}</h2>
<ul>
${lines.map(
  line => html`<li>${line}</li>
`,
)}</ul>
</section>
`

function tableSection(report: Report, name: SheetName, rows: readonly Row[]): Markup {
  const columns = columnsOf(rows)
  return html`<section id="${name}">
<h2>${tableTitles[name]}</h2>
<div class="plot">
<table>
<thead><tr>${columns.map(column => html`<th scope="col">${column}</th>`)}</tr></thead>
<tbody>
${rows.map(
  row => html`<tr>${columns.map(column => html`<td>${cellOf(report, name, column, row[column] ?? '')}</td>`)}</tr>
`,
)}</tbody>
</table>
</div>
</section>
`
}

/** Pages that show what a column names. Only transactions that paid somebody have one. */
const screens: Readonly<Record<string, string>> = {
  evidence: 'evidence',
  cover: 'cover',
  complaint: 'complaint',
}

function cellOf({ pages }: Report, table: SheetName, column: string, value: string | number): string | Markup {
  if (column === 'amount' || column === 'before') return grouped(String(value))
  const text = shortened(String(value))
  const screen = column === 'transaction' && table === 'payments' ? 'payout' : screens[column]
  if (!pages || !screen || value === '') return text
  return html`<a href="${pages.replace(/\/?(#.*)?$/, '/')}#/${screen}/${value}">${text}</a>`
}

/** Hashes and times are long, and the other files have them whole. */
function shortened(text: string): string | Markup {
  if (/^0x[0-9a-f]{64}$/i.test(text)) return html`<span title="${text}">${text.slice(0, 6)}…${text.slice(-4)}</span>`
  return text.replace(/^(\d{4}-\d\d-\d\d)T(\d\d:\d\d):\d\dZ$/, '$1 $2')
}

/** With commas between thousands. */
const grouped = (value: string): string => value.replace(/^-?\d+/, digits => digits.replaceAll(/\B(?=(\d{3})+$)/g, ','))

const columnsOf = (rows: readonly Row[]) => [...new Set(rows.flatMap(row => Object.keys(row)))]

/** The files of a report, by name. */
export function reportFiles(report: Report): Map<string, string> {
  const spreadsheets = sheetNames.flatMap((name): [string, string][] => {
    const rows = sheetOf(report, name)
    const columns = columnsOf(rows)
    const cells = rows.map(row => columns.map(column => String(row[column] ?? '')))
    return rows.length === 0 ? [] : [[`${name}.csv`, csvText([columns, ...cells])]]
  })
  const figures = report.figures.map(({ title, value, unit }) => [title, value, unit])
  return new Map([
    ['report.html', reportPage(report)],
    ['report.json', `${JSON.stringify(report, null, 2)}\n`],
    ['figures.csv', csvText([['figure', 'value', 'unit'], ...figures])],
    ...spreadsheets,
  ])
}
