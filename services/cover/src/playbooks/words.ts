/** Packs, signals and playbooks in words, for those who vote on them. */

import { NexusError } from '@nexus/kit/errors'
import { ruleText, type WrittenPhase } from '../design/schema.ts'
import { indexText } from '../sheet/schema.ts'
import { metersText, resultsText } from './meters.ts'
import { firstSignal, listSignalNames, type Playbook, type PlaybookOf, type Playbooks, type Signal } from './schema.ts'
import { describeSignal, listStatedFields } from './signal.ts'
import { toThreshold } from './table-warning.ts'
import { WATCHED } from './warning-fields.ts'

/** A setting can hold a model's coefficients. */
const MAX_TERM_LENGTH = 200

const inBrackets = (details: readonly string[]): string => (details.length > 0 ? ` (${details.join(', ')})` : '')
const sorted = <T>(all: Readonly<Record<string, T>>) => Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1))

export const describePlaybooks = ({ features, packs, signals, playbooks }: Playbooks): string[] => [
  ...packs.map(({ name, hash }) => `Pack ${name}${hash ? `, pinned at ${hash.slice(0, 10)}…` : '.'}`),
  ...sorted(signals).map(
    ([name, signal]) =>
      `Signal ${name}: ${signalText(signal)}.${features.describesSignals ? valuesText(name, signal) : ''}`,
  ),
  ...sorted(playbooks).map(([name, playbook]) => `Playbook ${name}: ${playbookText(playbook, signals)}`),
]

function signalText(signal: Signal): string {
  const { gauges, trustsOneSigner, fallback, forecast, publish } = signal
  return [
    measurementText(signal),
    gauges &&
      trustsOneSigner &&
      'One key may sign for half of them or more, and could then decide warnings and payouts',
    fallback && `Gaps are filled from ${fallback.source}`,
    forecast && `Plans read ${forecast.title}`,
    publish && `Operators publish ${publish.index} for each ${publish.period}, which anybody can read`,
  ]
    .filter(Boolean)
    .join('. ')
}

/** Empty for meters, and for tables that are no single variable, such as those of storms. */
function valuesText(name: string, signal: Signal): string {
  if (
    signal.meters ||
    (!signal.variable && !signal.metric && !signal.publisher && listStatedFields(signal).length === 0)
  )
    return ''
  try {
    const { variable, publisher, unit, calendar, delayDays, min, max } = describeSignal(name, signal)
    const details = [unit && `in ${unit}`, signal.column && `column “${signal.column}”`].flatMap(text => text || [])
    const bounds = [min && `below ${min}`, max && `above ${max}`].filter(Boolean).join(' or ')
    return [
      publisher && `Its publisher is ${publisher}`,
      `It has one value of ${variable} for each ${calendar}${inBrackets(details)}`,
      bounds && `A value ${bounds} counts as missing`,
      delayDays > 0 &&
        `A value counts once the table reaches ${delayDays} days further. A correction of it still counts until its evidence is anchored`,
      delayDays === 0 &&
        !signal.feed &&
        !signal.gauges &&
        !signal.evidence &&
        'A value counts as soon as it is published',
      calendar === 'week' &&
        "Weeks count from a season's first day, and a report belongs to the week that holds its date. Days after the last whole week do not count",
    ]
      .flatMap(sentence => (sentence ? ` ${sentence}.` : []))
      .join('')
  } catch (error) {
    // Any member can propose a file, and the others must still be able to read it.
    if (!(error instanceof NexusError)) throw error
    return ` Its description is wrong: ${error.message}.`
  }
}

function measurementText(signal: Signal): string {
  if (signal.meters) return metersText(signal)
  if (signal.evidence) return `the final evidence of rail ${signal.evidence.rail} on the feed ${signal.evidence.feed}`
  if (!signal.gauges) return publishedText(signal)
  const names = sorted(signal.gauges).map(([name, site]) => `${name} (site ${site.slice(0, 10)}…)`)
  const text = `the ${names.length === 1 ? 'gauge' : 'gauges'} ${names.join(', ')}`
  return signal.metric === 'temperature' ? `for warnings, ${text}; for payouts, ${publishedText(signal)}` : text
}

/** The setting `value` names a column. */
const nameColumn = (term: string): string => term.replace(/^value (.*)/, 'column “$1”')

function publishedText({ feed, coordinates, history, settings, url }: Signal): string {
  if (!feed)
    return `the table ${history}${inBrackets(listTerms(settings).map(nameColumn))}, as operators get it${url ? ` from ${url}` : ''}`
  const { source, ...choices } = feed
  return `${source}${inBrackets(listTerms({ ...choices, ...coordinates }))}`
}

