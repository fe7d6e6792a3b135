/** What can make a list's amounts a thousand times too small: a comma that splits a cell, and a mark that is read wrongly. */
import type { ListHeader } from './header.ts'
import { isRemarks, namesCount, namesMoney, namesOtherNumber } from './header-words.ts'
import { type DecimalMark, decimalMarkOf } from './numbers.ts'
import { excerpt, Refusal } from './refusal.ts'
import type { EachRecord } from './table.ts'

export const SPLIT_AMOUNT =
  'a comma may have split its amount: put the amount in quotes, or write it with decimals, like 1200.00'

/** What stands before and after the comma of `$1,200.50` and of `1.200,50`. */
const THOUSANDS = [/^(\D{1,6})?[1-9]\d{0,2}$/, /^\d{3}(\.\d+)?( ?\D{1,6})?$/] as const
const DECIMALS = [/^(\D{1,6})?\d+(\.\d{3})*$/, /^\d{1,2}$/] as const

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
  function survey() {
    const column = { minLength: names.length, numbers: 0, hasOwnNumbers: false }
    eachRecord(fields => {
      if ((fields[place]?.trim() ?? '') !== '') column.minLength = Math.min(column.minLength, fields.length)
      if (!/^[\d.]+$/.test(fields[place + 1]?.trim() ?? '')) return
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
    column ??= survey()
    if (takesNumbers) return isGrouped && fields.length > column.minLength && !column.hasOwnNumbers
    if (isGrouped) return !column.hasOwnNumbers
    return column.numbers === 1 && !/\d{4}/.test(fields[place] ?? '')
  }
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
 * @throws Refusal `ambiguous-number`
 */
export function agreedMarkOf(cells: readonly Cell[], what: string, isWorkbook = false): DecimalMark {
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
