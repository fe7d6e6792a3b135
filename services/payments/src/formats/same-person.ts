import { latinDigits } from './letters.ts'

/** Spreadsheets turn `0012` into `12` or `12.0`. */
export const withoutZeros = (text: string): string => text.replace(/^0*(\d+)(?:\.0+)?$/, '$1')

/** They also show `1001` as `1,001`. With a point, only two groups or more are no decimals. */
const withoutGroups = (text: string): string =>
  /^[1-9]\d{0,2}(?:(?:[, ']\d{3})+|(?:\.\d{3}){2,})$/.test(text) ? text.replace(/\D/g, '') : text

const plainId = (id: string): string => withoutZeros(withoutGroups(latinDigits(id)))

/** The same for all spellings that a spreadsheet makes of one ID. Small and capital letters differ: some systems count on it. Ledgers store its results, so a change needs a migration. */
export const personKey = plainId

/** The same for IDs that may be one, typed again: `HH-2`, `hh 2` and `HH2`, but not `1-23` and `12-3`. */
export const retypedKey = (id: string): string =>
  (
    plainId(id)
      .toLowerCase()
      .match(/\p{L}+|\p{N}+/gu) ?? [id]
  )
    .map(withoutZeros)
    .join(' ')

/** The same for all spellings of one phone or account. An IBAN says itself which bank it is of. */
export const targetKey = (to: string, bank: string): string =>
  /^(\+|[A-Z]{2}\d{2})/.test(to) ? to : `${withoutZeros(bank)} ${withoutZeros(to)}`

/** Whether a bank names the account that was approved. Some leave out its beginning or the zeros there, or hide it, as in `XXXXXX0010`. */
export function isSameAccount(stated: string, approved: string): boolean {
  const [a = '', b = ''] = [stated, approved].map(text => text.toUpperCase().replace(/[^A-Z0-9*]/g, ''))
  const visible = a.replace(/^.*(\*|X{3})/, '').replace(/^0+/, '')
  const own = b.replace(/^0+/, '')
  return own.endsWith(visible) || visible.endsWith(own)
}

/** `+254…5001`, `DE23…0010`, to compare with a list on paper: the check digits of an IBAN change with each of its characters. */
export const maskAccount = (to: string): string =>
  /^(cash at [^:]*):/.exec(to)?.[1] ?? `${to.length > 8 ? to.slice(0, 4) : ''}…${to.slice(-4)}`

/** A long ID can be a phone number or a national ID. Approvers sign the result, so never change it. */
export const maskId = (person: string): string => person.replace(/\d{3,}(\d{4})/g, '…$1')

/** Stands for the account of a person who is paid in cash. Another cell is another account. */
export const cashDestination = (cell: string, person: string): string =>
  `cash at ${plainText(cell)}: ${personKey(person)}`

/** Makes names comparable that people typed. */
export const plainText = (name: string): string => name.normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase()

/** The ID of a member whose list has none. It stays when her number changes. */
export const phoneId = (phone: string): string => `tel-${phone.replace('+', '')}`
