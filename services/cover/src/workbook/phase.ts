/** The sheets of one index: its data and steps, and a row for each season that ends with the share of the limit. */

import { type Formula, payoutAt } from '@nexus/kit/formula'
import { listNodes } from '../../../../oracles/models/expression/syntax.ts'
import { percentUp } from './amount.ts'
import { decimalFormat, formula, type Table, type WorkbookTables, withUnit } from './book.ts'
import { PERCENT, WAD_DECIMALS, writeCurve } from './curve.ts'
import { cellAt, type Frame, openFrame, rangeOf, type Scope } from './frame.ts'
import { writeData } from './inputs.ts'
import { periodText, type SeasonMeasurement, toNumber } from './reading.ts'
import { writeStep } from './steps.ts'
import { addTerm } from './terms.ts'

export interface PhaseSeason extends SeasonMeasurement {
  label: string | number
}

export interface Phase {
  /** From 1. */
  number: number
  title: string
  unit: string
  formula: Formula
  seasons: readonly PhaseSeason[]
}

export interface WrittenSeason {
  /** Its address. Null if the season has no result. */
  share: string | null
  /** The share follows no change of the terms. */
  isFixed: boolean
  note: string
}

const SHARE = 'Share of the limit'
const CONSTANT = { mark: 'constant' } as const

function openFrames(scope: Scope, prefix: string, table: Table, row: number, season: PhaseSeason): Frame[] {
  return season.stations.map((data, gauge) => {
    const isAlone = season.stations.length === 1
    const own = isAlone ? table : scope.book.table(`${prefix} gauges`)
    const numbers = { table: own, row: isAlone ? row : own.rows, length: 1 }
    const label = isAlone ? season.label : `${season.label}, gauge ${gauge + 1}`
    own.column('Season').set(numbers.row, label)
    table.column({ title: 'Days', width: 26 }).set(row, periodText(data.season))
    return openFrame({ scope, data, prefix, label, gauge, numbers })
  })
}

/** Writes the data and steps of a season. @returns the formula of its index before rounding; null if it has none */
function writeSeason(scope: Scope, frames: readonly Frame[], { kind }: PhaseSeason): string | null {
  const indexes = frames.flatMap(frame => {
    writeData(frame, scope.rule.root)
    // Gauges that disagree still show their own steps.
    const hasSteps = kind === 'live' || frames.length > 1
    return hasSteps && !frame.hasGaps ? cellAt(writeStep(frame, scope.rule.root)) : []
  })
  if (kind !== 'live' || indexes.length < frames.length) return null
  return indexes.length === 1 ? indexes.join() : `MEDIAN(${indexes.join()})`
}

/** A spreadsheet takes an emptied cell as 0, so the index first counts its data. */
function requireData(frames: readonly Frame[], index: string): string {
  const inputs = frames.flatMap(frame => frame.inputs)
  const count = inputs.reduce((sum, { length }) => sum + length, 0)
  return count === 0 ? index : `IF(COUNT(${inputs.map(cells => rangeOf(cells)).join()})<${count},NA(),${index})`
}

/** A long table is the index's last step. The contract's formula follows it. */
function openShares({ book, rule, title }: Scope, { formula: { knots, xDecimals }, unit }: Phase, table: Table) {
  const byTable = rule.table && writeCurve(book, { ...rule.table, of: title, knots: rule.table.payout.knots })
  const byFormula = writeCurve(book, {
    of: byTable ? `${title}: the contract` : title,
    knots,
    decimals: xDecimals,
    unit,
  })
  return (row: number, index: string): string => {
    if (!byTable) return byFormula(table, row, index, SHARE)
    const percent = percentUp(byTable(table, row, index, 'Share by the table'), xDecimals)
    return byFormula(table, row, table.column('In per cent, rounded up').set(row, formula(percent)), SHARE)
  }
}

export function writePhase(book: WorkbookTables, phase: Phase) {
  const { number, title, seasons } = phase
  const table = book.table(`${number} index`)
  const first = seasons.find(({ kind }) => kind === 'live') ?? seasons[0]
  if (first === undefined) throw new Error(`${title} has no season`)
  const { rule, isIrregular = false } = first
  const scope: Scope = { book, rule, title, isIrregular, terms: new Map(), otherYears: new Map() }
  if (first.kind === 'live' || !isIrregular) addTerm(book, { of: title, name: 'Index' }, rule.text)
  const computed = seasons.map((season, row) => {
    table.column({ title: 'Season', detail: title }).set(row, season.label)
    const frames = openFrames(scope, `${number}`, table, row, season)
    return { ...season, frames, exact: writeSeason(scope, frames, season) }
  })

  const { decimals, unit } = rule.table ?? { decimals: phase.formula.xDecimals, unit: phase.unit }
  const format = decimalFormat(decimals)
  const indexes = table.column({ title: withUnit('Index', unit), detail: 'as measured, by the formulas', format })
  const ours = table.column({ title: withUnit('Index by Nexus', unit), format })
  const writeShare = openShares(scope, phase, table)
  const hasSpi = listNodes(rule.root).some(node => node.kind === 'call' && node.name === 'spi')
  const written = computed.map(({ x, measured, exact, frames, kind, note }, row): WrittenSeason => {
    if (x === null || measured === null) return { share: null, isFixed: true, note: `No result. ${note}` }
    ours.set(row, toNumber(measured, decimals))
    if (exact === null) {
      const index = indexes.set(row, toNumber(measured, decimals), CONSTANT)
      if (kind === 'opaque') return { share: writeShare(row, index), isFixed: false, note: `Constant index. ${note}` }
      return { share: null, isFixed: true, note: `Constant. ${kind === 'gap' ? note : 'Values are missing'}` }
    }
    const rounded = `ROUND(ROUND(${exact},${decimals + 7}),${decimals})`
    const share = writeShare(row, indexes.set(row, formula(requireData(frames, rounded))))
    return { share, isFixed: false, note: hasSpi ? 'Constant SPI: Nexus computed it' : note }
  })
  // These come last, so that the columns have the same order whichever season is the first.
  const shares = table.column({ title: SHARE, format: PERCENT })
  for (const [row, one] of written.entries()) {
    const x = seasons[row]?.x ?? null
    if (x !== null)
      one.share ??= shares.set(row, toNumber(payoutAt(phase.formula, x).payoutWad, WAD_DECIMALS), CONSTANT)
  }
  return { table, written, indexes, decimals }
}
