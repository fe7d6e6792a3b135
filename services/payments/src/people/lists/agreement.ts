import { excerpt, Refusal } from '@nexus/kit/refusal'
import { findCurrencies, isWord } from '@nexus/kit/tables/currencies'
import { requireWholeAmounts } from '@nexus/kit/tables/list-amounts'
import { readCurrency, splitAmount } from '../../formats/currency-signs.ts'
import { isBank, paysCash, paysPhones, type Template, usesValue } from '../../formats/template.ts'
import { toListField } from './columns.ts'
import { readCountry } from './countries.ts'
import type { Header } from './header.ts'
import { Question } from './question.ts'
import { readListRecords } from './records.ts'

/* INV-PAY-60: a list that names another currency or country than the template is not imported. */

function otherCurrency(where: string, codes: readonly string[], { currency }: Template, line: number, more?: string) {
  const [code = ''] = codes
  const found = codes.length > 2 ? `a currency such as ${code}` : codes.join(' or ')
  return new Refusal(
    'other-currency',
    `${where} says ${found}, but the payments would be in ${currency}. Nothing was imported${more ? `${more}. If not, convert them` : ': convert each amount that is in another currency'}`,
    { line, found: codes.join(' '), currency },
    { remedies: [{ name: 'market', value: 'currency', when: `all amounts are in ${found}` }] },
  )
}

const contradicts = (codes: readonly string[], own: string): boolean => codes.length > 0 && !codes.includes(own)

const statesCurrency = ({ names, places }: Header): boolean =>
  places.currency.length > 0 || findCurrencies(names[places.amount[0] ?? -1] ?? '').codes.length > 0

const remedy = ({ currency }: Template): string =>
  `. If the amounts are in ${currency}, call their column "amount (${currency})"`

/** Checks the header of the amounts, and the title above it unless the table names its currency itself. @throws Refusal `other-currency`, `ambiguous-number` */
export function requireHeaderAgrees(header: Header, template: Template, footer: string): void {
  const { names, places, title, headerLine } = header
  const name = names[places.amount[0] ?? -1] ?? ''
  if (name !== '') requireWholeAmounts(name, title, headerLine)
  const { codes } = findCurrencies(name)
  if (contradicts(codes, template.currency))
    throw otherCurrency(`the header "${excerpt(name)}"`, codes, template, headerLine)
  if (statesCurrency(header)) return
  const above = [...new Set(findCurrencies(title).codes)]
  if (contradicts(above, template.currency))
    throw otherCurrency('the text above the header', above, template, 1, remedy(template))
  const below = [...new Set(findCurrencies(footer).codes)]
  if (above.length === 0 && contradicts(below, template.currency))
    throw otherCurrency('the text below the table', below, template, headerLine, remedy(template))
}

/** Finds a column of currency codes whose header is unknown, unless the table names its currency elsewhere. @throws Refusal `other-currency` */
export function requireCodesAgree(text: string, header: Header, template: Template): void {
  if (statesCurrency(header)) return
  const used = new Set(Object.values(header.places).flat())
  const codes = new Set(Intl.supportedValuesOf('currency').filter(code => !isWord(code)))
  /** The columns that have only codes so far, each with its first that contradicts. */
  const columns = new Map<number, { code: string; line: number } | null>()
  for (const place of header.names.keys()) if (!used.has(place)) columns.set(place, null)
  if (columns.size === 0) return
  readListRecords(text, header, (fields, line) => {
    if (line === header.headerLine) return
    for (const [place, other] of columns) {
      const code = fields[place]?.trim().toUpperCase() ?? ''
      if (code === '' || code === template.currency) continue
      if (!codes.has(code)) columns.delete(place)
      else if (!other) columns.set(place, { code, line })
    }
  })
  for (const [place, other] of columns)
    if (other)
      throw otherCurrency(
        `the column "${excerpt(header.names[place] ?? '')}"`,
        [other.code],
        template,
        other.line,
        remedy(template),
      )
}

/** @throws Refusal `other-currency` */
export function requireAmountAgrees(text: string, where: string, template: Template, line: number): void {
  const { codes } = splitAmount(text, template.currency)
  if (contradicts(codes, template.currency)) throw otherCurrency(where, codes, template, line)
}

/**
 * @returns a function that checks a cell of currency or country, and says what is wrong with one that it does not understand.
 * It throws the Refusal `other-currency` or `other-country`
 */
export function cellChecker(
  template: Template,
): (column: 'currency' | 'country', text: string, row: number) => string | null {
  // In ISO 20022 the country is the payee's residence, and an address on a chain has none.
  const country =
    !isBank(template) && (paysPhones(template) || paysCash(template) || usesValue(template, 'bank'))
      ? template.country
      : null
  const agreeing = { currency: new Set(['']), country: new Set(['']) }
  return (column, text, row) => {
    const own = column === 'currency' ? template.currency : country
    if (own === null || agreeing[column].has(text)) return null
    const codes = column === 'currency' ? readCurrency(text, own) : readCountry(text)
    if (codes.length === 0) return `the ${column} is unknown: write its code, such as ${own}`
    if (codes.includes(own)) {
      agreeing[column].add(text)
      return null
    }
    if (column === 'currency') throw otherCurrency(`row ${row}`, codes, template, row)
    const message = `row ${row} says ${codes.slice(0, 3).join(' or ')}, but the payments would go to numbers of ${own}, in ${template.currency}. Nothing was imported`
    throw new Question(
      { about: 'meaning', code: 'other-country', message, column },
      [
        { name: 'market', value: 'country and currency' },
        { name: 'omitColumn', value: toListField(column), when: 'the column means something else, such as the origin' },
      ],
      '',
      { line: row, found: codes.join(' '), country: own },
    )
  }
}
