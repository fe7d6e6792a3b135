/** Proposes the columns of a list of people whose headers leave them open. An officer confirms them. */
import { readPhone } from '@nexus/kit/destination'
import type { ColumnForm } from '@nexus/kit/tables/header'
import { proposeColumns } from '@nexus/kit/tables/propose-columns'
import type { ListAnswers } from '@nexus/kit/tables/question'
import { looksLikeIban } from '../../formats/iso20022/iban.ts'
import { isBank, paysCash, type Template } from '../../formats/template.ts'
import type { Column } from './columns.ts'
import { type Header, type Mapping, NAME_PARTS } from './header.ts'

/** @param open the fields that have no column, or several @returns undefined if the cells do not show one of them */
export function proposeFields(
  text: string,
  header: Header,
  template: Template,
  open: readonly Column[],
): ListAnswers | undefined {
  const { places, mapping, names } = header
  if (open.length === 0 || open.some(column => mapping[column] !== undefined)) return undefined
  const forms: [Column, ColumnForm][] = [
    ['phone', cell => !isBank(template) && 'to' in readPhone(cell, template.country)],
    ['account', cell => looksLikeIban(cell) || /^0x/.test(cell)],
    ['amount', 'amount'],
    ['person', 'id'],
    ['name', 'name'],
  ]
  const hasNames = (['name', ...NAME_PARTS] as const).some(column => places[column].length > 0)
  const wanted = forms.filter(
    ([column]) => open.includes(column) || (column === 'name' && !hasNames && mapping.name === undefined),
  )
  // A national ID can be the list's ID too.
  const taken = Object.entries(places).flatMap(([column, at]) =>
    column === 'nationalId' || open.some(one => one === column) ? [] : at,
  )
  const columns: Mapping = proposeColumns(text, header, wanted, taken)
  for (const column of open) {
    const known = places[column].map(place => names[place] ?? '')
    if (known.length > 1 && !known.includes(columns[column] ?? '')) columns[column] = known[0] ?? ''
  }
  if (open.includes('person') && !paysCash(template)) columns.person ??= ''
  return open.every(column => columns[column] !== undefined) ? { columns } : undefined
}
