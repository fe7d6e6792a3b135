/** What can make a list's amounts a thousand times too small: a comma that splits a cell, a header in thousands, and a mark that is read wrongly. */

import { excerpt, Refusal } from '../refusal.ts'
import { proposing } from './ask-once.ts'
import type { ListHeader } from './header.ts'
import { headerWith, isRemarks, namesCount, namesMoney, namesOtherNumber } from './header-words.ts'
import { type DecimalMark, decimalMarkOf } from './numbers.ts'
import type { EachRecord } from './table.ts'

export const SPLIT_AMOUNT =
  'a comma may have split its amount: put the amount in quotes, or write it with decimals, like 1200.00'

/** What stands before and after the comma of `$1,200.50` and of `1.200,50`. */
const THOUSANDS = [/^(\D{1,6})?[1-9]\d{0,2}$/, /^\d{3}(\.\d+)?( ?\D{1,6})?$/] as const
const DECIMALS = [/^(\D{1,6})?\d+(\.\d{3})*$/, /^\d{1,2}$/] as const

const namesNoHundreds = headerWith('date, fecha, tarehe, timestamp, phone, mobile, email, status, message')
const HOUSEHOLD_SIZE = /^\s*((household|family|hh)[ _-]?(size|members)|dependants|dependents)\s*$/i

/** Judges one row alone: whether an amount's last three digits stand in the next column, whose header allows no such number. */
export function createSpillCheck(next: string): (amount: string, neighbour: string) => boolean {
  if (!isRemarks(next) && !namesNoHundreds(next) && !HOUSEHOLD_SIZE.test(next)) return () => false
  return (amount, neighbour) => THOUSANDS[1].test(neighbour.trim()) && THOUSANDS[0].test(amount.trim())
}

/** An amount that is so many times below all others has lost its thousands. */
const MIN_GAP = 50
const wholeOf = (amount = ''): number => Number(/\d+/.exec(amount)?.[0])

/**
 * Without quotes, `1,200` spills into the next column. The row is then longer than others, or has a number where none belongs.
 * @param place of the amounts, in a text file. A workbook has its cells apart
 */
export function createSplitCheck({ names, delimiter }: ListHeader, eachRecord: EachRecord, place: number) {
  if (place < 0 || (delimiter !== ',' && delimiter !== ' ')) return () => false
  const fits = ([head, tail]: readonly [RegExp, RegExp], fields: readonly string[]) =>
    tail.test(fields[place + 1]?.trim() ?? '') && head.test(fields[place]?.trim() ?? '')
  const next = names[place + 1]?.trim() ?? ''
  const takesText = next === '' || isRemarks(next)
  const takesNumbers = namesCount(next) || namesMoney(next) || namesOtherNumber(next)
  const hasSpilled = createSpillCheck(next)
  function survey() {
    // `least` is the smallest amount that is surely whole. It is 0 if the next column has hundreds of its own.
    const column = { minLength: names.length, numbers: 0, hasOwnNumbers: false, least: Number.POSITIVE_INFINITY }
    eachRecord(fields => {
      const neighbour = fields[place + 1]?.trim() ?? ''
      if (/^\d\d?(\.\d+)?$/.test(neighbour)) column.least = Math.min(column.least, wholeOf(fields[place]) || 0)
      else if (/^\d{3}/.test(neighbour) && !fits(THOUSANDS, fields)) column.least = 0
      if ((fields[place]?.trim() ?? '') !== '') column.minLength = Math.min(column.minLength, fields.length)
      if (!/^[\d.]+$/.test(neighbour)) return
      column.numbers++
      column.hasOwnNumbers ||= !fits(THOUSANDS, fields)
    })
    return column
  }
  let column: ReturnType<typeof survey> | undefined
  return (fields: readonly string[]): boolean => {
    const isGrouped = fits(THOUSANDS, fields)
    if (!isGrouped && !fits(DECIMALS, fields)) return false
    if (takesText || fields.length > names.length) return true
    if (hasSpilled(fields[place] ?? '', fields[place + 1] ?? '')) return true
    column ??= survey()
    if (isGrouped && Number.isFinite(column.least) && MIN_GAP * wholeOf(fields[place]) <= column.least) return true
    if (takesNumbers) return isGrouped && fields.length > column.minLength && !column.hasOwnNumbers
    if (isGrouped) return !column.hasOwnNumbers
    return column.numbers === 1 && !/\d{4}/.test(fields[place] ?? '')
  }
}

