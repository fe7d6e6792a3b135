/** Finds where a table ends, and which of its lines are no rows: totals, headings, repeated headers and signatures. */
import { scaleDecimal, trimDecimal, unscaleDecimal } from '../decimal.ts'
import { Refusal } from '../refusal.ts'
import { headerCandidates, type ListHeader } from './header.ts'
import { isSectionHeading } from './headings.ts'
import { type DecimalMark, plainNumber } from './numbers.ts'
import type { Visit } from './records.ts'
import type { Table } from './table.ts'
import { plainDigits, plainWords } from './words.ts'

export interface Shape {
  /** Says whether a line names somebody to pay. Such a line is always a row. */
  hasPayee(fields: readonly string[]): boolean
  /** The place of the amounts, or -1. */
  amountPlace: number
}

/** Says whether a cell has an address, a phone number or a bank account, also a wrong one. */
export const isDestination = (cell = ''): boolean =>
  /^\W*(0x|\d{5})/.test(cell) || (!cell.includes(':') && /(\d\D?){5}/.test(plainDigits(cell)))

const TOTAL =
  /^((sub|sous|grand|gran) ?)?(tota(l|ls|ux|les)|jumla|المجموع|الاجمالي|ድምር|ጠቅላላ)( |$)|^(sum|suma|soma|somme|montant total|valor total|monto total)$/
export const saysTotal = (text: string): boolean => TOTAL.test(plainWords(text))
/** A label, a line to sign on, or the usual words below a table. */
export const FOOTER = /[:：]|\.{4}|_{3}|…|^((prepared|approved|checked|verified|authori[sz]ed) by|signature|source)\b/i

/** A longer run of lines without a payee is a wrong column, and no footer. */
const MAX_RUN = 200
const DECIMALS = 36

