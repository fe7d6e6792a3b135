/** Decides what the values of a grid mean: by the user's answer, a known product, or the file's own words. Otherwise it asks. */

import { basename } from 'node:path'
import { type GridProduct, UNNAMED_PRODUCT } from '@nexus/evidence/packs/grid-origin'
import { inputError, type NexusError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { DAY_MS, HOUR_MS } from '@nexus/kit/time'
import { namesPlainRain } from './assumed-unit.ts'
import { type Grid, sizeField } from './grid.ts'
import {
  findProduct,
  hasOtherRainUnits,
  INTEGERS,
  isFromEcmwf,
  type KnownProduct,
  MEANINGS,
  type Meaning,
} from './known-products.ts'
import { askPeriod, type GridTimeStep, type Period, periodStart, type Steps } from './steps.ts'
import { parseRainUnit, type RainUnit, splitFactor, toCelsius } from './units.ts'

/** What the user says where the files do not. */
export interface Answers {
  variable: string | null
  /** A key of `MEANINGS`. */
  values?: string | null
  /** Such as `mm`, `0.1 mm` or `K`. */
  unit?: string | null
  /** A name and a version, such as `TAMSAT 3.1`. */
  product?: string | null
  /** Of the table that is extended, if it was cut from maps: the unit that was answered then. */
  earlier?: { unit: string | null }
}

/** How the steps of a grid become the rows of a table. */
export interface GridConversion {
  product: GridProduct
  column: string
  period: Period
  meaning: Meaning
  /** The steps of a day; null if a step is a day or longer. */
  stepsPerDay: number | null
  /** A time is the end of its step. */
  isEnding: boolean
  isRain: boolean
  /** Nobody says that the values are mm, so they must show it. */
  isUnitAssumed: boolean
  /** To the unit of the table. @param ms a time within the step */
  convert(value: number, ms: number): number
  notes: readonly string[]
}

interface Subject {
  grid: Grid
  file: string
  known: KnownProduct | null
  step: GridTimeStep
  isCentred: boolean
  answer: Meaning | null
  /** Without its factor; empty if nobody states one. */
  unit: string
  earlier: Answers['earlier']
}

type Measured = Pick<GridConversion, 'column' | 'meaning' | 'period' | 'convert'> & {
  variable: string
  isUnitAssumed?: boolean
}

const TEMPERATURE = /^(?:t2m|2t|mx2t|mn2t|tas(?:max|min)?|t(?:max|min|mean|avg)|temp\w*|2m_temperature|air)$/i
const RAIN = /^(?:precip\w*|tp|pr|prcp|prate|rain\w*|rfe|total_precipitation\w*|value)$/i
/** ECMWF's other amounts: evaporation, runoff, snowfall and radiation. */
const ACCUMULATED = /^(?:e|pev|ro|sro|ssro|sf|smlt|cp|lsp|ssrd?|strd?|fdir|sshf|slhf)$/
const AMOUNTS: readonly Meaning[] = ['total', 'ending', 'since-midnight', 'per-day', 'per-hour']
const STATISTICS: readonly Meaning[] = ['max', 'min', 'mean']

/** @throws NexusError `which-values`, `unknown-unit`, `which-period`, `usage` */
export function decideReading(grid: Grid, file: string, steps: Steps, answers: Answers): GridConversion {
  const known = findProduct(grid, file)
  const stated = grid.unit === INTEGERS ? '' : grid.unit.trim()
  const { factor, name: unit } = splitFactor(answers.unit ?? (stated || (known?.unit ?? '')))
  const scale = grid.metadata?.variable['scale_factor'] ?? 1
  if (answers.unit && factor !== 1 && scale !== 1)
    throw refusal('usage', `${file} states a scale of ${scale}, which is applied`, {}, [
      byInput('leave out the factor in', 'unit'),
    ])
  if (!(factor > 0)) throw inputError('unknown-unit', `invalid unit "${answers.unit ?? stated}": its factor is 0`)
  const answer = parseMeaning(answers.values ?? null)
  const step = steps.step ?? known?.step ?? singleStep(grid, file, unit, answer)
  const stepsPerDay = step.kind === 'hours' ? 24 / step.hours : null
  if (stepsPerDay !== null && !Number.isInteger(stepsPerDay))
    throw inputError('which-period', `the steps of ${file} do not add up to days`)
  const subject = { grid, file, known, step, isCentred: steps.isCentred, answer, unit, earlier: answers.earlier }
  const isRain = RAIN.test(grid.variable) || /^precipitation_(?:amount|flux)$/.test(attribute(grid, 'standard_name'))
  const isScaled = (answers.unit ?? known?.unit) !== undefined
  if (steps.doubt !== undefined && (isRain || grid.steps > 1 || (answer !== null && AMOUNTS.includes(answer))))
    throw askPeriod(file, steps.doubt)
  const measured = isRain
    ? rain(subject)
    : TEMPERATURE.test(grid.variable)
      ? temperature(subject)
      : other(subject, isScaled)
  const { variable, column, period, meaning, convert, isUnitAssumed = false } = measured
  const isExtremeOfHour = stepsPerDay !== null && /^m[xn]2t$/.test(grid.variable)
  return {
    product: {
      ...productName(known, answers.product ?? null, file),
      variable,
      step: period,
      ...sizeField(grid),
      ...(answers.variable && { field: answers.variable }),
      ...(answer && { values: answer }),
      ...(answers.unit && { unit: answers.unit }),
    },
    column,
    period,
    meaning,
    stepsPerDay,
    isEnding: !steps.isCentred && (meaning === 'ending' || meaning === 'since-midnight' || isExtremeOfHour),
    isRain,
    convert: (value, ms) => convert(value * factor, ms),
    isUnitAssumed,
    notes: isUnitAssumed ? ['The maps state no unit, and are read as mm. If they have another, give their unit.'] : [],
  }
}

const attribute = ({ metadata }: Grid, key: string): string => `${metadata?.variable[key] ?? ''}`

function parseMeaning(text: string | null): Meaning | null {
  if (text === null || Object.hasOwn(MEANINGS, text)) return text as Meaning | null // checked on this line
  throw inputError('usage', `invalid meaning of the values "${text}"; use one of: ${Object.keys(MEANINGS).join(', ')}`)
}

function productName(known: KnownProduct | null, answer: string | null, file: string) {
  const own = { product: known?.name ?? UNNAMED_PRODUCT, ...(known?.version && { version: known.version }) }
  if (answer === null) return own
  const [, product = '', version] = /^(.+?)(?: +v?(\d\S*))?$/s.exec(answer.trim()) ?? []
  if (product === '') throw inputError('usage', 'invalid product: expected a name and a version, such as "TAMSAT 3.1"')
  const isSame = product.toLowerCase() === known?.name.toLowerCase()
  if (known?.version !== undefined && !(isSame && version?.startsWith(known.version)))
    throw refusal('usage', `${file} is of ${known.name} ${known.version}`, {}, [byInput('leave out', 'product')])
  return { product: isSame ? own.product : product, ...(version && { version }) }
}

/** The error that asks what the values are. `details.choices` has the answers that make sense. */
export const askMeaning = (problem: string, choices: readonly Meaning[]): NexusError =>
  refusal('which-values', problem, { choices }, [
    byInput('add', 'values', ` with one of: ${choices.map(name => `${name} (${MEANINGS[name]})`).join(', ')}`),
  ])

function requireAmong({ grid, answer }: Subject, choices: readonly Meaning[]): void {
  if (answer !== null && !choices.includes(answer))
    throw askMeaning(`"${answer}" does not fit ${grid.variable} at these times`, choices)
}

/** A file with one time and no bounds. */
function singleStep(grid: Grid, file: string, unit: string, answer: Meaning | null): GridTimeStep {
  const per = parseRainUnit(unit)?.per
  if (per === 'day' || per === 'pentad' || per === 'dekad' || per === 'month') return { kind: per }
  const [time = 0] = grid.times ?? []
  const canBeMonth = [1, 15, 16].includes(new Date(time).getUTCDate())
  const isDaily = /da(?:y|ily)/i.test(`${basename(file)} ${attribute(grid, 'long_name')}`)
  // the row of a state has the same date and value either way
  const isState = answer === null ? !RAIN.test(grid.variable) : STATISTICS.includes(answer)
  if (isState || isDaily || (!canBeMonth && time % (DAY_MS / 2) === 0 && per === null)) return { kind: 'day' }
  throw refusal('which-period', `${file} has one time, and does not say how long it is`, {}, [
    byInput('add', 'stepDays', ' with 1, 5, 10 or 30. Hours must be in one file'),
  ])
}

function rain(subject: Subject): Measured {
  const { grid, file, unit, earlier } = subject
  // a map of fractions with a name such as rain.2024.01.05.tif
  const isPlainMap = unit === '' && grid.unit === '' && grid.metadata?.file['format'] === 'GeoTIFF'
  const name = basename(file)
  const isAssumed = isPlainMap && !hasOtherRainUnits(name) && (earlier ? earlier.unit === null : namesPlainRain(name))
  const parsed = parseRainUnit(isAssumed ? 'mm' : unit)
  if (parsed === null) throw unknownUnit(subject, 'mm, "0.1 mm", m or mm/h')
  return { variable: 'rain', column: 'rain (mm)', ...amount(subject, parsed), isUnitAssumed: isAssumed }
}

const unknownUnit = ({ grid, file, unit }: Subject, examples: string): NexusError =>
  refusal(
    'unknown-unit',
    `${unit === '' ? `${file} states no unit` : `${file} has the unit "${unit}", which is not known`} for ${grid.variable}`,
    {},
    [byInput('add', 'unit', `, such as ${examples}`)],
  )

/** Rain and the like: the row has the total of its period. */
function amount(subject: Subject, unit: RainUnit): Pick<Measured, 'meaning' | 'period' | 'convert'> {
  const { grid, file, step } = subject
  if (step.kind === 'days')
    throw inputError(
      'which-period',
      `${file} has totals of ${step.days} days that are no part of a month: use days, pentads, dekads or months`,
    )
  const period = step.kind === 'hours' ? 'day' : step.kind
  const meaning = amountMeaning(subject, unit)
  const per = meaning === 'per-day' ? 'day' : meaning === 'per-hour' ? 'hour' : unit.per
  const perMs = per === 'second' ? 1000 : per === 'hour' ? HOUR_MS : per === 'day' ? DAY_MS : null
  if (perMs === null && per !== null && per !== step.kind)
    throw refusal('unknown-unit', `${file} has amounts per ${per}, but other steps`, {}, [
      byInput('add', 'unit', ', such as mm'),
    ])
  const lengthAt = (ms: number): number => {
    if (step.kind === 'hours') return step.hours * HOUR_MS
    if (period === 'day') return DAY_MS
    const end = periodStart(period, ms, 1)
    const lacksLeapDay = grid.metadata?.isNoLeap && new Date(end - 1).toISOString().slice(5, 10) === '02-29'
    return end - periodStart(period, ms) - (lacksLeapDay ? DAY_MS : 0)
  }
  return { meaning, period, convert: (value, ms) => value * unit.mm * (perMs === null ? 1 : lengthAt(ms) / perMs) }
}

function amountMeaning(subject: Subject, { per }: RainUnit): Meaning {
  const { grid, file, known, step, isCentred, answer } = subject
  const isShort = step.kind === 'hours' || step.kind === 'day'
  const choices = AMOUNTS.filter(name => {
    if (name === 'per-day' || name === 'per-hour') return per === null && step.kind !== 'hours'
    return name === 'total' || (isShort && (name === 'ending' || (per === null && !isCentred)))
  })
  requireAmong(subject, choices)
  if (answer !== null) return answer
  const isEcmwfAmount = per === null && (isFromEcmwf(grid) || /^tp$/i.test(grid.variable))
  const isMeanAmount = per === null && /time: *mean/.test(attribute(grid, 'cell_methods'))
  const isPlain = !isEcmwfAmount && !isMeanAmount && (step.kind !== 'hours' || isCentred)
  const found = isPlain ? 'total' : per === null ? known?.meaning?.(step, true) : null
  if (found && choices.includes(found)) return found
  const steps = step.kind === 'hours' ? `every ${step.hours} h` : `by ${step.kind}`
  const warning =
    known?.name === 'ERA5' && step.kind === 'hours' ? '. ERA5 has the amount of one hour, so download all 24' : ''
  throw askMeaning(`${file} has ${grid.variable} ${steps}, and does not say what a value is${warning}`, choices)
}

const statisticIn = (text: string): Meaning | null =>
  /max|^mx/i.test(text) ? 'max' : /min|^mn/i.test(text) ? 'min' : /mean|avg|average/i.test(text) ? 'mean' : null

function temperature(subject: Subject): Measured {
  const { grid, file, known, step, answer, unit } = subject
  const convert = toCelsius(unit)
  if (convert === null) throw unknownUnit(subject, 'K, C or F')
  const named = statisticIn(grid.variable)
  requireAmong(subject, named === null ? STATISTICS : [named])
  const method = /time: *(\w+)/.exec(attribute(grid, 'cell_methods'))?.[1] ?? ''
  const meaning =
    answer ??
    named ??
    // of the hours of a day, covers against heat need the highest
    (step.kind === 'hours' ? 'max' : null) ??
    statisticIn(method) ??
    statisticIn(attribute(grid, 'long_name')) ??
    known?.meaning?.(step, false)
  if (!meaning) throw askMeaning(`${file} does not say which temperature ${grid.variable} is`, STATISTICS)
  if (step.kind === 'days' || step.kind === 'pentad' || step.kind === 'dekad')
    throw inputError('which-period', `${file} has temperatures of several days: use hours, days or months`)
  const variable = `t${meaning}`
  return { variable, column: `${variable} (°C)`, meaning, period: step.kind === 'month' ? 'month' : 'day', convert }
}

/** No vegetation index comes near it, and nearly all that are stored as ten thousandths exceed it. */
const MAX_VEGETATION = 10

function other(subject: Subject, isScaled: boolean): Measured {
  const { grid, file, answer, unit, step } = subject
  const { variable } = grid
  const isVegetation = /^(?:ndvi|evi)$/i.test(variable)
  const column = isVegetation || unit === '' ? variable : `${variable} (${unit})`
  const isAccumulated =
    /^(?:accum|avgad)$/.test(attribute(grid, 'GRIB_stepType')) || (isFromEcmwf(grid) && ACCUMULATED.test(variable))
  if (answer === null ? isAccumulated : AMOUNTS.includes(answer))
    return { variable, column, ...amount(subject, { mm: 1, per: null }) }
  if (answer !== null && answer !== 'mean' && step.kind !== 'hours') requireAmong(subject, ['mean'])
  const askScale = () =>
    refusal('unknown-unit', `${file} does not state the scale of ${variable}`, {}, [
      byInput('add', 'unit', ', such as 0.0001, or 1'),
    ])
  if (grid.unit === INTEGERS && !isScaled) throw askScale()
  const meaning = answer ?? 'mean'
  const named = meaning === 'mean' ? variable : `${variable}_${meaning}`
  return {
    variable: named,
    column: column.replace(variable, () => named),
    meaning,
    period: 'day',
    convert(value) {
      if (isVegetation && Math.abs(value) > MAX_VEGETATION) throw askScale()
      return value
    },
  }
}
