import { inputError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import { plainName } from '@nexus/kit/tables/dialect'
import { hasExtraCells, openList, tidy } from '@nexus/kit/tables/list'
import { decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'
import { textTable } from '@nexus/kit/tables/table'
import type { YearTable } from './settings.ts'

const EXAMPLE = 'name the columns, such as year,weight'
const SPEC = {
  noun: 'years',
  maxRows: 1000,
  columns: { year: { names: ['year', 'years', 'season'], ifMissing: `there is no column of years: ${EXAMPLE}` } },
}
const MAX_COLUMNS = 20
const NO_VALUE = /^(|na|n\/a|nan|null|-)$/i

/** Reads a table with a row for each year. Columns of words are notes. @throws NexusError `bad-years` */
export function readYearTable(text: string, file: string): YearTable {
  try {
    return readColumns(text)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    throw inputError('bad-years', `${file}: ${error.message}`, { file }, error)
  }
}

const refuse = (problem: string) => new Refusal('bad-years', problem)

function readColumns(text: string): YearTable {
  const { header, eachRow } = openList(textTable(text), SPEC)
  if (header.names.length > MAX_COLUMNS) throw refuse(`it has more than ${MAX_COLUMNS} columns: keep those that count`)
  const rows = new Map<string, { line: number; fields: readonly string[] }>()
  eachRow(({ line, fields, cell }) => {
    const [, year] = /^(\d{4})(?:[/-]\d{2,4}|[.,]0+)?$/.exec(cell('year')) ?? []
    if (year === undefined) throw refuse(`line ${line}: invalid year "${cell('year')}": expected one such as 1997`)
    if (rows.has(year)) throw refuse(`line ${line}: ${year} has a second row: remove one`)
    if (hasExtraCells(fields, header)) throw refuse(`line ${line} has more cells than there are columns`)
    rows.set(year, { line, fields: [...fields] })
  })
  const table = new Map<string, Record<string, number>>()
  for (const [n, name] of header.names.map(plainName).entries()) {
    if (n === header.places.get('year') || name === '') continue
    const isWeight = /^weight(s|ing)?\b/.test(name)
    const cells = [...rows]
      .map(([year, { line, fields }]) => ({ year, line, value: tidy(fields[n]) }))
      .filter(({ value }) => isWeight || !NO_VALUE.test(value))
    if (!isWeight && !cells.some(({ value }) => /^[-+−]?[\d.,]+(e[-+]?\d+)?$/i.test(value))) continue
    const mark = decimalMarkOf(cells)
    const values = cells.map(({ year, line, value }) => {
      const number = Number(plainNumber(value, mark) ?? Number.NaN)
      if (isWeight ? number >= 0 && number <= 1e6 : Number.isFinite(number)) return [year, number]
      throw refuse(
        `line ${line}: invalid ${name} "${value}": expected a number${isWeight ? ' from 0 to a million' : ''}`,
      )
    })
    const column = isWeight ? 'weight' : name
    if (table.has(column)) throw refuse(`two columns are called ${column}: remove one`)
    table.set(column, Object.fromEntries(values))
  }
  if (table.size === 0) throw refuse(`no column has numbers: ${EXAMPLE}`)
  return Object.fromEntries(table)
}
