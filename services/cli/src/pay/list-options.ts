import { inputError } from '@nexus/kit/errors'
import { COLUMNS, type Column, findColumn, headerKey, usualHeader, wordOf } from '@nexus/payments/people/lists/columns'
import type { Mapping } from '@nexus/payments/people/lists/header'
import { release } from '@nexus/payments/people/lists/people-table'
import { type Input, optional, optionalRepeated } from '../shared/fields.ts'
import { amountListOptions, splitColumn } from '../shared/people-list.ts'

function parseColumn(text: string): [Column, string] {
  const [field, header] = splitColumn(text)
  const column = findColumn(field)
  if (column) return [column, header]
  const fields = COLUMNS.map(usualHeader).join(', ')
  throw inputError('bad-option', `invalid --column "${text}": expected FIELD=HEADER, where FIELD is one of ${fields}`)
}

function parseRow(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text)
  throw inputError('bad-option', `invalid --release-row "${text}": expected the number of a row, such as 12`)
}

/** How a list of people is read, by `nexus pay` and `nexus fiat`. */
export const listOptions = {
  ...amountListOptions,
  column: optionalRepeated(
    'field=header',
    'Which column has a field, such as "phone=M-Pesa line". Repeat it for others. It is kept for the next file with these headers',
    parseColumn,
  ),
  cooperative: optional(
    'name',
    'Whose list this is, if each cooperative numbers its own members. Give the same name each time',
  ),
  amount: optional('amount', 'One amount for everybody, if the list has none, such as 4500'),
  releaseRow: optionalRepeated(
    'row',
    'Row that counts, although it has a remark or an unknown status. Repeat it for others',
    parseRow,
  ),
}

export const listChoices = ({
  column = [],
  ignoreColumn,
  includeRows,
  excludeRows,
  releaseRow = [],
  amount,
  sheet,
  decimalMark,
  encoding,
  cooperative,
}: Input<typeof listOptions>) => ({
  cooperative,
  columns: Object.fromEntries(column),
  ignoreColumn,
  includeRows,
  excludeRows,
  corrections: releaseRow.map(release),
  amount,
  sheet,
  decimalMark,
  encoding,
})

const MAIN = ['person', 'givenName', 'name', 'familyName', 'phone', 'account', 'amount', 'multiplier'] as const

/** Says where the people were found, unless the list has the usual headers. */
export function columnsLine(columns: Mapping, sheet: string | null): string | false {
  const found = MAIN.filter(column => columns[column] !== undefined)
  const isUsual = (column: Column) =>
    [usualHeader(column), 'iban'].map(headerKey).includes(headerKey(columns[column] ?? ''))
  if (sheet === null && found.every(isUsual)) return false
  const parts = found.map(column => `${wordOf(column)} "${columns[column]}"`)
  return `Columns${sheet === null ? '' : ` of sheet "${sheet}"`}: ${parts.join(', ')}`
}
