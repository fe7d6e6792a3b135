/** The layout `series`: any table, JSON or XML that its options describe, by `standards/series.md`. */
import { unitNamed } from '../../../shared/guards/units.ts'
import { thousands } from '../../../shared/intake/describe.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { findJoinedUnit } from '../../../shared/table/v2/headers.ts'
import { detectParts } from '../../../shared/table/v2/month-parts.ts'
import type { Observation, Params } from '../../../types.ts'
import { holds } from '../../series/conditions.ts'
import type { Row } from '../../series/rows.ts'
import { readCells } from '../../series/v3/cells.ts'
import type { Document } from '../../series/v3/document.ts'
import { byTime } from '../../series/v3/merge.ts'
import { observationOf, readTimes } from '../../series/v3/observations.ts'
import { readSettings, type Settings } from '../../series/v3/settings.ts'
import { type Conversion, conversions } from '../../series/v3/units.ts'
import { listAnsweredPeriods, withMonthParts } from '../../series/v5/absent.ts'
import { numberEvents, readCompleteness } from '../../series/v5/events.ts'
import { describeColumn, isEarly } from './column.ts'
import { describeUndated } from './dates.ts'
import type { PublishedUnit } from './units.ts'
import { readBounds, readValues } from './values.ts'

const CALENDARS = ['dekad', 'pentad', 'events'] as const
const ONE_INPUT = { from: null, to: null, generatedAt: null, truncated: true }

/** One input, in the form that `merge` of the source `series` takes. @throws Refusal */
export function parseSeries(bytes: Uint8Array, options: Params, quantity: string, name: string): ReadDataset {
  const { settings, calendar, absent } = readOptions(options)
  const isEvents = calendar === 'events'
  const { table, stated } = isEvents ? readCompleteness(bytes, options) : { table: bytes, stated: null }
  const { document, cells } = readCells(table, settings)
  const times = readTimes(isEvents ? cells.map((cell, n) => ({ ...cell, place: `${n}` })) : cells, document, settings)
  const rows = cells.map(({ row }) => row)
  const dated = new Set(rows)
  const undated = document.rows.filter(
    row =>
      !dated.has(row) &&
      settings.where.every(condition => holds(condition, row)) &&
      /^[-+.,]*\d/.test(row.cell(settings.value) ?? ''),
  )
  requireOneCurrency(rows, settings)
  const column = describeColumn({ ...document, rows }, settings.value, {
    said: settings.sourceUnit,
    fallback: settings.unit,
  })
  const isPhysical = settings.factor === '1' && unitNamed(settings.unit)?.per === null
  const unitAt = isPhysical ? column.unitAt : scaledUnits(document, settings)
  const texts = cells.map(({ row, line, date, value }) => ({
    line,
    date,
    value: column.hasFailed(row) ? '' : value,
    unit: unitAt(row),
  }))
  const { values, remark } = readValues(texts, {
    quantity: settings.unit === 'ndvi' ? 'ndvi' : quantity,
    missing: [...settings.missing, ...column.missing],
    bounds: readBounds(options, settings.unit),
    period: null,
  })
  const read = cells.map((cell, n): Observation => {
    const one = observationOf(cell, times[n]?.time ?? '', values[n]?.number ?? null, settings)
    one.unit = texts[n]?.unit.name ?? one.unit
    if (values[n]?.kind === 'impossible') one.quality = 'impossible'
    else if (settings.quality ? isEarly(one.quality) : column.isPreliminary(cell.row)) one.quality = 'preliminary'
    return one
  })
  const zeros = absent === null || settings.place !== '' ? [] : listZeros(table, read, settings)
  const observations = (isEvents ? numberEvents(read) : [...read, ...zeros]).sort(byTime)
  const used = [...new Set(texts.filter((_, n) => values[n]?.number !== null).map(({ unit }) => unit))]
  const units = [...new Set(used.map(({ text }) => text))].filter(text => text !== '')
  const shown = isPhysical ? units.join(' and ') : describeScaled(units, settings)
  const parts = absent === null && !isEvents ? (calendar ?? (settings.step === '' && detectParts(observations))) : null
  const all = parts ? withMonthParts({ observations, coverage: ONE_INPUT }, parts, null, 0).observations : read
  const missing = all.filter(({ value }) => value === null).length
  const input = {
    observations,
    coverage: ONE_INPUT,
    understood: `${excerpt(settings.value)}${shown && ` in ${shown}`}, ${thousands(all.length)} values, ${thousands(missing)} missing${remark}${describeUndated(undated)}`,
    part: {
      name,
      settings,
      page: document.page,
      units,
      rates: used.flatMap(({ per }) => per ?? []),
      steps: [...new Set(times.map(({ step = '' }) => step))],
    },
    calendar,
    absent,
    stated,
  }
  return input
}

function readOptions({ absent = null, completeFrom, completeUntil, ...shared }: Params) {
  const calendar = CALENDARS.find(known => known === shared['step']) ?? null
  if (absent !== null && `${absent}` !== '0') throw new Refusal('bad-param', 'absent must be 0', { param: 'absent' })
  if (calendar !== 'events' && (completeFrom || completeUntil))
    throw new Refusal('no-effect', 'completeFrom and completeUntil need step=events', { param: 'step' })
  const settings = readSettings(calendar === null ? shared : { ...shared, step: 'irregular' })
  return { settings, calendar, absent: absent === null ? null : '0' }
}

/** Counts, prices, rates and values with a `factor` are given in the feed's own unit. */
function scaledUnits(document: Document, settings: Settings): (row: Row) => PublishedUnit {
  const conversionAt = conversions(
    { ...document, unitOf: field => document.unitOf(field) ?? findJoinedUnit(field) },
    settings,
  )
  const known = new Map<Conversion, PublishedUnit>()
  const plain: PublishedUnit = { name: settings.unit || '1', shift: 0, per: null, text: '' }
  return row => {
    if (!/\d/.test(row.cell(settings.value) ?? '')) return plain
    const conversion = conversionAt(row, settings.value)
    const unit = known.get(conversion) ?? {
      ...plain,
      per: conversion.per,
      text: conversion.from,
      scale: conversion.apply,
    }
    known.set(conversion, unit)
    return unit
  }
}

function describeScaled(units: readonly string[], { unit, factor }: Settings): string {
  const own = unit || (factor === '1' ? (units[0] ?? '') : '')
  const others = units.filter(one => one !== own).join(', ')
  return `${excerpt(own)}${own && others && ` (the file has ${excerpt(others)})`}`
}

function listZeros(bytes: Uint8Array, rows: readonly Observation[], { unit }: Settings): Observation[] {
  const present = new Set(rows.map(({ time }) => time))
  return listAnsweredPeriods(bytes)
    .filter(time => !present.has(time))
    .map(time => ({ id: time, time, value: '0', unit: unit || '1', quality: 'absent', attributes: {} }))
}

/** A field such as `usdprice` has its own currency. */
function requireOneCurrency(rows: readonly Row[], { value }: Settings): void {
  if (!/^(?:price|value|amount)$/i.test(value)) return
  const [first = '', second] = new Set(rows.flatMap(row => row.cell('currency') || []))
  if (second === undefined) return
  throw new Refusal(
    'unit-differs',
    `the currency changes from ${excerpt(first)} to ${excerpt(second)}: choose one, such as with where="currency=${excerpt(first)}"`,
  )
}
