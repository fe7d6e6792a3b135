import { createHash } from 'node:crypto'
import { findCurrencies } from '@nexus/kit/tables/currencies'
import type { Dialect } from '@nexus/kit/tables/dialect'
import { headerCandidates } from '@nexus/kit/tables/header'
import { findLabels } from '@nexus/kit/tables/header-words'
import { tidy } from '@nexus/kit/tables/list'
import type { ListAnswers } from '@nexus/kit/tables/question'
import { withoutDirection, wordSet } from '@nexus/kit/tables/words'
import { withCurrencyCode } from '../../formats/currency-signs.ts'
import { isBank, paysCash, type Template, usesValue } from '../../formats/template.ts'
import { COLUMNS, type Column, columnsOf, headerKey, readFallbackHeader, readHeader, targetColumn } from './columns.ts'

/** The header of each column that the officer has chosen. An empty one says that the list has no such column. */
export type Mapping = Partial<Record<Column, string>>

/** What is kept for the next file with the same headers. `harmless` has the entries of `openKept`, and `secret` is never stored. */
export type KeptColumns = Mapping & { harmless?: string[]; secret?: string }

export type RowAnswers = Pick<ListAnswers, 'ignoreColumn' | 'includeRows' | 'excludeRows'>

export interface HeaderChoices extends RowAnswers {
  columns?: Mapping | undefined
  /** One amount for everybody, for a list that has none. */
  amount?: string | undefined
  /** Earlier choices, by the `signature` of their headers. */
  kept?: ReadonlyMap<string, KeptColumns> | undefined
  /** A list of members to insure, which needs places, and can do without IDs. */
  isOfMembers?: boolean | undefined
}

export interface Header extends Dialect {
  /** As in the file; a repeated one is followed by its number, as in `Name (2)`. */
  names: string[]
  /** The same for all files with these headers, in any order. */
  signature: string
  /** The text above it. */
  title: string
  /** The choices that apply: those kept, and the new ones. */
  mapping: Mapping
  /** The choices that were kept. */
  keptMapping: Mapping
  /** What the officer has said of this file's rows. */
  answers: RowAnswers
  /** The values that were accepted in earlier files. */
  earlier: { entries: readonly string[]; secret: string | undefined }
  /** The place of what shows that a line is a person's, and that of the amounts. */
  shape: { payee: number; isDestination: boolean; amount: number }
  /** Where each column may be. */
  places: Record<Column, number[]>
  /** Required columns without a place. */
  missing: Column[]
}

/** The first line that has all required columns, or else the one that looks most like a header. Null for an empty text. */
export function findHeader(text: string, template: Template, choices: HeaderChoices): Header | null {
  let best: { header: Header; score: number } | null = null
  for (const { delimiter, headerLine, fields, title } of headerCandidates(text)) {
    const words = fields.filter(field => /\p{L}/u.test(field) && !/\d{4}/.test(field)).length
    if (/^"?sep=.?"?$/i.test(fields.join(delimiter).trim())) continue // Excel's line that names the delimiter
    if (words === 0 || (delimiter === ' ' && fields.length === 1)) continue
    const header = { delimiter, headerLine, title, ...placeColumns(fields, template, choices) }
    if (header.missing.length === 0 || choices.kept?.has(header.signature)) return header
    const known = columnsOf(template).filter(column => header.places[column].length > 0).length
    // A list of nothing but numbers has one column, and blanks within its cells.
    const isPhoneList = fields.length === 1 && header.places.phone.length > 0
    const score = isPhoneList
      ? 0.5
      : delimiter === ' ' || fields.length === 1
        ? 0
        : words + (known > 1 ? 1_000 * known : 0)
    if (!best || score > best.score) best = { header, score }
  }
  return best?.header ?? null
}

/** `Nom` is a whole name, or the family name beside `Prénom`. */
const isPartOfName = wordSet('name, nom, nombre, nombres, nome, nomes, الاسم')
export const NAME_PARTS = ['givenName', 'middleName', 'familyName'] as const

