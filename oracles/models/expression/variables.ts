import { parseDay, SECONDS_PER_DAY } from '../../shared/calendar.ts'
import { isDecimal } from '../../shared/decimal.ts'
import { convert, unitNamed } from '../../shared/guards/units.ts'
import { readParams } from '../../shared/params.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'
import type { Params } from '../../types.ts'
import { CALENDARS, periodSeconds } from './calendars.ts'
import { compare, type Exact, parseExact } from './exact.ts'

export interface Variable {
  name: string
  quantity: string
  unit: string
  calendar: string
  /** A value beyond the bounds is unknown, and an unknown one is within them. */
  min: Exact
  max: Exact
  holidays: readonly string[]
  /** For each period of the season, or one for all. Empty if gaps are not filled. */
  fill: readonly Exact[]
}

/** Just beyond the world's records. That of rain is for a day. */
const QUANTITIES = new Map([
  ['rain', { unit: 'mm', min: '0', max: '2000' }],
  ['temperature', { unit: '°C', min: '-90', max: '60' }],
  ['wind', { unit: 'm/s', min: '0', max: '120' }],
  ['humidity', { unit: '%', min: '0', max: '100' }],
  ['yield', { unit: 'kg/ha', min: '0', max: '' }],
])

export const unitName = (text: string): string => unitNamed(text)?.name ?? (text === '1' ? '' : text)

/** @throws Refusal */
export function readVariable(name: string, params: Params): Variable {
  const refuse = (key: string, problem: string) =>
    new Refusal('bad-param', `${name}.${key} ${problem}`, { param: `${name}.${key}` })
  const read = readParams(params, ['quantity', 'unit', 'calendar', 'min', 'max', 'holidays', 'fill'])
  const list = (key: string) => (read.text(key, '') === '' ? [] : read.list(key, '').map(item => item.trim()))
  const number = (key: string, text: string) => {
    if (!isDecimal(text)) throw refuse(key, `must be a decimal number, not "${excerpt(text)}"`)
    return parseExact(text)
  }
  const [quantity, calendar] = [read.text('quantity', name), read.text('calendar', 'day')]
  if (Number.isNaN(periodSeconds(calendar))) throw refuse('calendar', `must be one of: ${CALENDARS.join(', ')}`)
  const unit = unitName(read.text('unit', ''))
  const usual = QUANTITIES.get(quantity)
  const [from, to] = [unitNamed(usual?.unit ?? ''), unitNamed(unit)]
  // Yields also come in bushels and bags.
  if (from && from.dimension !== to?.dimension && (to !== null || quantity !== 'yield'))
    throw refuse('unit', `must be a unit of ${quantity}, such as ${from.name}, not "${excerpt(unit)}"`)

  const bound = (key: 'min' | 'max', none: number): Exact => {
    if (read.text(key, '') !== '') return number(key, read.text(key))
    const isLongTotal = quantity === 'rain' && (calendar === 'event' || periodSeconds(calendar) > SECONDS_PER_DAY)
    if (!usual?.[key] || (key === 'max' && isLongTotal)) return none
    return parseExact(from && to ? convert(usual[key], from, to) : usual[key])
  }
  const [min, max] = [bound('min', -Infinity), bound('max', Infinity)]
  if (compare(min, max) >= 0) throw refuse('min', 'must be below its max')
  const holidays = list('holidays')
  if (holidays.some(day => calendar !== 'workday' || (parseDay(day) ?? parseDay(`2000-${day}`)) === null))
    throw refuse('holidays', 'needs the calendar workday, and dates such as 12-25 or 2031-04-11')
  const fill = list('fill').map(text => number('fill', text))
  if (fill.some(value => compare(value, min) < 0 || compare(value, max) > 0))
    throw refuse('fill', 'must be within its min and max')
  return { name, quantity, unit, calendar, min, max, holidays, fill }
}
