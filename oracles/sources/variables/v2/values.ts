/** The one reader of values, for every variable and every layout. It converts no unit: the model does, exactly. */
import { format, isDecimal, scale } from '../../../shared/decimal.ts'
import { codeTest, refuseCodes } from '../../../shared/guards/codes.ts'
import { convert, unitNamed } from '../../../shared/guards/units.ts'
import { areFew, MAX_WILD_TEXTS } from '../../../shared/guards/wild.ts'
import { thousands } from '../../../shared/intake/describe.ts'
import { type DecimalMark, decimalMarkOf, plainNumber } from '../../../shared/intake/numbers.ts'
import { readParams } from '../../../shared/params.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { MAX_SATURATED, QUANTITIES } from './quantities.ts'
import type { PublishedUnit } from './units.ts'

/** As it stands in the file. */
export interface Cell {
  line: number
  date: string
  value: string
  unit: PublishedUnit
}

export interface Guards {
  quantity: string
  /** Codes for a missing value, beside the usual words. */
  missing: readonly string[]
  /** The feed's own bounds, which go before those of the quantity. A text that is not given is empty. */
  bounds: { unit: string; min: string; max: string }
  /** What each value is the total of, where that is known. */
  period: 'day' | 'month' | null
}

export interface Value {
  number: string | null
  kind: 'as-given' | 'trace' | 'missing' | 'impossible'
}

