/** Reads the values of a table's entries. It converts no unit: the model does, exactly. */
import { format, isDecimal, scale } from '../../../../shared/decimal.ts'
import { codeTest, refuseCodes } from '../../../../shared/guards/codes.ts'
import { convert, unitNamed } from '../../../../shared/guards/units.ts'
import { thousands } from '../../../../shared/intake/describe.ts'
import { type DecimalMark, decimalMarkOf, plainNumber } from '../../../../shared/intake/numbers.ts'
import { excerpt, Refusal } from '../../../../shared/refusal.ts'
import { MAX_SATURATED, QUANTITIES } from '../../v2/quantities.ts'
import type { PublishedUnit } from '../../v2/units.ts'
import { areFaults, type Guards, type Value } from '../../v2/values.ts'

/** As it stands in `count` rows of the file. */
export interface Cell {
  line: number
  value: string
  unit: PublishedUnit
  count: number
}

/** All cells with one text and one unit. */
interface Text extends Cell, Value {
  /** The place of the first among the cells. */
  first: number
  /** It is a number as most are, so it is no word, has no unit behind it, and needs no rounding. */
  isPlain: boolean
}

const PLAIN = /^-?\d{1,9}(?:\.\d{1,9})?$/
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
/** Each number that `refuseCodes` takes for a code has some of these digits. */
const CODE_DIGITS = /99|777|888|3276|65535/

/**
 * @param dateOf gives the date of a cell, by its place
 * @returns a value for each cell, and a remark on the impossible ones
 * @throws Refusal if there are many of those
 */
export function readValues(
  cells: readonly Cell[],
  guards: Guards,
  dateOf: (cell: number) => string,
): { values: readonly Value[]; remark: string } {
  const isCode = guards.missing.some(code => code.trim() !== '') ? codeTest(guards.missing) : () => false
  const byUnit = new Map<PublishedUnit, Map<string, Text>>()
  const values = cells.map(({ line, value, unit, count }, first) => {
    const texts = byUnit.get(unit) ?? new Map<string, Text>()
    if (texts.size === 0) byUnit.set(unit, texts)
    let text = texts.get(value)
    if (text === undefined) {
      const isPlain = PLAIN.test(value)
      const bare = isPlain ? value : withoutUnit(value, unit)
      text = { line, value: bare, unit, count: 0, first, isPlain, number: null, kind: 'missing' }
      texts.set(value, text)
    }
    text.count += count
    return text
  })
  const wild: Text[] = []
  let possible = 0
  for (const [unit, texts] of byUnit) {
    const present = [...texts.values()].filter(
      ({ value, isPlain }) => (isPlain || !(MISSING.test(value) || HUGE.test(value))) && !isCode(value),
    )
    const mark = decimalMarkOf(present.filter(({ value, isPlain }) => isPlain || /\d/.test(value)))
    for (const text of present) readText(text, mark, isCode, guards)
    markImpossible(present, unit, guards)
    for (const text of present) {
      if (text.kind === 'impossible') wild.push(text)
      if (text.number !== null) possible += text.count
    }
  }
  const [first] = wild.sort((a, b) => a.first - b.first)
  if (first === undefined) return { values, remark: '' }
  const { line, value, unit } = first
  const rows = wild.reduce((sum, { count }) => sum + count, 0)
  if (areFaults(guards.quantity, { rows, texts: wild.length, possible }))
    return {
      values,
      remark: ` (${thousands(rows)} impossible, such as "${excerpt(value)}" at ${excerpt(dateOf(first.first))})`,
    }
  throw new Refusal(
    'implausible',
    `line ${line}: ${thousands(rows)} values are impossible${unit.text && ` in ${unit.text}`}, such as "${excerpt(value)}". If the file has another unit, name it with unit=; if this is a code, add missing=${excerpt(value)}`,
    { line },
  )
}

/** A cell can repeat the unit of its column. */
function withoutUnit(value: string, unit: PublishedUnit): string {
  const [, number = '', behind = ''] = /^(.{0,30}\d) ?([^\d.,]{1,12})$/.exec(value) ?? []
  return behind !== '' && unit.shift === 0 && unitNamed(behind)?.name === unit.name ? number : value
}

/** Gives a text its number and its kind. */
function readText(text: Text, mark: DecimalMark, isCode: (text: string) => boolean, { quantity }: Guards): void {
  const { value, unit, isPlain } = text
  if (!isPlain && quantity === 'rain' && TRACE.test(value)) {
    text.number = '0'
    text.kind = 'trace'
    return
  }
  const isItself = isPlain && mark === '.'
  const plain = isItself ? value : NEARLY_ZERO.test(value) ? '0' : plainNumber(value, mark)
  if (plain !== null && isCode(withoutMinusZero(plain))) return
  text.number = isItself && unit.shift === 0 ? value : plain && shorten(movePoint(plain, unit.shift))
  text.kind = text.number === null ? 'impossible' : 'as-given'
}

const withoutMinusZero = (number: string): string =>
  number.startsWith('-0') ? number.replace(/^-(?=[0.]+$)/, '') : number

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

/** Repairs the two harmless faults, and takes the number from all that cannot have been measured. */
function markImpossible(texts: readonly Text[], unit: PublishedUnit, guards: Guards): void {
  const { quantity, bounds, period } = guards
  const [min, max] = [findBound('min', unit, guards) ?? -Infinity, findBound('max', unit, guards) ?? Infinity]
  const codes = new Set<string>()
  if (texts.some(({ number }) => CODE_DIGITS.test(number ?? '')))
    refuseCodes(texts, number => {
      if (bounds[number.startsWith('-') ? 'min' : 'max'] === '') codes.add(number)
      return null
    })
  const isDailyRain = quantity === 'rain' && period === 'day'
  for (const text of texts) {
    if (text.number === null) continue
    const amount = Number(text.number)
    const isCode = codes.has(text.number) || (isDailyRain && amount >= 999 && /^999(?:\.9*0*)?$/.test(text.number))
    const isSaturated = quantity === 'humidity' && amount > 100 && amount <= MAX_SATURATED
    const measured = isSaturated ? 100 : amount
    const number = isSaturated ? '100' : withoutMinusZero(text.number)
    const isPossible = !isCode && (text.isPlain || isDecimal(number)) && measured >= min && measured <= max
    text.number = isPossible ? number : null
    if (!isPossible) text.kind = 'impossible'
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
