/** A column of rain that names no unit shows a change between mm and inches only in its numbers. */
import type { Cell } from '@nexus/evidence/stations/instrument-values'
import type { ColumnConfig } from './config.ts'

/** Sizes of tips in mm, and how far a rounded number can be from their multiples. */
const TIPS = [
  { size: 0.1, rounding: 0.001 },
  { size: 0.25, rounding: 0.001 },
  { size: 0.254, rounding: 0.011 },
]
/** So many wet rows in inches have a small amount, or one with hundredths. */
const MIN_WET_ROWS = 4

const isTipsInMm = (amount: number): boolean =>
  TIPS.some(({ size, rounding }) => Math.abs(amount - size * Math.max(1, Math.round(amount / size))) < rounding)

/** @param cells as the file has them. @returns why they look like the other unit, or undefined */
export function findUnitChange(
  cells: readonly Cell[],
  { unit, isTotal }: Pick<ColumnConfig, 'unit'> & { isTotal?: ColumnConfig['isTotal'] | undefined },
): string | undefined {
  const known = cells.filter(({ value }) => value !== null)
  const wet = known
    .map((cell, i) => ({ ...cell, amount: Number(cell.value) - (isTotal ? Number(known[i - 1]?.value) : 0) }))
    .filter(({ amount }) => amount > 0)
  const odd = wet.find(({ amount }) => !isTipsInMm(amount))
  if (unit === 'mm' && odd) return `${odd.value} in line ${odd.line} looks like inches`
  return unit === 'in' && !odd && wet.length >= MIN_WET_ROWS ? 'its numbers look like mm' : undefined
}