const SCALE_IN_TITLE = /(?<!\d)['’‘]000|\b(in|en|em) (thousands|millions|milliers|milhares|millones)\b/i
const SCALE_IN_HEADER =
  /(?<!\d[., '’]?)000|\b(thousands?|millions?|milliers|miles|milhares|millones)\b|[x×] ?1[., ]?000/i

/** @param title the text above the header @throws Refusal `ambiguous-number` if either says that the amounts are in thousands or millions */
export function requireWholeAmounts(header: string, title: string, line: number): void {
  const isInHeader = SCALE_IN_HEADER.test(header)
  if (!isInHeader && !SCALE_IN_TITLE.test(title)) return
  const where = isInHeader ? `the header "${excerpt(header)}"` : 'the text above the header'
  throw new Refusal(
    'ambiguous-number',
    `line ${line}: ${where} says that the amounts are in thousands or millions: write them in full, and remove that`,
    { line },
  )
}

interface Cell {
  value: string
  line: number
}

/**
 * Finds the decimal mark of a list. Where no number says what a point means, 1.200 can be 1200.
 * @param what the numbers are, for the message
 * @throws Refusal `ambiguous-number`
 */
export function markOf(cells: readonly Cell[], what: string): DecimalMark {
  try {
    return findMark(cells, what)
  } catch (error) {
    throw error instanceof Refusal
      ? proposing(error, { decimalMark: guessMark(cells.map(({ value }) => value)) })
      : error
  }
}

const GROUPS = /^[1-9]\d{0,2}([.,])(\d{3}\1)*\d{3}$/

/** Returns the likelier decimal mark: before exactly three digits, a mark more often separates thousands. */
export function guessMark(numbers: Iterable<string>): DecimalMark {
  let guess: DecimalMark = '.'
  for (const number of numbers) {
    const at = Math.max(number.lastIndexOf('.'), number.lastIndexOf(','))
    if (at < 0) continue
    const isPoint = number[at] === '.'
    if (!GROUPS.test(number)) return isPoint ? '.' : ','
    guess = isPoint ? ',' : '.'
  }
  return guess
}

function findMark(cells: readonly Cell[], what: string): DecimalMark {
  const mark = decimalMarkOf(cells)
  const withPoint = cells.filter(({ value }) => value.includes('.'))
  const [unclear] = withPoint
  if (mark === ',' || !unclear || !withPoint.every(({ value }) => /^[1-9]\d{0,2}(\.\d{3})+$/.test(value))) return mark
  if (withPoint.some(({ value }) => value.split('.').length > 2)) return ',' // 1.200.000
  const { value, line } = unclear
  throw new Refusal(
    'ambiguous-number',
    `line ${line}: the ${what} "${value}" can be ${value.replace('.', '')} or ${Number(value)}: write it without the point, or with two or four decimals`,
    { line },
  )
}

/**
 * As `markOf`, for a list that cannot hold a row back. One mistyped `1,20` must not turn each `1,200` into 1.2.
 * @param isWorkbook a workbook stores its numbers with a point, wherever it was made
 * @param given the person's answer, which counts if the cells leave the mark open
 * @throws Refusal `ambiguous-number`
 */
export function agreedMarkOf(
  cells: readonly Cell[],
  what: string,
  isWorkbook = false,
  given?: DecimalMark,
): DecimalMark {
  const isOpen = given && cells.every(({ value }) => !/[.,]/.test(value) || GROUPS.test(value))
  if (isOpen && new Set(cells.flatMap(({ value }) => /[.,]/.exec(value) ?? [])).size < 2) return given
  const mark = isWorkbook ? decimalMarkOf(cells) : markOf(cells, what)
  const thousands = new RegExp(`^[1-9]\\d{0,2}[${mark}]\\d{3}$`)
  const marked = cells.filter(({ value }) => value.includes(mark))
  // Programs drop the zeros after a decimal point, so 1.125 beside 80.5 is usual, and 1.200 is not.
  const grouped = marked.find(({ value }) => thousands.test(value) && (mark === ',' || value.endsWith('0')))
  const clear = marked.filter(({ value }) => !thousands.test(value))
  const [slip] = clear
  if (mark === '.' && clear.some(({ value }) => !/^[1-9]\d{0,2}\.\d\d$/.test(value))) return mark
  if (!grouped || !slip || clear.some(({ value }) => /\d{3}/.test(value.slice(value.lastIndexOf(mark))))) return mark
  throw new Refusal(
    'ambiguous-number',
    `line ${slip.line}: "${excerpt(slip.value)}" has "${mark}" before its decimals, and "${grouped.value}" in line ${grouped.line} can have it between thousands: correct the wrong ${what}, or write thousands without a mark and decimals with four digits`,
    { line: slip.line },
  )
}
