import { dialectOf, plainName } from '@nexus/kit/tables/dialect'
import { type DecimalMark, decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'
import { readRecords } from '@nexus/kit/tables/records'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import { validate } from 'ox/Address'
import type { Address } from 'viem'

export const MAX_HOUSEHOLDS = 1_000_000

/** Names of the columns, the surest first. */
const COLUMNS = {
  account: ['account', 'wallet', 'wallet address', 'account address', 'recipient', 'payee', 'beneficiary', 'address'],
  weight: ['weight', 'share', 'shares', 'amount', 'members', 'people', 'household size'],
} as const
type Column = keyof typeof COLUMNS

export interface ColumnChoice {
  /** Names of the columns, where they are called something else. */
  account?: string
  weight?: string
  /** Every household gets the same: no column of weights is read. */
  equal?: boolean
}

export interface Household {
  account: Address
  weight: bigint
}

/** Households from a table as people save it: CSV in any usual form, or the first sheet of a workbook. @throws Refusal */
export function readHouseholds(bytes: Uint8Array, choice: ColumnChoice = {}): Household[] {
  const text = tableText(bytes)
  const dialect = dialectOf(text, names => placeOf('account', names, choice) >= 0)
  if (!dialect)
    throw new Refusal(
      'no-column',
      choice.account
        ? `no column is called "${excerpt(choice.account)}": check the name in the header`
        : `no column of accounts: call it "account" in the header, or name it with --account-column`,
    )
  const rows: { account: string; weight: string; line: number }[] = []
  let places: { account: number; weight: number } | undefined
  readRecords(text, dialect, (fields, line) => {
    if (!places) {
      places = placesIn(fields, choice)
      return
    }
    if (rows.length === MAX_HOUSEHOLDS)
      throw new Refusal('too-many-rows', `line ${line}: at most ${MAX_HOUSEHOLDS} households: make several lists`)
    rows.push({ account: tidy(fields[places.account]), weight: tidy(fields[places.weight]), line })
  })
  if (rows.length === 0) throw new Refusal('no-rows', 'there are no households below the header')
  const weights = choice.equal
    ? rows.map(() => 1n)
    : weightsOf(rows.map(({ weight, line }) => ({ value: weight, line })))
  const lines = new Map<Address, number>()
  return rows.map(({ account: written, line }, n) => {
    const account = accountOf(written, line)
    const before = lines.get(account)
    if (before !== undefined)
      throw new Refusal(
        'duplicate-account',
        `line ${line}: ${account} is also on line ${before}: remove one, or add their weights up in one row`,
        { line },
      )
    lines.set(account, line)
    return { account, weight: weights[n] ?? 0n }
  })
}

/** A cell without what cannot be seen. */
export const tidy = (field = ''): string => field.replace(/[\u200b-\u200d\u2060\ufeff]/g, '').trim()

function placeOf(column: Column, names: readonly string[], choice: ColumnChoice): number {
  const wanted = choice[column]
  if (wanted !== undefined) return names.indexOf(plainName(wanted))
  const known = COLUMNS[column].find(name => names.includes(name))
  return known === undefined ? -1 : names.indexOf(known)
}

function placesIn(header: readonly string[], choice: ColumnChoice) {
  const names = header.map(plainName)
  const account = placeOf('account', names, choice)
  if (choice.equal) return { account, weight: -1 }
  const weight = placeOf('weight', names, choice)
  if (weight < 0)
    throw new Refusal(
      'no-column',
      choice.weight
        ? `no column is called "${excerpt(choice.weight)}": check the name in the header`
        : 'no column of weights: call it "weight" in the header, name it with --weight-column, or say --equal',
    )
  const others = COLUMNS.weight.filter(name => names.includes(name))
  if (choice.weight === undefined && others.length > 1)
    throw new Refusal(
      'which-column',
      `"${others.join('" and "')}" can both be the weight: name the right one with --weight-column`,
    )
  return { account, weight }
}

/** In small letters. Mixed letters are a checksum, which has to fit. */
export function accountOf(text: string, line: number): Address {
  const refuse = (what: string) => new Refusal('bad-account', `line ${line}: ${what}`, { line })
  if (text === '') throw refuse('the account is empty: fill it in, or remove the row')
  const digits = /^0x([\da-f]{40})$/i.exec(text)?.[1]
  if (digits === undefined)
    throw refuse(`"${excerpt(text)}" is no account such as 0x52908400098527886E0F7030069857D2E4169EE7`)
  const account: Address = `0x${digits.toLowerCase()}`
  const isMixed = digits !== digits.toLowerCase() && digits !== digits.toUpperCase()
  if (isMixed && !validate(`0x${digits}`)) throw refuse(`"${text}" has a typing error: its checksum is wrong`)
  if (/^0x0+$/.test(account)) throw refuse('the account is zero, which belongs to nobody')
  return account
}

/**
 * Where no number of the column says what a point means, 1.200 can be 1200: a household would get a thousandth of its part.
 * @param what the numbers are, for the message
 */
export function markOf(cells: readonly { value: string; line: number }[], what = 'weight'): DecimalMark {
  const mark = decimalMarkOf(cells)
  const withPoint = cells.filter(({ value }) => value.includes('.'))
  const [unclear] = withPoint
  if (mark === ',' || !unclear || !withPoint.every(({ value }) => /^[1-9]\d{0,2}(\.\d{3})+$/.test(value))) return mark
  if (withPoint.some(({ value }) => value.split('.').length > 2)) return ',' // 1.200.000
  const { value, line } = unclear
  throw new Refusal(
    'ambiguous-number',
    `line ${line}: the ${what} "${value}" can be ${value.replace('.', '')} or ${Number(value)}: write all ${what}s as whole numbers`,
    { line },
  )
}

/** Whole numbers in the proportions of the column: 1.5 and 2 become 15 and 20. */
function weightsOf(cells: readonly { value: string; line: number }[]): bigint[] {
  const mark = markOf(cells)
  const numbers = cells.map(({ value, line }) => {
    const number = plainNumber(value, mark)
    if (number === null || !/[1-9]/.test(number) || number.startsWith('-'))
      throw new Refusal('bad-weight', `line ${line}: the weight "${excerpt(value)}" is no number above zero`, { line })
    const [whole = '', fraction = ''] = number.split('.')
    return { whole, fraction: fraction.replace(/0+$/, '') }
  })
  const decimals = numbers.reduce((most, { fraction }) => Math.max(most, fraction.length), 0)
  const weights = numbers.map(({ whole, fraction }) => BigInt(whole + fraction.padEnd(decimals, '0')))
  if (weights.reduce((sum, weight) => sum + weight, 0n) >= 2n ** 64n)
    throw new Refusal('weights-too-large', 'the weights have too many digits together: round them to fewer decimals')
  return weights
}
