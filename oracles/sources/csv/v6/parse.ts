import { formatDay, parseDay } from '../../../shared/calendar.ts'
import { thousands } from '../../../shared/intake/describe.ts'
import { plainName } from '../../../shared/intake/dialect.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { findJoinedUnit, isRClimDex, withRClimDex } from '../../../shared/table/v2/headers.ts'
import { detectParts, findPart, type MonthPart } from '../../../shared/table/v2/month-parts.ts'
import { readTable, withPlaceColumn } from '../../../shared/table/v2/place-column.ts'
import { isForecast, isPreliminary, STATUS_COLUMNS } from '../../../shared/table/v2/status.ts'
import type { Params } from '../../../types.ts'
import { parse as parseFifth, recognises as recognisesFifth } from '../v5/parse.ts'

export { merge } from '../v5/parse.ts'

export const recognises = (start: Uint8Array): boolean => recognisesFifth(start) || isRClimDex(start)

/**
 * As the fifth version. It also reads a column of places with any name, the form of RClimDex, a unit that is joined to its column's name,
 * and dekads or pentads that are dated by their first day. @throws Refusal
 */
export const parse = (bytes: Uint8Array, options: Params): ReadDataset =>
  withRClimDex(bytes, table => withPlaceColumn(table, options, parsePlace))

function parsePlace(bytes: Uint8Array, options: Params): ReadDataset {
  const dataset = parseWithUnit(bytes, options)
  const kind = dataset.observations[0]?.unit === 'mm' ? detectParts(dataset.observations) : null
  if (kind === null) return dataset
  const final = keepFinalRows(bytes)
  const { sheet: _, ...others } = options
  return asParts(final === null ? dataset : parseWithUnit(final, others), kind)
}

function parseWithUnit(bytes: Uint8Array, options: Params): ReadDataset {
  const dataset = parseFifth(bytes, options)
  // Earlier versions tell only here which column they chose.
  const [, column = ''] = /, ([^,]+?) in /.exec(dataset.understood) ?? []
  const [unit, asked] = [findJoinedUnit(column), options['unit'] ?? null]
  if (unit === null || `${asked}`.endsWith(unit)) return dataset
  if (asked === null) return parseFifth(bytes, { ...options, unit })
  throw new Refusal('wrong-unit', `${excerpt(column)} is in ${unit} here: leave unit=${asked} out`, { param: 'unit' })
}

/** Null if all rows are final. Lines keep their numbers. */
function keepFinalRows(bytes: Uint8Array): Uint8Array | null {
  const text = tableText(bytes)
  const { names = [], rows = [] } = readTable(text) ?? {}
  const column = names.findIndex(name => STATUS_COLUMNS.includes(plainName(name)))
  const early = rows.filter(({ fields }) => isPreliminary(fields[column] ?? '') || isForecast(fields[column] ?? ''))
  if (early.length === 0) return null
  const lines = text.split('\n')
  for (const { line } of early) lines[line - 1] = ''
  return new TextEncoder().encode(lines.join('\n'))
}

function asParts({ observations, coverage, understood }: ReadDataset, kind: MonthPart): ReadDataset {
  const part = (time = '') => findPart(parseDay(time) ?? 0, kind)
  if (observations.length === 0) return { observations, coverage, understood }
  const { end } = part(observations.at(-1)?.time)
  let count = 0
  for (let day = part(observations[0]?.time).first; day < end; day = findPart(day, kind).end) count++
  const missing = count - observations.filter(({ value }) => value !== null).length
  return {
    observations: observations.map(one => ({ ...one, unit: `mm/${part(one.time).end - part(one.time).first}d` })),
    coverage: { ...coverage, to: formatDay(end) },
    understood: understood.replace(
      /\d[\d,]* days?, [\d,]+ missing/,
      `${thousands(count)} ${kind}s, ${thousands(missing)} missing`,
    ),
  }
}