const MISSING = /^(?:|na|n\/a|#n\/a|nan|null|none|missing|m|-+|\*+)$/i
const TRACE = /^(?:t|tr|trace)$/i
/** Noise of floating point, such as 3e-17. */
const NEARLY_ZERO = /^-?\d(?:[.,]\d+)?e-0?(?:1[6-9]|[2-9]\d)$/i
/** Such as 9.96921e+36, which grids write for no value. */
const HUGE = /^-?\d(?:[.,]\d+)?e\+?0?(?:1[6-9]|[2-9]\d)$/i
/** Up to here an evidence pack holds a reading with all its digits. */
const MAX_DIGITS = 18
/** The records, in mm: Foc-Foc in 1966, and Cherrapunji in 1861. */
const MAX_RAIN = { day: '1825', month: '9300' }

/** Whether impossible values are faults of a sensor. More of them mean another unit, or another source. */
export function areFaults(quantity: string, count: { rows: number; texts: number; possible: number }): boolean {
  const { rows, texts, possible } = count
  if (quantity === 'humidity' && rows < possible) return true // it has no other unit
  return areFew(rows, rows + possible) || (texts <= MAX_WILD_TEXTS && areFew(texts, texts + possible))
}

/** @returns a value for each cell, and a remark on the impossible ones. @throws Refusal if there are many of those */
export function readValues(cells: readonly Cell[], guards: Guards): { values: readonly Value[]; remark: string } {
  const isCode = codeTest(guards.missing)
  // Forty years have a few hundred different texts, so each is read once.
  const byUnit = new Map<PublishedUnit, Map<string, Cell & Value>>()
  const values = cells.map(cell => {
    const texts = byUnit.get(cell.unit) ?? new Map<string, Cell & Value>()
    if (texts.size === 0) byUnit.set(cell.unit, texts)
    const known = texts.get(cell.value)
    if (known) return known
    const entry: Cell & Value = { ...cell, value: withoutUnit(cell), number: null, kind: 'missing' }
    texts.set(cell.value, entry)
    return entry
  })
  for (const [unit, texts] of byUnit) {
    const present = [...texts.values()].filter(
      ({ value }) => !(MISSING.test(value) || HUGE.test(value) || isCode(value)),
    )
    const mark = decimalMarkOf(present.filter(({ value }) => /\d/.test(value)))
    for (const entry of present) Object.assign(entry, readText(entry, mark, isCode, guards))
    markImpossible(present, unit, guards)
  }
  const wild = values.filter(({ kind }) => kind === 'impossible')
  const [first] = wild
  if (first === undefined) return { values, remark: '' }
  const possible = values.filter(({ number }) => number !== null).length
  const { line, value, date, unit } = first
  if (areFaults(guards.quantity, { rows: wild.length, texts: new Set(wild).size, possible }))
    return {
      values,
      remark: ` (${thousands(wild.length)} impossible, such as "${excerpt(value)}" at ${excerpt(date)})`,
    }
  throw new Refusal(
    'implausible',
    `line ${line}: ${thousands(wild.length)} values are impossible${unit.text && ` in ${unit.text}`}, such as "${excerpt(value)}". If the file has another unit, name it with unit=; if this is a code, add missing=${excerpt(value)}`,
    { line },
  )
}

/** A cell can repeat the unit of its column. */
function withoutUnit({ value, unit }: Cell): string {
  const [, number = '', behind = ''] = /^(.{0,30}\d) ?([^\d.,]{1,12})$/.exec(value) ?? []
  return behind !== '' && unit.shift === 0 && unitNamed(behind)?.name === unit.name ? number : value
}

function readText({ value, unit }: Cell, mark: DecimalMark, isCode: (text: string) => boolean, guards: Guards): Value {
  if (guards.quantity === 'rain' && TRACE.test(value)) return { number: '0', kind: 'trace' }
  const plain = NEARLY_ZERO.test(value) ? '0' : plainNumber(value, mark)
  if (plain !== null && isCode(withoutMinusZero(plain))) return { number: null, kind: 'missing' }
  const number = plain && shorten(movePoint(plain, unit.shift))
  return { number, kind: number === null ? 'impossible' : 'as-given' }
}

const withoutMinusZero = (number: string): string => number.replace(/^-(?=[0.]+$)/, '')

function movePoint(number: string, shift: number): string {
  const [whole = '', decimals = ''] = number.split('.')
  return shift === 0 ? number : format(BigInt(whole + decimals), decimals.length + shift)
}

/** Programs print floats with more digits than a value can have. These are rounded to nine decimals. */
function shorten(number: string): string | null {
  if (isDecimal(number) && number.replace(/\D/g, '').length <= MAX_DIGITS) return number
  const cut = number.replace(/(\.\d{10})\d+$/, '$1')
  return isDecimal(cut) ? format(scale(cut, 9), 9) : null
}

/** Scales the numbers, repairs the two harmless faults, and takes the number from all that cannot have been measured. */
function markImpossible(entries: readonly (Cell & Value)[], unit: PublishedUnit, guards: Guards): void {
  const { quantity, bounds, period } = guards
  const [min, max] = [findBound('min', unit, guards) ?? -Infinity, findBound('max', unit, guards) ?? Infinity]
  const codes = new Set<string>()
  refuseCodes(entries, number => {
    if (bounds[number.startsWith('-') ? 'min' : 'max'] === '') codes.add(number)
    return null
  })
  for (const entry of entries) {
    if (entry.number === null) continue
    const isCode =
      codes.has(entry.number) || (quantity === 'rain' && period === 'day' && /^999(?:\.9*0*)?$/.test(entry.number))
    let number = withoutMinusZero(unit.scale?.(entry.number) ?? entry.number)
    if (quantity === 'humidity' && Number(number) > 100 && Number(number) <= MAX_SATURATED) number = '100'
    const isPossible = !isCode && isDecimal(number) && Number(number) >= min && Number(number) <= max
    entry.number = isPossible ? number : null
    if (!isPossible) entry.kind = 'impossible'
  }
}

/** For any other quantity, by the variable's unit. They find kelvins that are called °C. */
const WIDE_BOUNDS: ReadonlyMap<string, Guards['bounds']> = new Map([
  ['temperature', { unit: '°C', min: '-100', max: '100' }],
  ['speed', { unit: 'm/s', min: '-120', max: '120' }],
  ['energy by area', { unit: 'kWh/m²', min: '-1', max: '4000' }],
])

/** In the published unit. */
function findBound(side: 'min' | 'max', { name }: PublishedUnit, { quantity, bounds, period }: Guards): number | null {
  const to = unitNamed(name)
  const record = quantity === 'rain' && period !== null ? { unit: 'mm', min: '', max: MAX_RAIN[period] } : undefined
  const known = [bounds, record, QUANTITIES.get(quantity), WIDE_BOUNDS.get(to?.dimension ?? '')].find(
    one => one?.[side],
  )
  const [bound, from] = [known?.[side], unitNamed(known?.unit ?? '')]
  if (!bound) return null
  if (from && to && from.dimension === to.dimension) return Number(convert(bound, from, to))
  return known === bounds || from === null ? Number(bound) : null
}

/** The options `min` and `max`, which are in this unit. @throws Refusal */
export function readBounds(options: Params, unit: string): Guards['bounds'] {
  const read = readParams(options, Object.keys(options))
  const bound = (name: string) => read.text(name, '') && read.decimal(name, { min: -1e15, max: 1e15, places: 9 })
  return { unit, min: bound('min'), max: bound('max') }
}
