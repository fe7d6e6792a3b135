import { WAD } from '@nexus/kit/bigint'
import type { Markup } from '@nexus/kit/markup'
import { html } from '@nexus/kit/markup'
import type { DesignIndex, DesignPhase } from '../../design/design.ts'
import type { PhaseYear } from '../backtest.ts'
import { PLOT, round, SIZE, tickStep } from './chart.ts'

/** The payout of a phase against its index, with a dot for each year. */
export function payoutCurve(
  { unit, decimals }: DesignIndex,
  { name, formula: { knots } }: DesignPhase,
  years: readonly { name: string; year: PhaseYear }[],
): Markup {
  const dots = years.flatMap(({ name: label, year: { x, payout } }) =>
    x === null || payout === null ? [] : [{ label, x: Number(x), wad: payout.wad }],
  )
  const ends = [...knots.map(({ x }) => Number(x)), ...dots.map(({ x }) => x)]
  const [low, high] = [Math.min(...ends), Math.max(...ends)]
  const margin = (high - low || 10 ** decimals) * 0.05
  const from = low >= 0 ? Math.max(0, low - margin) : low - margin
  const to = high + margin
  const px = (x: number) => round(PLOT.left + ((PLOT.right - PLOT.left) * (x - from)) / (to - from))
  const py = (wad: bigint) => round(PLOT.bottom - (PLOT.bottom - PLOT.top) * (Number(wad) / Number(WAD)))
  const points = [
    [from, knots[0].below],
    ...knots.flatMap(({ x, below, above }) => [
      [Number(x), below],
      [Number(x), above],
    ]),
    [to, knots.at(-1)?.above ?? 0n],
  ] as [number, bigint][]
  const step = tickStep((to - from) / 10 ** decimals)
  const firstTick = Math.ceil(from / 10 ** decimals / step)
  const ticks = Array.from({ length: 6 }, (_, n) => (firstTick + n) * step * 10 ** decimals).filter(x => x <= to)
  return html`<svg viewBox="0 0 ${SIZE.width} ${SIZE.height}" role="img" aria-label="${`Payout of ${name} by index`}">
<g class="grid">${[0n, WAD / 2n, WAD].map(wad => html`<line x1="${PLOT.left}" x2="${PLOT.right}" y1="${py(wad)}" y2="${py(wad)}"/><text x="${PLOT.left - 8}" y="${py(wad) + 4}" text-anchor="end">${`${(100n * wad) / WAD}`}</text>`)}
${ticks.map(x => html`<text x="${px(x)}" y="${PLOT.bottom + 20}" text-anchor="middle">${`${Number((x / 10 ** decimals).toPrecision(6))}`}</text>`)}</g>
<text x="${PLOT.left}" y="${PLOT.top - 10}">${`% of the limit, by ${unit}`}</text>
<polyline class="line" points="${points.map(([x, wad]) => `${px(x)},${py(wad)}`).join(' ')}"/>
<g class="dots">${dots.map(({ label, x, wad }) => html`<circle cx="${px(x)}" cy="${py(wad)}" r="4"><title>${`${label}: ${x / 10 ** decimals} ${unit}`}</title></circle>`)}</g>
</svg>`
}