function playbookText(playbook: Playbook, signals: Playbooks['signals']): string {
  switch (playbook.kind) {
    case 'cover':
      return coverText(playbook)
    case 'warning':
      return warningText(playbook, signals[playbook.signal])
    case 'results':
      return resultsText(playbook)
    case 'plan':
      return planText(playbook, signals[firstSignal(playbook)])
    case 'notice': {
      const { cover, minPayoutPercent, signer, lender, reference, effect } = playbook
      return `when ${cover} pays ${minPayoutPercent} % or more, ${signer} can give notice to ${lender} under ${reference}: ${effect}`
    }
  }
}

function planText(plan: PlaybookOf<'plan'>, { forecast, calendar = 'day' }: Partial<Signal> = {}): string {
  const stages = plan.stages.map(({ name, budget, is, when, members, days }) => {
    const condition = members ? `${is} % of its members are ${members}` : is ? `it is ${is}` : 'it warns'
    const duration = forecast ? ` on the days ${days}` : ` for ${days} days in a row`
    return `${name} pays ${budget} if ${when ?? condition}${days ? duration : ''}`
  })
  const names = listSignalNames(plan)
  const basis = forecast ? 'the forecast' : names.length > 1 ? 'the measurements' : `each measured ${calendar}`
  return `early action on ${basis} of ${names.join(' and ')}, ${plan.season}: ${stages.join('; ')}.`
}

/** The terms that have no sentence. They change price or payout too, so members must see them change. */
function listTerms(terms: object, prefix = ''): string[] {
  return Object.entries(terms)
    .flatMap(([key, value]) => {
      if (value === undefined) return []
      return typeof value === 'object'
        ? listTerms(value, `${prefix}${key} `)
        : `${prefix}${key} ${value}`.slice(0, MAX_TERM_LENGTH)
    })
    .sort()
}

const OPERATIONS: Readonly<Record<string, string>> = {
  sum: 'the total',
  mean: 'the average',
  least: 'the lowest value',
  most: 'the highest value',
  count: 'the count of values',
  longest: 'the longest run of values',
  excess: 'the total excess of values',
}

/** What the model `series` measures. Its other settings are listed with the cover. */
const seriesText = ({ operation = 'sum', when = '' }: Readonly<Record<string, unknown>>): string =>
  `${OPERATIONS[`${operation}`] ?? operation} ${when}`.trim()

function coverText(cover: PlaybookOf<'cover'>): string {
  const { kind: _, title, signal, subsidyPercent, limit, season, index, pays, phases, combine, ...rest } = cover
  const { settings, pack, peril, ...terms } = rest
  const all: readonly WrittenPhase[] = phases ?? [{ season: `${season}` }]
  const rules = all.map(
    ({ season: days, index: own = index, pays: rule = pays, ...more }) =>
      `In ${days}, by ${own === 'series' ? seriesText({ ...settings }) : indexText(own)}, it pays ${ruleText(rule ?? '')}${inBrackets(listTerms(more))}.`,
  )
  return [
    `a cover against ${peril ?? title ?? 'its index'}, on ${listSignalNames({ signal }).join(' and ')}, priced for ${limit}${inBrackets(listTerms({ ...settings, ...terms }))}.`,
    ...rules,
    rules.length > 1 && `The ${combine} of the phases counts.`,
    subsidyPercent > 0 && `The rail pays ${subsidyPercent} % of each premium.`,
    pack && `The author of ${pack.name} gets ${pack.authorBps / 100} % of each premium.`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** A pack's author may have written it, so members read every language. */
const quote = (message: Readonly<Record<string, { text: string }>>): string =>
  sorted(message)
    .map(([, { text }]) => `“${text}”`)
    .join(' ')

function warningText(
  { signal, levels, needed, messages, response, trustsPublisher }: PlaybookOf<'warning'>,
  watched?: Signal,
): string {
  const decision = `A person decides whether to send the warning ${quote(messages.approved)} (alert systems get the response type “${response}”).`
  if (levels === undefined) return `a warning of ${signal}, which an order starts. ${decision}`
  if (watched && !watched.gauges) {
    const first = trustsPublisher
      ? `the siren sounds at once, and people read ${quote(messages.danger ?? {})} The file trusts the publisher alone for that.`
      : 'a person is asked, before any siren or public text.'
    return `when the newest published value of ${signal} is ${toThreshold(`${levels}`)}, ${first} ${decision}`
  }
  const { unit } = WATCHED[watched?.metric === 'temperature' ? 'temperature' : 'level']
  const level =
    typeof levels === 'string'
      ? `${levels} ${unit}`
      : `their levels${inBrackets(sorted(levels).map(([gauge, one]) => `${gauge} ${one} ${unit}`))}`
  return `when ${needed} gauges of ${signal} reach ${level}, the siren sounds at once${messages.danger ? `, and people read ${quote(messages.danger)}` : '.'} ${decision}`
}
