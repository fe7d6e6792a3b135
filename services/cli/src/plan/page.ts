import { amountText } from '@nexus/cover/backtest/money'
import type { PastRecord } from '@nexus/cover/plan/backtest'
import { planText } from '@nexus/cover/plan/words'
import { STYLE } from '@nexus/evidence/aep/page-style'
import { html } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { hasSeasons, pastText } from './record.ts'

const OUTCOMES = {
  before: 'people were paid before it',
  missed: 'missed',
  earlier: 'the money of the season was spent before',
  unknown: 'no forecasts to judge',
} as const

/** One self-contained page for donors: nothing is fetched, nothing runs. All text of the plan stays text. */
export function pastPage(record: PastRecord, hasFloods: boolean): string {
  const { plan, phases, floods } = record
  const last = phases.at(-1)
  const payments = phases.flatMap(({ name, payments: all }) => all.map(payment => ({ ...payment, name })))
  return htmlPage(
    { title: `${plan.name}: what this plan would have done`, style: STYLE, isStandalone: true },
    html`<header>
<p class="kind">What this plan would have done</p>
<h1>${plan.name}</h1>
${last === undefined || !hasSeasons(record, last) ? html`<p>No season has enough data to say how often it pays.</p>` : html`<p class="reading"><strong>${`${amountText(last.yearlyAssets, last.budget)} ${last.budget.currency}`}</strong> <b>${`a year for ${last.name}, paid ${last.often}`}</b></p>`}
</header>
<main>
<section><h2>Plan</h2><ul>${planText(plan).map(line => html`<li>${line}</li>`)}</ul></section>
<section><h2>Result</h2><ul>${pastText(record, hasFloods).map(line => html`<li>${line}</li>`)}</ul></section>
<section><h2>Payments</h2><table><thead><tr><th scope="col">day</th><th scope="col">phase</th><th scope="col">flood</th><th scope="col">days ahead</th></tr></thead>
<tbody>${payments.map(({ day, name, flood, leadDays, isFalseAlarm, duringFlood }) => html`<tr><th scope="row">${day}</th><td>${name}</td><td>${flood ?? (duringFlood ? `during that of ${duringFlood}` : isFalseAlarm ? 'false alarm' : '')}</td><td class="number">${leadDays ?? ''}</td></tr>`)}</tbody></table></section>
<section><h2>Floods</h2><table><tbody>${floods.map(({ day, outcome }) => html`<tr><th scope="row">${day}</th><td>${OUTCOMES[outcome]}</td></tr>`)}</tbody></table></section>
<section><h2>Method</h2><p>For each day of each season, the evidence code of the plan was run on what its sources had published by then. A phase pays once a season. A season without a payment counts only if at least half of its days have an answer to every condition. A false alarm is no false evidence: the forecast said so, and the flood did not come. Its cost is part of the cost of a year.</p></section>
</main>`,
  )
}
