import { html, type Markup, nothing } from '@nexus/kit/markup'
import { returnLevel, sumNumbers, type Weighted } from '../../pricing/statistics.ts'
import { type Money, moneyText } from '../money.ts'
import { percent, shareAssets } from '../report.ts'
import { PLOT, round, SIZE, tickStep } from './chart.ts'

export const RETURN_PERIODS = [2, 5, 10, 20, 50, 100, 200]
const MAX_PERIOD = 200
const POINTS = 300

export interface Exceedance {
  /** As shares of the limit: simulated years, or else the past ones. */
  losses: readonly Weighted[]
  /** The years as they were. */
  past: readonly { name: string; share: number }[]
  limit: Money
  /** A shared limit, which cuts the losses above it. */
  sharedAssets?: bigint | undefined
}

/** The loss of a year against its return period, as a curve and a table. It goes no further than its years reach. */
export function exceedanceSection({ losses, past, limit, sharedAssets }: Exceedance): Markup {
  const maxPeriod = Math.min(MAX_PERIOD, losses.length)
  const periods = RETURN_PERIODS.filter(period => period <= maxPeriod)
  if (periods.length < 2 || sumNumbers(losses.map(({ weight }) => weight)) === 0) return nothing
  const sorted = losses.toSorted((a, b) => b.value - a.value)
  const level = (period: number) => returnLevel(sorted, period)
  const dots = past
    .toSorted((a, b) => b.share - a.share)
    .map((year, rank) => ({ ...year, period: past.length / (rank + 1) }))
    .filter(({ share, period }) => share > 0 && period <= maxPeriod)
  const cap = Number(sharedAssets ?? 0n) / Number(limit.assets)
  const highest = 100 * Math.max(level(maxPeriod), dots[0]?.share ?? 0, cap)
  const step = tickStep(highest)
  const ticks = Array.from({ length: Math.max(1, Math.ceil(highest / step)) + 1 }, (_, n) => n * step)
  const x = (period: number) =>
    round(PLOT.left + ((PLOT.right - 20 - PLOT.left) * Math.log(period)) / Math.log(maxPeriod))
  const y = (share: number) => round(PLOT.bottom - ((PLOT.bottom - PLOT.top) * 100 * share) / (ticks.at(-1) ?? 1))
  const curve = Array.from({ length: POINTS }, (_, n) => maxPeriod ** ((n + 1) / POINTS))
  const capLine =
    sharedAssets === undefined
      ? nothing
      : html`<line class="shared" x1="${PLOT.left}" x2="${PLOT.right}" y1="${y(cap)}" y2="${y(cap)}" stroke="var(--index)" stroke-width="2" stroke-dasharray="6 4"/><text x="${PLOT.left + 8}" y="${y(cap) + 16}">${`shared limit, ${moneyText(sharedAssets, limit)}`}</text>`
  const row = (name: string, text: (share: number) => string) =>
    html`<tr><th scope="row">${name}</th>${periods.map(period => html`<td class="number">${text(level(period))}</td>`)}</tr>`
  return html`<section><h2>Exceedance curve</h2>
<figure><div class="plot" tabindex="0" role="group" aria-label="Exceedance curve"><svg viewBox="0 0 ${SIZE.width} ${SIZE.height}" role="img" aria-label="Loss by return period">
<g class="grid">${ticks.map(tick => html`<line x1="${PLOT.left}" x2="${PLOT.right}" y1="${y(tick / 100)}" y2="${y(tick / 100)}"/><text x="${PLOT.left - 8}" y="${y(tick / 100) + 4}" text-anchor="end">${`${Number(tick.toPrecision(6))}`}</text>`)}
${periods.map(period => html`<line x1="${x(period)}" x2="${x(period)}" y1="${PLOT.top}" y2="${PLOT.bottom}"/><text x="${x(period)}" y="${PLOT.bottom + 20}" text-anchor="middle">1 in ${period}</text>`)}</g>
<text x="${PLOT.left}" y="${PLOT.top - 10}">% of ${sharedAssets === undefined ? 'the limit' : 'the own limits'}, by return period in years</text>
${capLine}<polyline class="line" points="${curve.map(period => `${x(period)},${y(level(period))}`).join(' ')}"/>
<g class="dots">${dots.map(({ name, share, period }) => html`<circle cx="${x(period)}" cy="${y(share)}" r="3"><title>${`${name}: ${percent(share)}`}</title></circle>`)}</g>
</svg></div><figcaption>Line: the loss that one year in so many exceeds, on the basis of the expected loss. Dots: the past years as they were. Beyond 1 in ${past.length}, the true loss can be far higher.</figcaption></figure>
<div class="plot" tabindex="0" role="group" aria-label="Return periods"><table class="years"><thead><tr><th scope="col">return period</th>${periods.map(period => html`<th scope="col" class="number">1 in ${period}</th>`)}</tr></thead>
<tbody>${row('loss', share => moneyText(shareAssets(limit, share), limit))}${row(sharedAssets === undefined ? 'of the limit' : 'of the own limits', percent)}</tbody></table></div></section>`
}
