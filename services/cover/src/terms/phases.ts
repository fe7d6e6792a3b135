import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'
import { readRecords } from '@nexus/kit/tables/records'

/** One row of a trigger table, as insurers write them: a season is paid for in phases. Numbers are exact decimal texts. */
export interface Phase {
  name: string
  /** As written, such as `01-Jun`. */
  from: string
  to: string
  /** Payment begins here … */
  trigger: string
  /** … and is `maxPayout` from here on. An exit below the trigger insures against too little, one above it against too much. */
  exit: string
  payoutPerUnit: string
  maxPayout: string
  /** Of trigger and exit, such as `mm`; empty if the table does not say. */
  unit: string
  /** Of the payouts, such as `USD`; left out if the table does not say. */
  currency?: string
}

const COLUMNS = {
  name: /^(phase|stage|cover)\b/,
  from: /^(from|start)\b/,
  to: /^(to|end|until)\b/,
  trigger: /^trigger\b/,
  exit: /^exit\b/,
  payoutPerUnit: /^(payout|rate) per\b/,
  maxPayout: /^max(imum|\.)? payout\b/,
} as const
type Column = keyof typeof COLUMNS
const NUMBERS = ['trigger', 'exit', 'payoutPerUnit', 'maxPayout'] as const
type NumberColumn = (typeof NUMBERS)[number]
const AMOUNTS: ReadonlySet<NumberColumn> = new Set(['payoutPerUnit', 'maxPayout'])
/** `120 mm`. */
const MEASURE = /^(.*\d) ?([a-z]+)$/i
/** As spreadsheets write money: `$1.25`, `USD 100` or `100 €`. */
const MONEY = /^(\p{Sc}|[A-Z]{3}|Rs\.?)? ?([\d.,' ]*\d) ?(\p{Sc}|[A-Z]{3})?$/u

const positionsOf = (names: readonly string[]) =>
  Object.fromEntries(
    Object.entries(COLUMNS).map(([column, pattern]) => [column, names.findIndex(name => pattern.test(name))]),
  ) as Record<Column, number>

const refuse = (line: number, problem: string) => inputError('bad-phases', `line ${line}: ${problem}`, { line })

/** The phases of a trigger table; null if the text is none. @throws NexusError `bad-phases`, Refusal of the intake */
export function readPhases(text: string): readonly Phase[] | null {
  const table = text.replace(/\r(?!\n)/g, '\n')
  const dialect = dialectOf(table, names => NUMBERS.every(column => positionsOf(names)[column] >= 0))
  if (dialect === null) return null
  const rows: Row[] = []
  readRecords(table, dialect, (fields, line) =>
    rows.push({ line, fields: fields.map(field => field.replace(/[\p{C}\p{Z}]+/gu, ' ').trim()) }),
  )
  const names = (rows.shift()?.fields ?? []).map(plainName)
  const positions = positionsOf(names)
  const phases = rows.filter(
    ({ fields }, n) => !/^total\b/i.test(fields[0] ?? '') && !(n === 0 && isUnits(fields, positions)),
  )
  if (phases.length === 0) throw refuse(dialect.headerLine, 'there is no phase below the names of the columns')
  const unit = unitOf(names, positions, rows)
  const currency = currencyOf(phases, positions)
  const numberOf = numberReader(phases, names, positions)
  return phases.map((row, i) => {
    const textOf = (column: Column) => row.fields[positions[column]] ?? ''
    const [trigger, exit] = [numberOf(row, 'trigger'), numberOf(row, 'exit')]
    if (scale(trigger) === scale(exit))
      throw refuse(row.line, 'trigger and exit are the same: that does not say on which side of them it pays')
    return {
      name: textOf('name') || `phase ${i + 1}`,
      from: textOf('from'),
      to: textOf('to'),
      trigger,
      exit,
      payoutPerUnit: numberOf(row, 'payoutPerUnit'),
      maxPayout: numberOf(row, 'maxPayout'),
      unit,
      ...(currency === null ? {} : { currency }),
    }
  })
}

/** Whether a row below the names of the columns has their units. */
const isUnits = (fields: readonly string[], positions: Record<Column, number>): boolean =>
  (['trigger', 'exit'] as const).every(column => /^[([]?[a-z]+[)\]]?$/i.test(fields[positions[column]] ?? ''))

/** The code of the currency that all amounts are in; null if none has one. */
function currencyOf(rows: readonly Row[], positions: Record<Column, number>): string | null {
  const found = new Set<string>()
  for (const { line, fields } of rows)
    for (const column of AMOUNTS) {
      const [, before = '', , after = ''] = MONEY.exec(fields[positions[column]] ?? '') ?? []
      const code = [before, after].find(text => /^[A-Z]{3}$/.test(text))
      if (code !== undefined) found.add(code)
      if (found.size > 1) throw refuse(line, `the payouts are in ${[...found].join(' and ')}: use one currency`)
    }
  return [...found][0] ?? null
}

interface Row {
  line: number
  fields: readonly string[]
}

/** One decimal mark holds for the whole table. `2.000` is refused: in a table of money it is as likely 2000. */
function numberReader(rows: readonly Row[], names: readonly string[], positions: Record<Column, number>) {
  const cellOf = ({ fields }: Row, column: NumberColumn) => {
    const cell = fields[positions[column]] ?? ''
    return (AMOUNTS.has(column) ? MONEY.exec(cell)?.[2] : MEASURE.exec(cell)?.[1]) ?? cell
  }
  const mark = decimalMarkOf(
    rows.flatMap(row => NUMBERS.map(column => ({ value: cellOf(row, column), line: row.line }))),
  )
  return (row: Row, column: NumberColumn): string => {
    const cell = cellOf(row, column)
    if (mark === '.' && /^[1-9]\d{0,2}\.000$/.test(cell))
      throw refuse(
        row.line,
        `"${cell}" can be ${cell.replace('.', '')} or ${cell.slice(0, -4)}: write it without the point`,
      )
    const number = plainNumber(cell, mark)
    if (number === null) throw refuse(row.line, `"${names[positions[column]]}" must be a number, not "${cell}"`)
    return number
  }
}

/** `trigger (mm)`, `exit (mm)` and `payout per mm` must speak of the same, and so must the values. */
function unitOf(names: readonly string[], positions: Record<Column, number>, rows: readonly Row[]): string {
  const columns = ['trigger', 'exit'] as const
  const ofNames = columns.map(column => /\((.+)\)/.exec(names[positions[column]] ?? '')?.[1])
  const ofValues = rows.flatMap(({ fields }) =>
    columns.map(column => MEASURE.exec(fields[positions[column]] ?? '')?.[2]?.toLowerCase()),
  )
  const rate = / per (\S+)/.exec(names[positions.payoutPerUnit] ?? '')?.[1]
  const found = [...ofNames, ...ofValues, rate === 'unit' ? undefined : rate]
  const units = [...new Set(found.filter(unit => unit !== undefined))]
  if (units.length > 1)
    throw inputError('bad-phases', `the columns are in ${units.join(' and ')}: write all of them in one unit`, {
      units,
    })
  return units[0] ?? ''
}

/** The payout of a phase at an index value. @throws NexusError `bad-decimal` */
export function phasePayout(phase: Phase, value: string): string {
  const [x, trigger, exit] = [scale(value), scale(phase.trigger), scale(phase.exit)]
  const most = scale(phase.maxPayout) * ONE
  const beyondTrigger = exit < trigger ? trigger - x : x - trigger
  const isBeyondExit = exit < trigger ? x <= exit : x >= exit
  const linear = beyondTrigger * scale(phase.payoutPerUnit)
  const paid = beyondTrigger <= 0n ? 0n : isBeyondExit || linear > most ? most : linear
  return trimDecimal(unscaleDecimal(paid, 2 * DECIMALS))
}

const DECIMALS = 9
const ONE = 10n ** BigInt(DECIMALS)
const scale = (text: string): bigint => scaleDecimal(text, DECIMALS)
