import { areFew, MAX_WILD_TEXTS } from '../../../shared/guards/wild.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Cell } from '../v3/cells.ts'
import type { Document } from '../v3/document.ts'
import type { Settings } from '../v3/settings.ts'
import { readValues, type Values } from '../v3/values.ts'

export interface TolerantValues extends Values {
  /** The cells that cannot be measurements. Their values are null. */
  wild: ReadonlySet<Cell>
}

/** As `readValues`, but a few impossible values are missing. @throws Refusal for the first of many */
export function readPossibleValues(cells: readonly Cell[], document: Document, settings: Settings): TolerantValues {
  const read = settings.members === null ? readWithoutWild(cells, document, settings) : null
  const known = read?.values.filter(value => value !== null).length ?? 0
  if (read !== null && (read.wild.size === 0 || areFew(read.wild.size, read.wild.size + known))) return read
  return { ...readValues(cells, document, settings), wild: new Set() }
}

function readWithoutWild(cells: readonly Cell[], document: Document, settings: Settings): TolerantValues | null {
  const { min, max } = settings
  const unbounded = { ...settings, min: min === null ? null : -Infinity, max: max === null ? null : Infinity }
  const isBeyond = (value: string | null = null) =>
    value !== null && (Number(value) < (min ?? -Infinity) || Number(value) > (max ?? Infinity))
  const texts = new Set<string>()
  for (let tries = 0; tries <= MAX_WILD_TEXTS; tries++)
    try {
      const rest = cells.map(cell => (texts.has(cell.value) ? { ...cell, value: '' } : cell))
      const { values, used } = readValues(rest, document, unbounded)
      const wild = new Set(cells.filter((cell, n) => texts.has(cell.value) || isBeyond(values[n])))
      return { values: values.map(value => (isBeyond(value) ? null : value)), used, wild }
    } catch (error) {
      if (!(error instanceof Refusal) || !['implausible', 'bad-value'].includes(error.code)) throw error
      texts.add(cells.find(({ line }) => line === error.line)?.value ?? '')
    }
  return null
}
