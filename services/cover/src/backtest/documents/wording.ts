import { STYLE } from '@nexus/evidence/aep/page-style'
import { describeProduct } from '@nexus/evidence/packs/grid-origin'
import { sha256Hex } from '@nexus/kit/canonical'
import { formulaId } from '@nexus/kit/formula'
import { html, Markup } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { civilFromDays, daysFromCivil } from '../../../../../oracles/shared/calendar.ts'
import type { Design, DesignPhase } from '../../design/design.ts'
import { describeGrid, gridOfReport } from '../../design/grid.ts'
import { START_MODEL } from '../../design/starts.ts'
import { capitalise } from '../../sheet/feed-words.ts'
import { LANGUAGES, lookUp, sentence, WORDS } from '../../sheet/language.ts'
import { SAID_SETTINGS, seriesWords } from '../../sheet/series-words.ts'
import { sheetWording } from '../../sheet/wording.ts'
import { reachOf } from '../../terms/reach.ts'
import { partsOf } from '../../terms/trigger.ts'
import { sharedWording } from '../../wording/group/design.ts'
import { basisRisk } from '../basis-risk.ts'
import { moneyText } from '../money.ts'
import {
  combinationText,
  hasDailyIndex,
  methodText,
  missingDayText,
  paysText,
  percent,
  premiumParts,
  type Report,
  spanText,
} from '../report.ts'
import { basisRiskText } from './basis-risk.ts'
import { payoutTable } from './payout-table.ts'

/** Tells that this command wrote a page. */
export const WORDING_MARK = '<meta name="generator" content="nexus cover wording">'

const MONTHS = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September'].concat([
  'October',
  'November',
  'December',
])

/** The page for buyers and regulators: nothing is fetched, nothing runs. */
export function wordingPage(design: Design, reports: readonly Report[]): string {
  const { name, limit } = design
  const [first] = reports
  const isOne = design.places.length === 0 && reports.length === 1
  return htmlPage(
    {
      title: `${name}: what it covers`,
      style: `${STYLE}td.number,th.number{text-align:right}.columns{margin-top:1.2rem}`,
      isStandalone: true,
      mark: new Markup(WORDING_MARK),
    },
    design.sheet
      ? sheetBody(design, reports)
      : html`<header><p class="kind">What this insurance covers</p><h1>${name}</h1>
<p class="when">${`It pays up to ${moneyText(limit.assets, limit)} a year when ${perilOf(design)}. You do not have to prove a loss, and nobody visits your field.`}</p></header>
<main>
${reports.map(report => placeSection(report, isOne))}
<section><h2>Who computes the payout, and when it comes</h2><ul>
<li>${`The payout depends only on the measurements of ${(first && sourceOf(first)) ?? 'the station'}. It does not depend on what you or the insurer say.`}</li>
<li>After the last day, the network's operators compute the payout from the published measurements, and sign it.</li>
<li>Then anyone can object for some days. Without an objection, or once it is decided, the money is paid. You need not ask for it.</li>
<li>Anyone can compute the payout again from the same measurements.</li></ul></section>
<section><h2>What it does not cover</h2><ul>
${notCovered(design).map(text => html`<li>${text}</li>`)}
<li>Anything outside of the dates above.</li></ul></section>
<section><h2>If measurements are missing</h2><p>${missingText(design, first === undefined || hasDailyIndex(first))} ${refundText(design)}</p></section>
<section><h2>For the regulator</h2>${reports.map(report => regulatorText(report, first && report !== first ? methodText(first) : []))}</section>
</main>`,
  )
}

/** The design's language comes first. A cover of one place also has the others. */
function sheetBody({ name, sheet }: Design, reports: readonly Report[]): Markup {
  const [first] = reports
  const languages = [...new Set([sheet?.language ?? 'en', ...(reports.length === 1 ? LANGUAGES : [])])]
  const sections = reports.flatMap(report =>
    languages.map(language => {
      const title =
        reports.length > 1 ? report.design.name : new Intl.DisplayNames(language, { type: 'language' }).of(language)
      const paragraphs = sheetWording(report, language).map(text => html`<p>${text}</p>`)
      return html`<section lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}"><h2>${title ?? language}</h2>${paragraphs}</section>`
    }),
  )
  return html`<header><p class="kind">What this insurance covers</p><h1>${name}</h1></header>
<main>
${sections}
<section><h2>For the regulator</h2>${reports.map(report => regulatorText(report, first && report !== first ? methodText(first) : []))}</section>
</main>`
}

