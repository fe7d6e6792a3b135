import { html, type Markup, nothing } from '@nexus/kit/markup'
import { phaseIndex } from '../../design/phase.ts'
import { exactText } from '../money.ts'
import { indexText, percent, type Report, shareText, yearName } from '../report.ts'
import type { Payout } from '../year-result.ts'
import { yearNote } from './years-table.ts'

const head = (text: string) => html`<th scope="col" class="number">${text}</th>`
const group = (text: string, columns: number) => html`<th scope="colgroup" colspan="${columns}">${text}</th>`
const cell = (text: string) => html`<td class="number">${text}</td>`
const shareCell = (share: number | undefined) => cell(share === undefined ? '' : percent(share))

/** A row for each year, with two columns for each phase. A table of many phases scrolls, and breaks no number. */
export function yearsSection(report: Report): Markup {
  const { design, years, risk, replayed = [] } = report
  const { limit, phases } = design
  const isOne = phases.length === 1
  const amount = (payout: Payout | null) => cell(payout === null ? '' : exactText(payout.assets, limit))
  const indexHeads = phases.map(phase => {
    const { unit } = phaseIndex(design, phase)
    return html`${head(unit ? `index (${unit})` : 'index')}${isOne ? nothing : head(limit.currency)}`
  })
  const priceHeads = [
    ...(risk ? [`as if ${report.price?.year}`] : []),
    ...(replayed.length > 0 ? ['premium then'] : []),
  ]
  const rows = years.map(result => {
    const { year, payout, missingDays } = result
    const own = result.phases.map(
      (phase, n) => html`${cell(indexText(report, phase, n))}${isOne ? nothing : amount(phase.payout)}`,
    )
    const prices = [risk?.payouts.get(year), replayed.find(one => one.year === year)?.premium].slice(
      0,
      priceHeads.length,
    )
    return html`<tr${payout?.assets ? html` class="paid"` : nothing}><th scope="row">${yearName(report, year)}</th>${own}${cell(`${missingDays}`)}${cell(payout ? shareText(payout.wad) : '')}${amount(payout)}${prices.map(shareCell)}<td>${yearNote(report, result)}</td></tr>`
  })
  const groups = html`<tr><td></td>${phases.map(({ name }) => group(name, 2))}${group('whole cover', 3 + priceHeads.length)}<td></td></tr>`
  return html`<section><h2>Years</h2>
${risk ? html`<p class="kind">Shaded years paid. As if: the payout with gaps filled, in the climate of the cover's year.${replayed.length > 0 ? ' Premium then: priced only from earlier years.' : ''} Shares are of the limit.</p>` : nothing}
<div class="plot" tabindex="0" role="group" aria-label="Years"><table class="years"><thead>${isOne ? nothing : groups}<tr><th scope="col">year</th>${indexHeads}${['missing days', 'payout', limit.currency, ...priceHeads].map(head)}<th scope="col">note</th></tr></thead>
<tbody>${rows}</tbody></table></div></section>`
}
