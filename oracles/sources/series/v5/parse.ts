import { thousands } from '../../../shared/intake/describe.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { findJoinedUnit, withRClimDex } from '../../../shared/table/v2/headers.ts'
import { detectParts } from '../../../shared/table/v2/month-parts.ts'
import { isForecast, isPreliminary, STATUS_COLUMNS } from '../../../shared/table/v2/status.ts'
import type { Dataset, Observation, Params } from '../../../types.ts'
import { type Cell, readCells } from '../v3/cells.ts'
import { byTime, merge as mergeParts, type Part } from '../v3/merge.ts'
import { observationOf, readTimes } from '../v3/observations.ts'
import { requireAllPages } from '../v3/pages.ts'
import { readSettings, type Settings } from '../v3/settings.ts'
import { merge as mergeFourth, parse as parseFourth } from '../v4/parse.ts'
import { listAnsweredPeriods, withMonthParts, withZeros } from './absent.ts'
import { type Completeness, coverEvents, numberEvents, readCompleteness } from './events.ts'
import { readPossibleValues, type TolerantValues } from './values.ts'

export { recognises } from '../v3/parse.ts'

const CALENDARS = ['dekad', 'pentad', 'events'] as const
const ONE_INPUT = { from: null, to: null, generatedAt: null, truncated: true }

interface Input extends Part {
  calendar: (typeof CALENDARS)[number] | null
  /** The value of a period without a row. */
  absent: '0' | null
  stated: Completeness | null
}

/**
 * As version 2.1.0, by `standards/series.md`. A few impossible values are missing. It also reads dekads, pentads, events, counts without
 * their zeros, and the form of RClimDex. @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params, name = ''): ReadDataset {
  return withRClimDex(bytes, table => (options['variables'] ? parseFourth : parseInput)(table, options, name))
}

function parseInput(bytes: Uint8Array, options: Params, name: string): Input {
  const { absent = null, completeFrom, completeUntil, variables: _, ...shared } = options
  const calendar = CALENDARS.find(known => known === options['step']) ?? null
  const isEvents = calendar === 'events'
  if (absent !== null && `${absent}` !== '0') throw new Refusal('bad-param', 'absent must be 0', { param: 'absent' })
  if (!isEvents && (completeFrom || completeUntil))
    throw new Refusal('no-effect', 'completeFrom and completeUntil need step=events', { param: 'step' })
  const settings = readSettings(calendar === null ? shared : { ...shared, step: 'irregular' })
  const { table, stated } = isEvents ? readCompleteness(bytes, options) : { table: bytes, stated: null }
  const { document, cells } = readCells(table, settings)
  const times = readTimes(isEvents ? cells.map((cell, n) => ({ ...cell, place: `${n}` })) : cells, document, settings)
  const unitOf = (field: string) => document.unitOf(field) ?? findJoinedUnit(field)
  const read = readPossibleValues(cells, { ...document, unitOf }, settings)
  const status = settings.quality || STATUS_COLUMNS.find(column => typeof cells[0]?.row.cell(column) === 'string')
  const rows = cells.map((cell, n) => {
    const observation = observationOf(cell, times[n]?.time ?? '', read.values[n] ?? null, settings)
    return read.wild.has(cell) ? { ...observation, quality: 'impossible' } : withStatus(observation, cell, status)
  })
  const zeros = absent === null || settings.place !== '' ? [] : listZeros(table, rows, settings)
  const observations = (isEvents ? numberEvents(rows) : [...rows, ...zeros]).sort(byTime)
  const units = [...new Set(read.used.map(({ from }) => from))].filter(unit => unit !== '')
  return {
    observations,
    coverage: ONE_INPUT,
    understood: describe(
      read,
      units,
      settings,
      absent === null ? countAbsentParts(observations, calendar, settings) : 0,
    ),
    part: {
      name,
      settings,
      page: document.page,
      units,
      rates: read.used.flatMap(({ per }) => per ?? []),
      steps: [...new Set(times.map(({ step = '' }) => step))],
    },
    calendar,
    absent: absent === null ? null : '0',
    stated,
  }
}

function withStatus(observation: Observation, { row }: Cell, column: string | undefined): Observation {
  const word = column === undefined ? '' : (row.cell(column) ?? '')
  return isForecast(word) || isPreliminary(word) ? { ...observation, quality: 'preliminary' } : observation
}

function listZeros(bytes: Uint8Array, rows: readonly Observation[], { unit }: Settings): Observation[] {
  const present = new Set(rows.map(({ time }) => time))
  return listAnsweredPeriods(bytes)
    .filter(time => !present.has(time))
    .map(time => ({ id: time, time, value: '0', unit: unit || '1', quality: 'absent', attributes: {} }))
}

function countAbsentParts(
  observations: readonly Observation[],
  calendar: Input['calendar'],
  { step }: Settings,
): number {
  const kind = calendar ?? (step === '' ? detectParts(observations) : null)
  if (kind === null || kind === 'events') return 0
  return withMonthParts({ observations, coverage: ONE_INPUT }, kind, null, 0).observations.length - observations.length
}

function describe(
  { values, wild }: TolerantValues,
  units: readonly string[],
  settings: Settings,
  absent: number,
): string {
  const unit = settings.unit || (settings.factor === '1' ? (units[0] ?? '') : '')
  const others = units.filter(one => one !== unit)
  const [first] = wild
  return [
    excerpt(settings.value),
    unit === '' ? '' : ` in ${excerpt(unit)}`,
    others.length === 0 ? '' : ` (the file has ${excerpt(others.join(', '))})`,
    `, ${thousands(values.length + absent)} values, ${thousands(values.filter(value => value === null).length + absent)} missing`,
    first ? ` (${thousands(wild.size)} impossible, such as "${excerpt(first.value)}" at ${excerpt(first.date)})` : '',
  ].join('')
}

/** All inputs as one series. It is needed for a single input too. @throws Refusal */
export function merge(datasets: readonly Dataset[]): Dataset {
  const inputs = datasets as readonly Input[] // they come from `parse`
  const [first] = inputs
  if (first?.part === undefined) return mergeFourth(datasets)
  const { calendar, absent } = first
  const { step, finalAfterDays } = first.part.settings
  if (calendar === 'events') return mergeEvents(inputs, finalAfterDays)
  const series = mergeParts(inputs)
  const kind = calendar ?? (step === '' ? detectParts(series.observations) : null)
  if (kind === null) return absent === null ? series : withZeros(series)
  const [rate] = inputs.flatMap(({ part }) => part.rates)
  if (rate !== undefined)
    throw new Refusal('unit-differs', `the file has a rate by the ${rate}, which is not the amount of a ${kind}`)
  return withMonthParts(series, kind, absent, finalAfterDays)
}

function mergeEvents(inputs: readonly Input[], openDays: number): Dataset {
  const isQuiet = inputs.every(({ observations }) => observations.length === 0)
  if (isQuiet) for (const { part } of inputs) requireAllPages([part.page], 0)
  const observations = isQuiet ? [] : mergeParts(inputs).observations
  const all = (end: keyof Completeness) => inputs.flatMap(({ stated }) => stated?.[end] ?? [])
  return { observations, coverage: coverEvents(observations, { from: all('from'), until: all('until') }, openDays) }
}

/** A series that has only one input. @throws Refusal */
export function readSeries(bytes: Uint8Array, options: Params): ReadDataset {
  const input = parse(bytes, options)
  return { ...merge([input]), understood: input.understood }
}
