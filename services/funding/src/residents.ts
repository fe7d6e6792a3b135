import { excerpt, Refusal } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import { accountOf } from '@nexus/kit/tables/account'
import { askOnce } from '@nexus/kit/tables/ask-once'
import { type ListOptions, openList } from '@nexus/kit/tables/list'
import { isSpreadsheetError } from '@nexus/kit/tables/spreadsheet-error'
import type { Address } from 'viem'
import { createDuplicateCheck } from './residents/duplicates.ts'

export const MAX_RESIDENTS = 100_000

/** What people and programs write where a number is not known. */
const NO_NUMBER = /^(?:n\/a|n\.a\.|nan|null|none|unknown|[-–—?.]+)$/

/** Names of the columns, the surest first. */
export const COLUMNS = {
  account: ['account', 'wallet', 'wallet address', 'account address', 'address'],
  person: ['person', 'person id', 'person number', 'resident', 'resident id', 'resident number', 'id', 'number'],
} as const

export interface Resident {
  account: Address
  /** Their number in the register, the same however it is typed. */
  person: string
}

export interface ColumnNames extends ListOptions {
  accountColumn?: string
  personColumn?: string
}

/**
 * A person's number in a register. Spreadsheets drop zeros in front of numbers, and people type letters in either case: one person must
 * not become two by that.
 * @throws Refusal
 */
export function plainPerson(text: string, line?: number): string {
  const refuse = (code: string, what: string) =>
    line === undefined ? new Refusal(code, what) : new Refusal(code, `line ${line}: ${what}`, { line })
  const plain = text
    .normalize('NFKC')
    .replace(/[\u200b-\u200d\u2060\ufeff]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .toLowerCase()
  if (plain === '')
    throw refuse('no-person', 'the person is empty: write their number in the register, or remove the row')
  if (isSpreadsheetError(plain) || NO_NUMBER.test(plain))
    throw refuse(
      'no-person',
      `"${excerpt(text)}" is no person's number: write their number in the register, or remove the row`,
    )
  if (/^\d([.,]\d+)?e\+?\d+$/.test(plain))
    throw refuse(
      'shortened-person',
      `a spreadsheet shortened the number "${excerpt(text)}": format the column as text, and enter the numbers again`,
    )
  // 1.000 is one person or the thousandth, and 1,001 would not be 1001
  if (/^\d{1,3}([.,'’ ]\d{3})+([.,]\d+)?$/.test(plain))
    throw refuse(
      'grouped-person',
      `the number "${excerpt(text)}" has marks or spaces between its digits: format the column as text, and write the number without them`,
    )
  return /^\d+([.,]0+)?$/.test(plain) ? plain.replace(/[.,]0+$/, '').replace(/^0+(?=\d)/, '') : plain
}

/** Residents and their accounts, from a table as offices save it. @throws Refusal */
export const readResidents = (bytes: Uint8Array, options: ColumnNames = {}): Resident[] =>
  askOnce(options, one => readTable(bytes, one))

function readTable(bytes: Uint8Array, options: ColumnNames): Resident[] {
  const column = (name: keyof typeof COLUMNS, chosen: string | undefined) => ({
    names: COLUMNS[name],
    chosen,
    ifMissing: `no column of ${name}s: call it "${name}" in the header`,
    remedies: [orByInput('name it with', `${name}Column`)],
  })
  const columns = {
    account: { ...column('account', options.accountColumn), role: 'account' as const, form: 'address' as const },
    person: { ...column('person', options.personColumn), form: 'id' as const },
  }
  const residents: Resident[] = []
  const lines = { account: new Map<string, number>(), person: new Map<string, number>() }
  const checkDuplicate = createDuplicateCheck(options)
  openList(bytes, { noun: 'residents', maxRows: MAX_RESIDENTS, columns, readsStatuses: true }, options).readRows(
    ({ cell, line }) => {
      const account = accountOf(cell('account'), line)
      const person = plainPerson(cell('person'), line)
      for (const [what, value] of [
        ['account', account],
        ['person', person],
      ] as const) {
        const before = lines[what].get(value)
        if (before !== undefined)
          throw new Refusal(
            `duplicate-${what}`,
            `line ${line}: the ${what} is also on line ${before}. A person counts once, with one account: remove one of the rows`,
            { line },
          )
        lines[what].set(value, line)
      }
      checkDuplicate({ person, line })
      residents.push({ account, person })
    },
  )
  return residents
}
