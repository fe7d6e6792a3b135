import type { RiverStudy } from '@nexus/cover/plan/river-study'
import { PERCENTS, type Skill } from '@nexus/cover/plan/thresholds'
import { STYLE } from '@nexus/evidence/aep/page-style'
import { html, type Markup } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { PLAN_PERCENT, SKILL_HEAD, skillRows, studyNotes, thresholdText } from './study-text.ts'

const KINDS = [
  { field: 'hits', label: 'hits', colour: 'var(--line)' },
  { field: 'misses', label: 'misses', colour: 'var(--index)' },
  { field: 'falseAlarms', label: 'false alarms', colour: 'var(--threshold)' },
] as const
const [WIDTH, HEIGHT, LEFT, TOP, BOTTOM, BAR] = [460, 170, 30, 10, 130, 9]

/** Three bars for each lead time. @param max the top of the axis, an even number that all charts share */
function chart(title: string, skill: readonly Skill[], max: number): Markup {
  const step = (WIDTH - LEFT) / skill.length
  const y = (count: number) => Math.round(BOTTOM - (count / max) * (BOTTOM - TOP))
  const groups = skill.map((one, n) => {
    const x = Math.round(LEFT + (n + 0.5) * step)
    const bars = KINDS.map(
      ({ field, label, colour }, k) =>
        html`<rect x="${x + (k - 1.5) * BAR}" y="${y(one[field])}" width="${BAR - 1}" height="${BOTTOM - y(one[field])}" fill="${colour}"><title>${`${label} at ${one.leadDays} days: ${one[field]}`}</title></rect>`,
    )
    return html`${bars}<text x="${x}" y="${BOTTOM + 16}" text-anchor="middle">${one.leadDays}</text>`
  })
  const grid = [0, max / 2, max].map(
    count =>
      html`<line x1="${LEFT}" x2="${WIDTH}" y1="${y(count)}" y2="${y(count)}"/><text x="${LEFT - 6}" y="${y(count) + 4}" text-anchor="end">${count}</text>`,
  )
  return html`<figure><figcaption>${title}</figcaption><svg viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="${`${title}: hits, misses and false alarms by lead time. The tables below have the numbers.`}"><g class="grid">${grid}</g>${groups}<text x="${(WIDTH + LEFT) / 2}" y="${HEIGHT - 4}" text-anchor="middle">days ahead</text></svg></figure>`
}

/** One self-contained page: nothing is fetched, nothing runs. */
export function studyPage(name: string, study: RiverStudy): string {
  const shown = study.skill.filter(({ percent }) => percent === PLAN_PERCENT)
  const highest = Math.max(1, ...shown.flatMap(one => KINDS.map(({ field }) => one[field])))
  const max = 2 * Math.ceil(highest / 2)
  const charts = [...Map.groupBy(shown, thresholdText)].map(([title, skill]) => chart(title, skill, max))
  const tables = PERCENTS.map(
    percent => html`<section><h2>${`Hits/misses/false alarms if ${percent} % of the members must pass`}</h2><div class="plot"><table>
<thead><tr>${SKILL_HEAD.map(cell => html`<th scope="col" class="number">${cell}</th>`)}</tr></thead>
<tbody>${skillRows(study, percent).map(([title, ...cells]) => html`<tr><th scope="row" class="number">${title ?? ''}</th>${cells.map(cell => html`<td class="number">${cell}</td>`)}</tr>`)}</tbody></table></div></section>`,
  )
  return htmlPage(
    { title: `${name}: thresholds compared`, style: STYLE, isStandalone: true },
    html`<header><p class="kind">Thresholds compared</p><h1>${name}</h1></header>
<main>
<section><ul style="overflow-wrap:anywhere">${studyNotes(study).map(line => html`<li>${line}</li>`)}</ul></section>
<section><h2>${`If ${PLAN_PERCENT} % of the members must pass the threshold`}</h2>
<p>Bars, from the left: ${KINDS.map(({ label, colour }) => html`<span style="color:${colour};white-space:nowrap">■ ${label}</span> `)}</p>
<div class="columns">${charts}</div></section>
${tables}
<section><h2>Method</h2><p>A hit is a flood whose first day was forecast so many days ahead, give or take a day. A miss is a flood whose day had a forecast that did not see it. A false alarm is a run of days that were forecast to flood, with no flood within a day of them. A flood lasts from its first day to its last. Days without a forecast count as none of these. Data: GEOGLOWS and ECMWF, CC BY-NC-SA 4.0.</p></section>
</main>`,
  )
}