function placeSection(report: Report, isOne: boolean): Markup {
  const { design, source, paid, counted, premium } = report
  const { phases, limit } = design
  const together = combinationText(design)
  const rows = [
    ['Place', design.place ?? design.name],
    ['Measured by', sourceOf(report) ?? `the station whose data are in ${source}`],
    ...gridRows(report),
    ['Dates', phases.map(phase => (phases.length === 1 ? '' : `${phase.name}: `) + datesOf(design, phase)).join('; ')],
    ...startOf(design),
    ...settingsOf(report),
    ['Most it pays in a year', moneyText(limit.assets, limit)],
    ...(premium === null ? [] : [['Price', `${moneyText(premium.assets, limit)} a year`]]),
    ['In the past', `it would have paid in ${paid} of ${counted} years`],
  ]
  return html`<section><h2>${isOne ? 'The cover' : design.name}</h2>
<table><tbody>${rows.map(([name = '', text = '']) => html`<tr><th scope="row">${name}</th><td>${text}</td></tr>`)}</tbody></table>
<div class="columns">${phases.map(
    phase => html`<table><thead><tr><th scope="col">${measureOf(design, phase)}</th><th scope="col" class="number">It pays</th></tr></thead>
<tbody>${payoutTable(design, phase).map(([when, payout]) => html`<tr><td>${when}</td><td class="number">${payout}</td></tr>`)}</tbody></table>`,
  )}</div>
<p>${[
    ...(phases.some(isProportional) ? ['Between the values of the table, it pays in proportion.'] : []),
    ...(together === null ? [] : [`In all, it pays ${together}.`]),
    ...sharedWording([report], 'en'),
  ].join(' ')}</p></section>`
}

/** The wording for the document of a pool's offer, in paragraphs. Buyers choose their sum insured, so it gives shares of that. */
export function offerWording(report: Report): string[] {
  const { design } = report
  if (design.sheet) return sheetWording(report)
  const { phases, limit, combination, maxMissingDays, fallback } = design
  const isOne = phases.length === 1
  const phaseText = (phase: DesignPhase) => {
    const share = percent(Number(phase.limit.assets) / Number(limit.assets))
    const most = phase.limit.assets === limit.assets ? '' : ` Its full payout is ${share} of the sum insured.`
    return `${measureOf(design, phase)}, ${datesOf(design, phase).replace(', each year', '')}: ${paysText(design, phase)}.${most}`
  }
  const days = `${maxMissingDays} ${maxMissingDays === 1 ? 'day' : 'days'}`
  const missing =
    !hasDailyIndex(report) || (maxMissingDays === 0 && fallback === null)
      ? 'There is no result while measurements are missing.'
      : fallback === null
        ? `Up to ${days} can be missing: ${missingDayText(design)}. With more missing, there is no result.`
        : missingText(design, true)
  return [
    `It pays when ${perilOf(design)}. You do not have to prove a loss.`,
    ...sharedWording([report], 'en'),
    ...phases.map(phaseText),
    ...(design.gauges?.trustsOneSigner ? [sentence('en', 'oneSigner')] : []),
    ...[...gridRows(report), ...startOf(design), ...settingsOf(report)].map(([name, text]) => `${name}: ${text}.`),
    ...(isOne ? [] : [`In all, it pays the ${combination} of the phases' payouts, and at most the sum insured.`]),
    `${missing} ${refundText(design)}`,
    ...notCovered(design).map(text => `Not covered: ${text}`),
  ]
}

function sourceOf(report: Report): string | null {
  const grid = gridOfReport(report)
  return report.design.source ?? (grid && describeProduct(grid))
}

/** The product and the cells, by which anyone finds the measurements in the publisher's files. */
function gridRows(report: Report): [name: string, text: string][] {
  const grids = { Grid: gridOfReport(report), 'Grid of the fallback': report.design.fallback && report.fallback?.grid }
  return Object.entries(grids).flatMap(([name, grid]) => (grid ? [[name, describeGrid(grid)]] : []))
}

const isProportional = ({ formula }: DesignPhase): boolean => partsOf(formula).some(({ first, last }) => first !== last)

/** In words: too little or too much of what. */
function perilOf(design: Design): string {
  const { phases, index } = design
  const isLess = phases.some(({ formula }) => {
    const { trigger, exit } = reachOf(formula)
    return exit < trigger || (formula.knots[0].below > 0n && exit === trigger)
  })
  if (index.model === 'series') return `the ${seriesTitle(design)} is too ${isLess ? 'low' : 'high'}`
  if (index.unit === 'mm') return isLess ? 'it rains too little' : 'it rains too much'
  if (index.unit === 'days') return `there are too ${isLess ? 'few' : 'many'} ${index.title.toLowerCase()}`
  return `the ${index.title.toLowerCase()} is too ${isLess ? 'low' : 'high'}`
}

function seriesTitle({ written: { settings = {}, feed } }: Design): string {
  const column = `${feed?.['variable'] ?? settings['value'] ?? settings['variables'] ?? 'value'}`.replace(
    / ?\(.*\)$/,
    '',
  )
  return seriesWords(settings, lookUp(WORDS.en.quantities, column.toLowerCase()) ?? column)
}

function measureOf(design: Design, { name }: DesignPhase): string {
  const { model, title } = design.index
  const own = model === 'series' ? capitalise(seriesTitle(design)).replace(/,$/, '') : title
  return `${model === null || model === START_MODEL ? 'Rain of these days' : own}${design.phases.length === 1 ? '' : `, ${name}`}`
}

/** `1 March to 31 May`; for a season that starts with rain, days after the start. */
function datesOf({ index }: Design, { season, params }: DesignPhase): string {
  if (index.model === START_MODEL) return `day ${params['fromDay']} to ${params['toDay']} after the start`
  return `${dateText(season.from)} to ${dateText(season.to)}, each year`
}

