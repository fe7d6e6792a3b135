/** What a document says about one of its columns. */
import { withoutBrackets } from '../../../shared/guards/units.ts'
import { plainName } from '../../../shared/intake/dialect.ts'
import { isForecast, isPreliminary, STATUS_COLUMNS } from '../../../shared/table/v2/status.ts'
import type { Row } from '../../series/rows.ts'
import type { Document } from '../../series/v3/document.ts'
import { findExport, findFailedTest } from './exports.ts'
import { chooseUnit, findHeaderUnit, type PublishedUnit } from './units.ts'

const UNIT_FIELDS = [
  'unit',
  'units',
  'unit_of_measure',
  'unit of measure',
  'unit_name',
  'unit name',
  'unitname',
  'uom',
  'einheit',
  'unité',
  'unidad',
]

/** Whether a table has columns that say something about each value. */
export const hasRemarks = (names: readonly string[]): boolean =>
  names.some(name => UNIT_FIELDS.includes(name) || STATUS_COLUMNS.includes(name))

export interface Column {
  /** Null for a table of nobody in particular. */
  exportName: string | null
  missing: readonly string[]
  /** @throws Refusal */
  unitAt(row: Row | undefined): PublishedUnit
  hasFailed(row: Row): boolean
  isPreliminary(row: Row): boolean
}

/** @param units the file's unit as the feed says it, and the one that counts if nobody knows it */
export function describeColumn(document: Document, field: string, units: { said: string; fallback: string }): Column {
  const { names, rows } = document
  const plain = plainName(field)
  const header =
    names.find(name => plainName(name) === plain) ??
    names.find(name => withoutBrackets(plainName(name)) === plain) ??
    field
  const exported = findExport(rows, header)
  const findField = (wanted: readonly string[]) =>
    wanted.find(name => [rows[0], rows.at(-1)].some(row => typeof row?.cell(name) === 'string'))
  const ofColumn = document.unitOf(field) ?? findHeaderUnit(header, units.fallback)
  const beside = ofColumn === null ? findUnitField(rows, field) : undefined
  const status = findField(STATUS_COLUMNS)
  // A row without a unit has that of the others.
  const usual = ofColumn ?? (beside && rows.find(row => row.cell(field) && row.cell(beside))?.cell(beside)) ?? ''
  const known = new Map<string, PublishedUnit>()
  return {
    exportName: exported?.name ?? null,
    missing: [...document.missing, ...(exported?.missing ?? [])],
    unitAt(row) {
      const stated = (beside && /\d/.test(row?.cell(field) ?? '') && row?.cell(beside)) || usual
      const unit =
        known.get(stated) ?? chooseUnit({ ...units, column: header, stated, exported: () => exported?.unit() ?? '' })
      if (!known.has(stated)) known.set(stated, unit)
      return unit
    },
    hasFailed: findFailedTest(rows[0], withoutBrackets(header)) ?? (() => false),
    isPreliminary: row => status !== undefined && isEarly(row.cell(status) ?? ''),
  }
}

export const isEarly = (status: string): boolean => isPreliminary(status) || isForecast(status)

/** In JSON, it stands beside the value, and only in records that have one. */
function findUnitField(rows: readonly Row[], field: string): string | undefined {
  const row = rows.find(one => one.cell(field))
  return UNIT_FIELDS.map(name => field.replace(/[^.]*$/, name)).find(name => typeof row?.cell(name) === 'string')
}
