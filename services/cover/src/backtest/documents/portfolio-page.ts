import { html, nothing } from '@nexus/evidence/aep/html'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { amountText, moneyText } from '../money.ts'
import { type Portfolio, portfolioText } from '../portfolio.ts'
import { methodText, type Place, type Report, shareAmountText } from '../report.ts'
import { barChart } from './chart.ts'
import { renderPage } from './page.ts'
import { attachmentAndExhaustion, placeNote } from './places.ts'

/** All places of a cover on one page that can be sent. */
export function portfolioPage(name: string, places: readonly Place[], portfolio: Portfolio | null): string {
  const reports = places.flatMap(({ report }) => report ?? [])
  const [first] = reports
  const sumOf = (amountIn: (report: Report) => bigint) =>
    first
      ? moneyText(
          reports.reduce((sum, report) => sum + amountIn(report), 0n),
          first.design.limit,
        )
      : 'unknown'
  const cell = (text: string) => html`<td class="number">${text}</td>`
  const head = (text: string) => html`<th scope="col" class="number">${text}</th>`
  const rows = places.map(({ name: place, report, problem }) => {
    if (report === null) return html`<tr><th scope="row">${place}</th><td colspan="6">${problem}</td></tr>`
    const { design, expectedLoss, paid, counted, premium } = report
    const { low, high } = expectedLoss.interval
    const pays = attachmentAndExhaustion(design).map(([trigger, exit]) => `${trigger} to ${exit}`)
    return html`<tr><th scope="row">${place}</th>${cell(pays.join(', '))}${cell(`${paid} of ${counted}`)}${cell(amountText(expectedLoss.assets, design.limit))}${cell(`${shareAmountText(report, low)} to ${shareAmountText(report, high)}`)}${cell(premium === null ? '' : amountText(premium.assets, design.limit))}<td>${placeNote(report)}</td></tr>`
  })
  const { years, limit } = portfolio ?? { years: [], limit: null }
  const main = html`<main>
${
  portfolio === null || limit === null
    ? nothing
    : html`<section><h2>All places together</h2><ul>${portfolioText(portfolio).map(line => html`<li>${line}</li>`)}</ul></section>
<figure><div class="plot pays" tabindex="0" role="group" aria-label="Payouts">${barChart({
        title: 'What all places together would have cost in each year',
        unit: limit.currency,
        bars: years.map(({ name: year, assets, places: paid }) => ({
          name: year,
          value: Number(unscaleDecimal(assets, limit.decimals)),
          text: `${moneyText(assets, limit)} in ${paid} places`,
        })),
      })}</div><figcaption>What all places together would have cost</figcaption></figure>`
}
${
  first === undefined
    ? nothing
    : html`<section><h2>Places</h2>
<table class="years"><thead><tr><th scope="col">place</th>${head(`pays from, to (${first.design.index.unit})`)}${head('years paid')}${head(`expected loss (${first.design.limit.currency})`)}${head('range')}${head('premium')}<th scope="col">note</th></tr></thead>
<tbody>${rows}</tbody></table></section>
<section><h2>Data</h2><p>${`${first.source}, first place: ${first.understood}`}</p></section>
<section><h2>Method</h2><ul>${methodText(first, true).map(line => html`<li>${line}</li>`)}</ul></section>`
}
</main>`
  const insured = `${places.length} places`
  return renderPage(
    {
      title: `${name}: what this cover would have paid at ${insured}`,
      kind: `What this cover would have paid at ${insured}`,
      heading: name,
      loss: sumOf(({ expectedLoss }) => expectedLoss.assets),
      most: sumOf(({ design }) => design.limit.assets),
    },
    main,
  )
}
