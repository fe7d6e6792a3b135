import { plainName } from '@nexus/kit/tables/dialect'
import { METRICS, type Metric } from './signed/reading.ts'
import { unitOf } from './units.ts'

const UNIT_LINE = /^(?:units?|einheit|unit[ée]|unidade?) ?[:=] ?(.+)$/i

/** The unit that a line such as `UNIT: ft` states. */
export const unitInLine = (cells: readonly string[]): string | undefined =>
  UNIT_LINE.exec(cells.join(' ').trim())?.[1]?.trim()

/** Solinst writes `Location:`, and the name below it. */
export function locationAbove(above: readonly string[][]): string | undefined {
  const lines = above.map(cells => cells.join(' ').trim())
  const at = lines.indexOf('Location:')
  return at >= 0 && lines.includes('Serial_number:') ? lines[at + 1] : undefined
}

/** Devices are called units, too. */
export const isUnit = (text: string): boolean =>
  (Object.keys(METRICS) as Metric[]).some(metric => unitOf(metric, text) !== undefined) // its keys are metrics

/**
 * The unit of each column, from the lines above the table. Solinst writes `LEVEL`, and below it `UNIT: ft`.
 * A unit without such a name is that of the only column of numbers.
 */
export function unitsAbove(above: readonly string[][], columns: readonly string[], row: readonly string[]): string[] {
  const units = columns.map(() => '')
  const names = columns.map(plainName)
  const [only, ...others] = row.flatMap((cell, i) => (/^-?\d{1,7}(?:[.,]\d+)?$/.test(cell) ? [i] : []))
  above.forEach((cells, i) => {
    const unit = unitInLine(cells)
    if (unit === undefined) return
    const name = plainName((above[i - 1] ?? []).join(' ').replace(/^.*[:=]/, ''))
    if (name !== '' && names.includes(name)) units[names.indexOf(name)] = unit
    else if (only !== undefined && others.length === 0 && isUnit(unit)) units[only] ||= unit
  })
  return units
}
