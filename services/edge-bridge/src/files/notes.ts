import type { InstrumentTable } from '@nexus/evidence/stations/instrument'
import { findFlagColumns, isKnownFlag } from '@nexus/evidence/stations/quality'
import { isRegister, METRICS } from '@nexus/evidence/stations/signed/reading'
import { trimDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { findScaleChange } from '../intake/scale-change.ts'
import type { Value } from './cell-list.ts'
import type { LongSeries } from './series.ts'
import type { Point } from './unit-steps.ts'

const MAX_NAMED = 8
/** A rise so many times as fast as nine in ten others is worth a look. */
const JUMP = 10
const NUMBER = /^-?\d+(?:[.,]\d+)*$/
const NO_MEASURE = /^(?:\d?$|#|record\b|ms$|date|datum|time|[dt]$|(?:year|month|day|hour|minute|second)$|wsi_)/i

const some = (all: readonly string[]): string =>
  `${all.slice(0, MAX_NAMED).join(', ')}${all.length > MAX_NAMED ? `, and ${all.length - MAX_NAMED} more` : ''}`

/** Names the columns of numbers that are not signed. */
export function notesOnUnused({ columns, rows }: InstrumentTable, series: readonly LongSeries[]): string[] {
  const unused = columns.filter(
    (name, i) =>
      !NO_MEASURE.test(name) &&
      !series.some(one => one.name === name) &&
      rows.some(({ cells }) => NUMBER.test(cells[i] ?? '')),
  )
  if (unused.length === 0) return []
  return [`not used: ${some(unused.map(name => `"${name}"`))}; an option such as --level names a column`]
}

export const notesOnValues = (series: LongSeries): string[] => [
  ...series.cells.pieces().flatMap(cells => [...notesOnRegister(series, cells), ...notesOnScale(series, cells)]),
]

/** Names the times at which a register falls or jumps. Its daily values do not show them. */
function notesOnRegister({ name, config: { metric } }: LongSeries, cells: readonly Value[]): string[] {
  if (!isRegister(metric)) return []
  const known = cells.flatMap(({ at, value }) => (value === null ? [] : [{ at, value }]))
  const steps = known.slice(1).map((to, i) => {
    const from = known[i] ?? to
    return { from, to, pace: (Number(to.value) - Number(from.value)) / (to.at - from.at) }
  })
  const paces = steps.flatMap(({ pace }) => (pace > 0 ? [pace] : [])).sort((a, b) => a - b)
  const high = paces[Math.floor(0.9 * (paces.length - 1))] ?? Number.POSITIVE_INFINITY
  const note = (verb: string, found: typeof steps) => {
    const texts = found.map(
      ({ from, to }) =>
        `from ${trimDecimal(from.value)} to ${trimDecimal(to.value)} ${METRICS[metric].unit} at ${formatUtcSeconds(to.at)}`,
    )
    return texts.length === 0 ? [] : [`"${name}" ${verb} ${some(texts)}`]
  }
  const [falls, jumps] = [steps.filter(({ pace }) => pace < 0), steps.filter(({ pace }) => pace > JUMP * high)]
  return [...note('falls', falls), ...note('jumps', jumps)]
}

function notesOnScale({ config: { metric, isTotal } }: LongSeries, cells: readonly Value[]): string[] {
  const points: Point[] = []
  let before = Number.NaN
  for (const { at, value } of cells) {
    if (value === null) continue
    const number = Number(value) - (metric === 'rain' && isTotal ? before : 0)
    if (metric !== 'rain' || number > 0) points.push({ at, value: number })
    before = Number(value)
  }
  const change = findScaleChange(metric, points)
  return change ? [change] : []
}

/** Names the flags that make values missing, and those whose meaning only the logger's manual has. */
export function notesOnFlags({ columns, rows }: InstrumentTable, { name, config }: LongSeries): string[] {
  if (config.quality) return []
  return findFlagColumns(columns, columns.indexOf(name)).flatMap(({ place, isBad, hasCodes }) => {
    const seen = new Set<string>()
    for (const { cells } of rows) seen.add(cells[place] ?? '')
    const bad = [...seen].filter(isBad)
    const unknown = hasCodes && seen.size > 1 ? [...seen].filter(flag => !isKnownFlag(flag)) : []
    const column = `"${columns[place]}"`
    return [
      ...(bad.length > 0 ? [`values are missing where ${column} is ${some(bad)}`] : []),
      ...(unknown.length > 0
        ? [
            `values count where ${column} is ${some(unknown)}; otherwise list the good flags: --quality COLUMN=FLAG,FLAG`,
          ]
        : []),
    ]
  })
}
