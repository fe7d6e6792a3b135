/** The policy wording of a term sheet. */
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { Money } from '../backtest/money.ts'
import type { Report } from '../backtest/report.ts'
import type { Design } from '../design/design.ts'
import { describeGrid, gridOfReport } from '../design/grid.ts'
import type { DesignPhase } from '../design/phase.ts'
import { WAD } from '../terms/formula.ts'
import { partsOf } from '../terms/trigger.ts'
import { capitalise, gapWords, gaugeWords, indexWords } from './feed-words.ts'
import { dateText, type Language, quantityText, sentence } from './language.ts'
import { lastingMinutes } from './sources.ts'

/** Paragraphs that say what is measured, where, what it pays and when, and what a gap does. */
export function sheetWording(report: Report, language: Language = report.design.sheet?.language ?? 'en'): string[] {
  const { design } = report
  const { phases, gauges, fallback } = design
  const limit = moneyWords(language, design.limit.assets, design.limit)
  const label = (numbers: readonly number[]) =>
    numbers.length === phases.length ? '' : `(${numbers.map(n => n + 1).join(', ')}) `
  const gapRules = Map.groupBy(phases.keys(), n =>
    gapWords(phases[n]?.params ?? {}, fallback && phases[n]?.hasFallback ? fallback.source : null, language).join(' '),
  )
  return [
    sentence(language, 'where', { place: placeWords(report), source: sourceWords(report) }),
    sentence(language, 'amounts', { limit }),
    ...phases.flatMap((phase, n) => [label([n]) + measureWords(design, phase, language), payoutWords(phase, language)]),
    ...(phases.length > 1 ? [sentence(language, design.combination, { limit })] : []),
    ...(gauges ? gaugeWords(gauges.sites.length, lastingMinutes(gauges), language) : []),
    ...[...gapRules].map(([text, numbers]) => label(numbers) + text),
    sentence(language, 'excluded'),
  ]
}

function placeWords({ design, station, readers = {} }: Report): string {
  const isOneOfMany = design.name !== `${design.written.name}`
  const name = isOneOfMany ? design.name : (design.place ?? station ?? design.name)
  const storms = Object.values(readers).find(({ adapter }) => adapter === 'storms')?.options ?? {}
  const { south, north, west, east, area, gate } = storms
  const region = south === undefined ? (area ?? gate) : `${south}°…${north}° N, ${west}°…${east}° E`
  const point = isOneOfMany ? undefined : design.written.coordinates
  const where = region ?? (point && `${point.latitude}°, ${point.longitude}°`)
  return where ? `${name} (${where})` : name
}

function sourceWords(report: Report): string {
  const { source, gauges, written } = report.design
  const grid = gridOfReport(report)
  if (grid) return describeGrid(grid)
  return (
    source ??
    gauges?.sites.map(site => `${site.slice(0, 10)}…`).join(', ') ??
    `${written.feed?.source ?? report.source}`
  )
}

function measureWords({ written }: Design, { name, season, params }: DesignPhase, language: Language): string {
  const dates = { from: dateText(language, season.from), to: dateText(language, season.to) }
  const text = sentence(language, 'phase', { ...dates, index: indexWords(params, language) })
  const isNamed = language === (written.language ?? 'en') && written.phases?.some(phase => phase.name === name)
  return isNamed ? `${capitalise(name)}. ${text}` : text
}

function payoutWords({ formula, limit, index, isEarly }: DesignPhase, language: Language): string {
  const value = (x = 0n) => quantityText(language, trimDecimal(unscaleDecimal(x, formula.xDecimals)), index?.unit ?? '')
  const money = (wad: bigint) => moneyWords(language, (limit.assets * wad) / WAD, limit)
  const steps = partsOf(formula).map(({ from, to, first, last }) => {
    const inner = from === to ? 'exactly' : first === last ? 'level' : 'slope'
    const key = from === undefined ? 'orLess' : to === undefined ? 'orMore' : inner
    return sentence(language, key, { from: value(from), to: value(to), first: money(first), last: money(last) })
  })
  return [...steps, sentence(language, isEarly ? 'early' : 'late')].join(' ')
}

function moneyWords(language: Language, assets: bigint, { decimals, currency }: Money): string {
  const format = new Intl.NumberFormat(`${language}-u-nu-latn`, {
    minimumFractionDigits: decimals,
    trailingZeroDisplay: 'stripIfInteger',
  })
  // Decimal text keeps every digit.
  return `${format.format(unscaleDecimal(assets, decimals) as `${number}`)} ${currency}`
}