function placeColumns(
  fields: readonly string[],
  template: Template,
  { columns, ignoreColumn = [], includeRows, excludeRows, amount, kept, isOfMembers }: HeaderChoices,
) {
  const plain = fields.map(field => tidy(withoutDirection(field)).replace(/\s+/g, ' '))
  const names = numberRepeats(plain)
  const signature = createHash('sha256').update(names.map(headerKey).filter(Boolean).sort().join()).digest('hex')
  const { harmless = [], secret, ...keptMapping } = kept?.get(signature) ?? {}
  const mapping = { ...keptMapping, ...columns }
  const earlier = { entries: ignoreColumn.includes('') ? [] : harmless, secret }
  const isOdk = plain.includes('SubmitterID') || plain.includes('meta-instanceID')
  const isForm = isOdk || plain.includes('_uuid') || plain.includes('_submission_time')
  // In a form, `phonenumber` is the SIM card of the enumerator's device, and ODK's `Status` is about decryption.
  const isDevice = (name: string) => (isForm && /^(.*[/-])?phonenumber$/.test(name)) || (isOdk && name === 'Status')
  const coded = plain.map(name => withCurrencyCode(name, template.currency))
  const meanings = coded.map(name => readHeader(isDevice(name) ? '' : name, isOdk ? /[/-]/ : /\//))
  const required = columnsOf(template).filter(
    column =>
      (column !== 'amount' || amount === undefined) &&
      (column !== 'person' || isOfMembers || !hasNoIds(mapping, template)),
  )
  // A list with the usual names is taken by them: "Household name" beside "Name" is then just another column.
  const isUsual = !isForm && required.every(column => meanings.some(({ named }) => named.includes(column)))
  const find = (column: Column): number[] => {
    const found = meanings.flatMap(({ named, described }, place) =>
      named.includes(column) || (described.includes(column) && (!isUsual || ![...required, 'name'].includes(column)))
        ? [place]
        : [],
    )
    const chosen = mapping[column]
    // No choice hides a currency.
    if (column === 'currency') return [...new Set([...found, ...findChosen(names, chosen ?? '')])]
    if (chosen !== undefined) return findChosen(names, chosen)
    return column === 'amount' ? inCurrency(found, plain, template.currency) : found
  }
  const places = Object.fromEntries(COLUMNS.map(column => [column, find(column)])) as Header['places'] // has each column
  if (places.name.some(place => !isPartOfName(plain[place]?.split(/[/-]/).at(-1) ?? '')))
    for (const part of NAME_PARTS) if (mapping[part] === undefined) places[part] = []
  if (!isBank(template)) for (const column of ['bic', 'town', 'clearing'] as const) places[column] = []
  if (isBank(template) || !usesValue(template, 'verification')) places.verification = []
  const fallbacks = coded.map(readFallbackHeader)
  function fallBack(...wanted: Column[]): void {
    for (const column of wanted.filter(one => places[one].length === 0 && mapping[one] === undefined)) {
      const found = fallbacks.flatMap((one, place) => (one === column ? place : []))
      if (found.length === 1 || required.includes(column)) places[column] = found
    }
  }
  if (places.name.length === 0 && !fallbacks.includes('name')) fallBack(...NAME_PARTS)
  const hasParts = places.givenName.length > 0 && places.familyName.length > 0
  if (!hasParts) fallBack('name')
  fallBack('phone', 'language', 'birthDate', 'nationality', 'nationalId')
  // Members who were sold without IDs would get others, and a payment is not a sum insured.
  if (isOfMembers) fallBack('place')
  else fallBack(...required.filter(column => column !== 'name'))
  separateIds(places, plain, mapping)
  const missing = required.filter(column => places[column].length === 0 && !(column === 'name' && hasParts))
  const [payee = -1] = places[paysCash(template) ? 'person' : targetColumn(template)]
  const shape = { payee, isDestination: !paysCash(template), amount: places.amount[0] ?? -1 }
  const answers = { ignoreColumn, includeRows, excludeRows }
  return { names, signature, mapping, keptMapping, answers, earlier, shape, places, missing }
}

/** The officer has said that the list has no IDs, so each number stands for one person. Cash has no number. */
export const hasNoIds = ({ person }: Mapping, template: Template): boolean => person === '' && !paysCash(template)

/** Beside a national ID, the list's own ID is the person's. Alone, "ID number" may be a member's number, which other lists use too. */
function separateIds(places: Header['places'], names: readonly string[], mapping: Mapping): void {
  const own = places.person.filter(place => !places.nationalId.includes(place))
  if (own.length === 1) places.person = own
  if (mapping.nationalId !== undefined) return
  const isOwnId = (place: number) =>
    places.person.includes(place) &&
    /id(number|no)$/.test(headerKey(names[place] ?? '')) &&
    !/national/i.test(names[place] ?? '')
  places.nationalId = places.nationalId.filter(place => !isOwnId(place))
}

function numberRepeats(names: readonly string[]): string[] {
  const seen = new Map<string, number>()
  return names.map(name => {
    const count = (seen.get(name) ?? 0) + 1
    seen.set(name, count)
    return count === 1 || name === '' ? name : `${name} (${count})`
  })
}

/** By its exact spelling if there is one, because `id` and `_id` are different columns. */
function findChosen(names: readonly string[], chosen: string): number[] {
  const key = headerKey(chosen)
  if (chosen !== '' && names.includes(chosen)) return [names.indexOf(chosen)]
  if (/^column \d+$/.test(chosen)) return findLabels(names, [chosen]).filter(place => names[place] === '')
  return names.flatMap((name, place) => (key !== '' && headerKey(name) === key ? [place] : []))
}

/** `Amount (USD)` beside `Amount (KES)` is for the donor. Alone, it stays, and stops the import. */
function inCurrency(places: number[], names: readonly string[], currency: string): number[] {
  const fitting = places.filter(place => {
    const { codes } = findCurrencies(names[place] ?? '')
    return codes.length === 0 || codes.includes(currency)
  })
  return fitting.length > 0 ? fitting : places
}