const dateText = ({ month, day }: { month: number; day: number }): string => `${day} ${MONTHS[month - 1]}`

/** The event that starts the season, and until when; nothing for fixed dates. */
function startOf({ index, phases }: Design): [name: string, text: string][] {
  const [phase] = phases
  if (index.model !== START_MODEL || phase === undefined) return []
  const { startMm, startDays, searchDays } = phase.params
  const { from } = phase.season
  const last = civilFromDays(daysFromCivil(2001, from.month, from.day) + Number(searchDays) - 1)
  const rain = `${startMm} mm have fallen within ${startDays} ${startDays === '1' ? 'day' : 'days'}`
  return [['Start', `the first day from ${dateText(from)} on by which ${rain}; at the latest ${dateText(last)}`]]
}

/** The settings of the model, such as the edges of a box on the map: the name of the index does not have them. */
function settingsOf({ design, code }: Report): [name: string, text: string][] {
  if (design.index.model === START_MODEL) return []
  const { properties = {} } = code.model.paramSchema
  return Object.entries(code.params).flatMap(([name, value]) => {
    if (code.model.id === 'series' && SAID_SETTINGS.includes(name)) return []
    const description = properties[name]?.['description']
    const text = name === 'coefficients' ? `SHA-256 ${sha256Hex(new TextEncoder().encode(`${value}`))}` : `${value}`
    return typeof description === 'string' ? [[description.replace(/\.(?: Default: [^.]*\.)?$/, ''), text]] : []
  })
}

/** Yields of an area fall for any reason; all other indexes know of one peril only. */
function notCovered({ index, grid }: Design): string[] {
  if (index.model === 'area-yield')
    return [
      'Losses from anything else, such as fire, theft or prices.',
      'A bad harvest of your own in a year that is good for the area.',
    ]
  return [
    'Losses from anything else, such as pests, disease, fire, theft or prices.',
    index.unit === 'mm' && grid === undefined
      ? 'A loss on your own field, if the station measures nothing that pays. The station can have more or less rain than your field.'
      : 'A loss of your own, if what is measured does not reach a value that pays. It can be different where you are.',
  ]
}

function refundText({ phases, combination, limit }: Design): string {
  if (phases.length === 1) return 'If no result comes in time, nothing is paid, and the premium returns.'
  const total = phases.reduce((sum, phase) => sum + phase.limit.assets, 0n)
  const unless = phases.some(phase => total - phase.limit.assets >= limit.assets)
    ? ', unless the whole sum insured is paid'
    : ''
  return combination === 'smallest'
    ? 'If a phase has no result in time, nothing is paid, and the premium returns.'
    : `A phase without a result in time pays nothing, and its share of the premium returns${unless}. The other phases still pay.`
}

function missingText(design: Design, isCounted: boolean): string {
  const { maxMissingDays, fallback } = design
  if (!isCounted) return 'If the data do not cover the season, there is no result, and nothing is paid until they do.'
  const days = `${maxMissingDays} ${maxMissingDays === 1 ? 'day' : 'days'}`
  if (fallback !== null)
    return `If the station misses more than ${days}, or ends, ${fallback.source} counts in its place. With fewer, ${missingDayText(design)}.`
  return maxMissingDays === 0
    ? `A ${design.phases.length === 1 ? 'season' : 'phase'} with a missing day has no result, and pays nothing until the station has reported it.`
    : `Up to ${days} can be missing: ${missingDayText(design)}. With more missing, there is no result, and nothing is paid.`
}

/** @param said what holds for all places and was said of the first */
function regulatorText(report: Report, said: readonly string[]): Markup {
  const { design, expectedLoss, attachment, premium, losses } = report
  const { limit, phases } = design
  const ratio = premium && Number(expectedLoss.assets) / Number(premium.assets)
  const lines = [
    ...methodText(report).filter(line => !said.includes(line)),
    `Years: ${spanText(report)}. It pays in ${percent(attachment.probability)} of them.`,
    ...(premium === null
      ? []
      : [
          `Price: ${premiumParts(report, premium)
            .map(({ name, assets }) => `${name} ${moneyText(assets, limit)}`)
            .join(', ')}.`,
        ]),
    ...(ratio ? [`Of the price, ${percent(ratio)} pays for losses.`] : []),
    ...(losses === null ? [] : [`${basisRiskText(basisRisk([losses]))}.`]),
    ...(losses?.amounts?.relativeBenefit
      ? [`Relative insurance benefit: ${percent(losses.amounts.relativeBenefit)}.`]
      : []),
    `Formula${phases.length === 1 ? '' : 's'} on chain: ${phases.map(({ formula }) => formulaId(formula)).join(', ')}.`,
    `Measurements: ${report.source}, SHA-256 ${report.historyHash}.`,
    ...Object.entries(report.tableHashes ?? {}).map(([name, hash]) => `Measurements of ${name}: SHA-256 ${hash}.`),
  ]
  return html`<h3>${design.name}</h3><ul>${lines.map(line => html`<li>${line}</li>`)}</ul>`
}