/** Returns the digits and marks of an amount, without its currency. It is empty if the cell has no one number. */
export const numberIn = (cell = ''): string =>
  /^(?:[^\d:-]{0,8}[^\d.,:-]|[\p{L}]{1,4}\.)?(-?\d(?:[\d.,'’ \u00a0\u202f]*\d)?)(?:[^\d:]{0,12})$/u.exec(
    plainDigits(cell).trim(),
  )?.[1] ?? ''

/** Returns an amount in a unit that is smaller than any currency's, or null if the cell has none. */
export function readSize(cell: string | undefined, mark: DecimalMark): bigint | null {
  const number = plainNumber(numberIn(cell), mark)
  return number === null || number.length > DECIMALS ? null : scaleDecimal(number, DECIMALS)
}
export const sizeText = (size: bigint): string => trimDecimal(unscaleDecimal(size, DECIMALS))

type Line = Parameters<Visit>

export interface Extent {
  /** The lines that are no rows. */
  skipped: Map<number, 'total' | 'heading' | 'footer'>
  /** The lines after the last payee that could be either. They count as rows. */
  loose: number[]
  /** The cells of the totals and the headings, by line. */
  cells: Map<number, readonly string[]>
}

/**
 * Returns a table without the lines that are no rows. The first pass over it finds them, so that a long list needs no pass for that.
 * A line that could be a person without a number stays a row: nobody vanishes unseen.
 */
export function openBody(whole: Table, header: ListHeader, { hasPayee, amountPlace }: Shape) {
  let extent: Extent | undefined
  const filledOf = (fields: readonly string[]) => fields.map(field => field.trim()).filter(Boolean)
  const hasAmount = (fields: readonly string[]) => numberIn(fields[amountPlace]) !== ''
  const beginsWithId = (fields: readonly string[]) => /^[^\s:]*\d[^\s:]*$/.test(filledOf(fields)[0] ?? '')

  /** Returns the sums of the rows between two lines, once for each decimal mark by which all can be read. */
  function addUp(after: number, before: number, skipped: ReadonlyMap<number, unknown>) {
    const counts = new Map<string, number>()
    whole.visitRecords(header, (fields, line) => {
      const cell = fields[amountPlace] ?? ''
      if (line > after && line < before && !skipped.has(line)) counts.set(cell, (counts.get(cell) ?? 0) + 1)
    })
    return sumCells(counts)
  }

  /** In any language, the last amount is the total if it is the sum of the others, and its line names no payee. */
  function isBareTotal([fields, line]: Line, { skipped }: Extent): boolean {
    if (beginsWithId(fields) || !hasAmount(fields)) return false
    const { count, sums } = addUp(header.headerLine, line, skipped)
    return count > 2 - Number(filledOf(fields).length === 1) && agrees(fields[amountPlace], sums)
  }

  function sort(run: readonly Line[], beside: readonly string[], isLast: boolean, found: Extent): void {
    let isBelowTotal: boolean = false
    for (const one of run) {
      const [fields, line] = one
      const filled = filledOf(fields)
      const [first = ''] = filled
      const isAlone = filled.length === 1 && header.names.length > 1 && !beginsWithId(fields)
      // Other rows have a number in the place of a heading, so it cannot be a name.
      const isHeading = isAlone && (isSectionHeading(first) || /\d/.test(beside[fields.findIndex(Boolean)] ?? ''))
      const isFooter: boolean =
        !hasAmount(fields) && !beginsWithId(fields) && (isBelowTotal || filled.some(text => FOOTER.test(text)))
      const kind: 'total' | 'heading' | 'footer' | false =
        saysTotal(first) || (isLast && !isBelowTotal && isBareTotal(one, found))
          ? 'total'
          : (isHeading && !isLast) || filled.join() === filledOf(header.names).join()
            ? 'heading'
            : isLast && (isFooter || isHeading) && 'footer'
      isBelowTotal ||= kind === 'total'
      if (kind) found.skipped.set(line, kind)
      else if (isLast && !beginsWithId(fields) && (isBelowTotal || !hasAmount(fields))) found.loose.push(line)
      if (kind && kind !== 'footer') found.cells.set(line, fields)
    }
  }

  function visitFirst(visit: Visit): Extent {
    const found: Extent = { skipped: new Map(), loose: [], cells: new Map() }
    let run: Line[] = []
    let beside: readonly string[] = []
    function endRun(isLast: boolean): void {
      const lines = run
      run = []
      sort(lines, beside, isLast && beside.length > 0, found)
      for (const [fields, line] of lines) if (!found.skipped.has(line)) visit(fields, line)
    }
    whole.visitRecords(header, (fields, line) => {
      const isHeader = line === header.headerLine
      if (!isHeader && !hasPayee(fields) && run.length < MAX_RUN) return void run.push([fields, line])
      if (!isHeader) beside = fields
      if (run.length > 0) endRun(false)
      visit(fields, line)
    })
    endRun(true)
    return found
  }

  const table: Table = {
    start: whole.start,
    visitRecords(_, visit) {
      const { skipped } = extent ?? {}
      if (!skipped) extent = visitFirst(visit)
      else
        whole.visitRecords(
          header,
          skipped.size === 0 ? visit : (fields, line) => skipped.has(line) || visit(fields, line),
        )
    },
  }
  const readExtent = (): Extent => (extent ??= visitFirst(() => {}))

  /**
   * A total stands for all rows above it, for those since the total before it, or for all rows of the table.
   * @param isLeftOut whether the person has said that a line does not count
   * @param unit follows the sum in the message
   * @throws Refusal `total-differs`
   */
  function requireTotals(isLeftOut: (line: number) => boolean, unit = ''): void {
    const { skipped, cells, loose } = readExtent()
    const totals = new Map([...cells].filter(([line, fields]) => skipped.get(line) === 'total' && hasAmount(fields)))
    if (totals.size === 0) return
    const [all, parts] = [new Map<string, number>(), new Map<number, Map<string, number>>()]
    let part = new Map<string, number>()
    const above = new Map<number, ReturnType<typeof sumCells>>()
    let sumsAbove = sumCells(part)
    whole.visitRecords(header, (fields, line) => {
      const cell = fields[amountPlace]?.trim() ?? ''
      if (totals.has(line)) {
        sumsAbove = sumCells(part, sumsAbove)
        above.set(line, sumsAbove)
        parts.set(line, part)
        part = new Map()
      } else if (line > header.headerLine && !skipped.has(line) && !loose.includes(line) && cell !== '')
        for (const counts of [all, part]) counts.set(cell, (counts.get(cell) ?? 0) + 1)
    })
    const everything = sumCells(all).sums
    // A row that cannot be read has its own problem.
    if (everything.length === 0) return
    let hasAgreed = false
    for (const [line, fields] of totals) {
      const own = sumCells(parts.get(line) ?? new Map())
      const candidates = [...own.sums, ...(above.get(line)?.sums ?? []), ...everything]
      // Below a total that agrees, another can add fees to it.
      hasAgreed = agrees(fields[amountPlace], candidates) || (hasAgreed && own.count === 0)
      if (hasAgreed || isLeftOut(line)) continue
      const [, sum = 0n] = (own.count > 0 ? own.sums : everything)[0] ?? []
      const what = `the total differs from the sum of the rows, which is ${`${sizeText(sum)} ${unit}`.trim()}`
      throw new Refusal(
        'total-differs',
        `line ${line}: ${what}: find the row that is wrong or missing, or correct the total`,
        { line },
      )
    }
  }

  /** Sorting a sheet can move its header below some payees, who would then count as its title. @throws Refusal `no-header` */
  function requireHeaderFirst(): void {
    for (const { headerLine: line, delimiter, fields } of headerCandidates(whole.start)) {
      if (line > header.headerLine) return
      if (
        delimiter !== header.delimiter ||
        !hasPayee(fields) ||
        !/^[^\p{L}]*\d[^\p{L}]*$/u.test(fields[amountPlace] ?? '')
      )
        continue
      const what =
        line < header.headerLine
          ? `this payee is above the header: move line ${header.headerLine} to the top`
          : 'this is a payee, and no header: add a first row that names the columns'
      throw new Refusal('no-header', `line ${line}: ${what}`, { line })
    }
  }

  return { table, readExtent, requireTotals, requireHeaderFirst }
}
export type Body = ReturnType<typeof openBody>

type Sum = readonly [mark: DecimalMark, size: bigint]

/** @param counts how many rows have each amount */
function sumCells(counts: ReadonlyMap<string, number>, before?: { count: number; sums: Sum[] }) {
  const starts: Sum[] = before?.sums ?? [
    ['.', 0n],
    [',', 0n],
  ]
  const sums = starts.flatMap(([mark, start]): Sum[] => {
    let sum = start
    for (const [cell, count] of counts) {
      const size = readSize(cell, mark)
      if (size === null) return []
      sum += size * BigInt(count)
    }
    return [[mark, sum]]
  })
  return { count: [...counts.values()].reduce((all, count) => all + count, before?.count ?? 0), sums }
}

/** A sheet can show a total with fewer decimals than it has. */
function agrees(total: string | undefined, sums: readonly Sum[]): boolean {
  return sums.some(([mark, sum]) => {
    const size = readSize(total, mark)
    const decimals = plainNumber(numberIn(total), mark)?.split('.')[1]?.length ?? 0
    return size !== null && 2n * (size > sum ? size - sum : sum - size) <= 10n ** BigInt(DECIMALS - decimals)
  })
}
