import { inputError } from '@nexus/kit/errors'
import { COLUMNS, type Column, headerKey, usualHeader, wordOf } from '@nexus/payments/people/lists/columns'
import type { Mapping } from '@nexus/payments/people/lists/header'
import { encodingOption } from '../shared/encoding.ts'
import { type Input, oneOf, optional, optionalRepeated } from '../shared/fields.ts'

function parseColumn(text: string): [Column, string] {
  const [, field = '', header = ''] = /^([^=]*)=(.*)$/s.exec(text) ?? []
  const column = COLUMNS.find(one => [one, usualHeader(one)].map(headerKey).includes(headerKey(field)))
  if (column) return [column, header.trim()]
  const fields = COLUMNS.map(usualHeader).join(', ')
  throw inputError('bad-option', `invalid --column "${text}": expected FIELD=HEADER, where FIELD is one of ${fields}`)
}

/** How a list of people is read, by `nexus pay` and `nexus fiat`. */
export const listOptions = {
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
  sheet: optional('name', 'Sheet of the workbook, if several could have the people'),
  decimalMark: optional('mark', 'What stands before the decimals of amounts, if that is not clear', oneOf(['.', ','])),
  ...encodingOption,
}

export const listChoices = ({
  column = [],
  amount,
  sheet,
  decimalMark,
  encoding,
  cooperative,
}: Input<typeof listOptions>) => ({
  cooperative,
  columns: Object.fromEntries(column),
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
