import { excerpt, Refusal } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import { accountOf } from '@nexus/kit/tables/account'
import { plainName } from '@nexus/kit/tables/dialect'
import type { Columns, NamedHeader } from '@nexus/kit/tables/header'
import { type ListOptions, type ListRow, openList } from '@nexus/kit/tables/list'
import { agreedMarkOf } from '@nexus/kit/tables/list-amounts'
import { type DecimalMark, plainNumber } from '@nexus/kit/tables/numbers'
import type { Table } from '@nexus/kit/tables/table'
import type { Address } from 'viem'
import { accountLines } from './account-lines.ts'

export const MAX_HOUSEHOLDS = 1_000_000

/** Names of the columns, the surest first. */
const COLUMNS = {
  account: ['account', 'wallet', 'wallet address', 'account address', 'recipient', 'payee', 'beneficiary', 'address'],
  weight: ['weight', 'share', 'shares', 'amount', 'members', 'people', 'household size'],
} as const
type Column = keyof typeof COLUMNS | 'recipientId' | 'initiator' | 'approver'
export const ACCOUNT_COLUMNS: readonly string[] = COLUMNS.account

export interface ColumnChoice extends ListOptions {
  /** Names of the columns, where they are called something else. */
  account?: string | undefined
  weight?: string | undefined
  /** Every household gets the same: no column of weights is read. */
  equal?: boolean
}

export interface Household {
  account: Address
  weight: bigint
}

/** Households from a table as people save it: CSV in any usual form, or a workbook. @throws Refusal */
export function readHouseholds(bytes: Uint8Array, choice: ColumnChoice = {}): Household[] {
  const households: Household[] = []
  openHouseholds(bytes, choice).visitAll(household => households.push(household))
  return households
}

export interface HouseholdTable {
  table: Table
  count: number
  totalWeight: bigint
  /** @throws Refusal that names each wrong or repeated row */
  visitAll(visit: (household: Household) => void): void
}

type Row = ListRow<Column>
type ForEachRow = (visit: (row: Row) => void) => void

const NO_ACCOUNTS = 'no column of accounts: call it "account" in the header'
const NO_WEIGHTS = 'no column of weights: call it "weight" in the header'

/** Finds the columns, and adds the weights up. It keeps no row, but reads the table again for each pass. @throws Refusal */
export function openHouseholds(source: Uint8Array | Table, choice: ColumnChoice = {}): HouseholdTable {
  const columns: Columns<Column> = {
    // `visitFiatRecipients` reads these.
    recipientId: { names: ['recipient id'] },
    initiator: { names: ['initiator'] },
    approver: { names: ['approver'] },
    account: {
      names: COLUMNS.account,
      role: 'account',
      form: 'address',
      chosen: choice.account,
      ifMissing: NO_ACCOUNTS,
      remedies: [orByInput('name it with', 'accountColumn')],
    },
    weight: choice.equal
      ? { names: [] }
      : {
          names: COLUMNS.weight,
          role: 'amount',
          form: 'amount',
          chosen: choice.weight,
          ifMissing: NO_WEIGHTS,
          remedies: [orByInput('name it with', 'weightColumn'), orByInput('say', 'equal')],
        },
  }
  const list = openList(source, { noun: 'households', maxRows: MAX_HOUSEHOLDS, columns, readsStatuses: true }, choice)
  if (!choice.equal && (choice.weight ?? choice.columns?.['weight']) === undefined) requireOneWeight(list.header)
  let count = 0
  // The decimal mark depends only on the shapes of the numbers, so the first cell of each shape is enough.
  const shapes = new Map<string, { value: string; line: number }>()
  list.eachRow(({ cell, line }) => {
    count++
    const value = cell('weight')
    const shape = value.replace(/(?<=\d)\d/g, '0').replace(/[1-9]/g, '1')
    if (!shapes.has(shape)) shapes.set(shape, { value, line })
  })
  const { totalWeight, weigh } = choice.equal
    ? { totalWeight: BigInt(count), weigh: () => 1n }
    : readWeights(list.eachRow, agreedMarkOf([...shapes.values()], 'weight', false, choice.decimalMark))
  return {
    table: list.table,
    count,
    totalWeight,
    visitAll(visit) {
      const firstLine = accountLines(count)
      list.readRows(row => {
        const { line } = row
        const account = accountOf(row.cell('account'), line)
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

function requireOneWeight({ names }: NamedHeader<Column>): void {
  const found = COLUMNS.weight.filter(name => names.map(plainName).includes(name))
  if (found.length > 1)
    throw new Refusal(
      'which-column',
      `"${found.join('" and "')}" can both be the weight: rename one`,
      {},
      { remedies: [orByInput('name the right one with', 'weightColumn')] },
    )
}

/** Whole numbers in the proportions of the column: 1.5 and 2 become 15 and 20. */
function readWeights(forEachRow: ForEachRow, mark: DecimalMark) {
  const readDigits = ({ cell }: Row) => {
    const number = plainNumber(cell('weight'), mark)
    if (number === null || !/[1-9]/.test(number) || number.startsWith('-')) return null
    const [whole = '', fraction = ''] = number.split('.')
    return { whole, fraction: fraction.replace(/0+$/, '') }
  }
  let [decimals, totalWeight] = [0, 0n]
  let longest = ''
  const scale = ({ whole, fraction }: { whole: string; fraction: string }) =>
    BigInt(whole + fraction.padEnd(decimals, '0'))
  forEachRow(row => {
    const digits = readDigits(row)
    if (!digits) return // `weigh` names it, together with the other bad rows
    if (digits.fraction.length > decimals) {
      totalWeight *= 10n ** BigInt(digits.fraction.length - decimals)
      decimals = digits.fraction.length
      longest = `, such as "${excerpt(row.cell('weight'))}" in line ${row.line}`
    }
    totalWeight += scale(digits)
  })
  if (totalWeight >= 2n ** 64n)
    throw new Refusal(
      'weights-too-large',
      `the weights have too many digits together${longest}: round them to fewer decimals`,
    )
  const weigh = (row: Row): bigint => {
    const digits = readDigits(row)
    if (digits) return scale(digits)
    const { line, cell } = row
    throw new Refusal('bad-weight', `line ${line}: the weight "${excerpt(cell('weight'))}" is no number above zero`, {
      line,
    })
  }
  return { totalWeight, weigh }
}
