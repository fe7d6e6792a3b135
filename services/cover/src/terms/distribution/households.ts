import { dialectOf, plainName } from '@nexus/kit/tables/dialect'
import { type DecimalMark, decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import { validate } from 'ox/Address'
import type { Address } from 'viem'
import { accountLines } from './account-lines.ts'
import { type Table, textTable } from './table.ts'

export const MAX_HOUSEHOLDS = 1_000_000

/** Names of the columns, the surest first. */
const COLUMNS = {
  account: ['account', 'wallet', 'wallet address', 'account address', 'recipient', 'payee', 'beneficiary', 'address'],
  weight: ['weight', 'share', 'shares', 'amount', 'members', 'people', 'household size'],
} as const
type Column = keyof typeof COLUMNS
export const ACCOUNT_COLUMNS: readonly string[] = COLUMNS.account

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
  const households: Household[] = []
  openHouseholds(textTable(tableText(bytes)), choice).visitAll(household => households.push(household))
  return households
}

export interface HouseholdTable {
  count: number
  totalWeight: bigint
  /** @throws Refusal at a wrong or repeated account */
  visitAll(visit: (household: Household) => void): void
}

interface Row {
  account: string
  weight: string
  line: number
}
type ForEachRow = (visit: (row: Row) => void) => void

/** Checks the header and the weights of a table. It keeps no row, but reads the table again for each pass. @throws Refusal */
export function openHouseholds(table: Table, choice: ColumnChoice = {}): HouseholdTable {
  const dialect = dialectOf(table.start, names => placeOf('account', names, choice) >= 0)
  if (!dialect)
    throw new Refusal(
      'no-column',
      choice.account
        ? `no column is called "${excerpt(choice.account)}": check the name in the header`
        : `no column of accounts: call it "account" in the header, or name it with --account-column`,
    )
  const forEachRow: ForEachRow = visit => {
    let places: { account: number; weight: number } | undefined
    table.visitRecords(dialect, (fields, line) => {
      if (places) visit({ account: tidy(fields[places.account]), weight: tidy(fields[places.weight]), line })
      else places = placesIn(fields, choice)
    })
  }
  let count = 0
  // The decimal mark depends only on the shapes of the numbers, so the first cell of each shape is enough.
  const shapes = new Map<string, { value: string; line: number }>()
  forEachRow(({ weight, line }) => {
    if (count++ === MAX_HOUSEHOLDS)
      throw new Refusal('too-many-rows', `line ${line}: at most ${MAX_HOUSEHOLDS} households: make several lists`)
    const shape = weight.replace(/(?<=\d)\d/g, '0').replace(/[1-9]/g, '1')
    if (!shapes.has(shape)) shapes.set(shape, { value: weight, line })
  })
  if (count === 0) throw new Refusal('no-rows', 'there are no households below the header')
  const { totalWeight, weigh } = choice.equal
    ? { totalWeight: BigInt(count), weigh: () => 1n }
    : readWeights(forEachRow, markOf([...shapes.values()]))
  return {
    count,
    totalWeight,
    visitAll(visit) {
      const firstLine = accountLines(count)
      forEachRow(row => {
        const { line } = row
        const account = accountOf(row.account, line)
        const before = firstLine(account, line)
        if (before !== undefined)
          throw new Refusal(
            'duplicate-account',
            `line ${line}: ${account} is also on line ${before}: remove one, or add their weights up in one row`,
            { line },
          )
        visit({ account, weight: weigh(row) })
      })
    },
  }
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
function readWeights(forEachRow: ForEachRow, mark: DecimalMark) {
  const digitsIn = ({ weight, line }: Row) => {
    const number = plainNumber(weight, mark)
    if (number === null || !/[1-9]/.test(number) || number.startsWith('-'))
      throw new Refusal('bad-weight', `line ${line}: the weight "${excerpt(weight)}" is no number above zero`, { line })
    const [whole = '', fraction = ''] = number.split('.')
    return { whole, fraction: fraction.replace(/0+$/, '') }
  }
  let [decimals, totalWeight] = [0, 0n]
  const scale = ({ whole, fraction }: ReturnType<typeof digitsIn>) => BigInt(whole + fraction.padEnd(decimals, '0'))
  forEachRow(row => {
    const digits = digitsIn(row)
    if (digits.fraction.length > decimals) {
      totalWeight *= 10n ** BigInt(digits.fraction.length - decimals)
      decimals = digits.fraction.length
    }
    totalWeight += scale(digits)
  })
  if (totalWeight >= 2n ** 64n)
    throw new Refusal('weights-too-large', 'the weights have too many digits together: round them to fewer decimals')
  return { totalWeight, weigh: (row: Row) => scale(digitsIn(row)) }
}
