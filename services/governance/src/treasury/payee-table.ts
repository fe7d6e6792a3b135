/** Reads a table of payees from CSV or a workbook. Only accounts and amounts leave it, so names stay off the chain. */
import { type Asset, amountText } from '@nexus/actions/asset'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError } from '@nexus/kit/errors'
import { accountOf } from '@nexus/kit/tables/account'
import { columnName } from '@nexus/kit/tables/header'
import { formatLines, hasExtraCells, type ListRow, openList, tidy } from '@nexus/kit/tables/list'
import { type DecimalMark, decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { getAddress } from 'viem'
import { type Payment, requirePayable } from './payments.ts'

/** A longer file is refused without counting its rows. */
const MAX_ROWS = 10_000

const ACCOUNT_NAMES = ['address', 'wallet address', 'wallet', 'account', 'receiver', 'recipient', 'to', 'payee']
const UNIT_IN_HEADER = /\s*(?:\((.+)\)|\[(.+)\]| in (\S+))$/i

const columns = {
  account: { names: ACCOUNT_NAMES, ifMissing: 'there is no column of accounts: call it "address"' },
  amount: {
    names: ['amount', 'value', 'sum', 'salary'],
    spellings: [(field: string) => columnName(field.trim().replace(UNIT_IN_HEADER, ''))],
    ifMissing: 'there is no column of amounts: call it "amount"',
  },
  token: { names: ['token address', 'token', 'asset', 'currency', 'symbol', 'unit'] },
}
type Row = ListRow<keyof typeof columns>

export interface PayeeTableOptions {
  /** The tokens that rows can name. */
  tokens: readonly Asset[]
  /** For rows that name none. By default it is the only one of `tokens`. */
  token?: Asset | undefined
  sheet?: string | undefined
}

const refuse = (line: number, what: string) => new Refusal('bad-row', `line ${line}: ${what}`, { line })

/** Takes `1,200.50 USDC` and `USDC 1,200.50` apart. */
function splitAmount(text: string): { value: string; unit: string | undefined } {
  const [, before, value = text, after] =
    /^(?:([A-Za-z][\w.]*)\s+)?(.*?\d)(?:\s*([A-Za-z]{2}[\w.]*))?$/.exec(text.slice(0, 200)) ?? []
  return before && after ? { value: text, unit: undefined } : { value, unit: before ?? after }
}

/** Where cells are separated by semicolons, 1.500 usually means 1500. */
function findDecimalMark(rows: readonly Row[], delimiter: string): DecimalMark {
  const cells = rows.map(({ line, cell }) => ({ line, value: splitAmount(cell('amount')).value }))
  const marked = cells.filter(({ value }) => /[.,]/.test(value))
  const [first] = marked
  if (first && delimiter === ';' && marked.every(({ value }) => /^[1-9]\d{0,2}\.\d{3}$/.test(value)))
    throw refuse(
      first.line,
      `"${first.value}" can be a whole number or a decimal: write it without the point, or with two decimals`,
    )
  return decimalMarkOf(cells)
}

/** @param named by the header, the amount's cell and the token's cell. They must agree */
function chooseToken({ tokens, token }: PayeeTableOptions, named: readonly string[], line: number): Asset {
  const known = tokens.map(({ symbol }) => symbol).join(', ')
  const found = named.map(text => {
    const isNamed = (one: Asset) => [one.symbol, one.address].some(name => name.toLowerCase() === text.toLowerCase())
    const match = tokens.find(isNamed)
    if (!match) throw refuse(line, `"${excerpt(text)}" is no token that can be paid here: use ${known}`)
    return match
  })
  const [chosen = token ?? (tokens.length === 1 ? tokens[0] : undefined)] = found
  if (!chosen) throw refuse(line, `the token is not named: add a column "token" with one of ${known}`)
  if (found.some(one => one !== chosen)) throw refuse(line, `the row names different tokens: ${named.join(' and ')}`)
  return chosen
}

const isTotal = ({ cell, fields }: Row): boolean =>
  !/^0x/i.test(cell('account')) && fields.some(field => /^(grand )?(total|sum):?$/i.test(tidy(field)))

function readPayments(bytes: Uint8Array, options: PayeeTableOptions, warn: (message: string) => void): Payment[] {
  const listOptions = { sheet: options.sheet, onWarning: ({ message }: { message: string }) => warn(message) }
  const { header, eachRow, readRows } = openList(bytes, { noun: 'payees', maxRows: MAX_ROWS, columns }, listOptions)
  const rows: Row[] = []
  eachRow(row => rows.push({ ...row, fields: [...row.fields] }))
  const mark = findDecimalMark(rows, header.delimiter)
  const amountHeader = header.names[header.places.get('amount') ?? -1] ?? ''
  const headerUnit = UNIT_IN_HEADER.exec(amountHeader.trim())?.slice(1).find(Boolean)
  const hasTokenColumn = header.places.get('token') !== -1

  function readAssets({ line, cell }: Row, token: Asset): bigint {
    const number = plainNumber(splitAmount(cell('amount')).value, mark)
    if (number === null) throw refuse(line, `"${excerpt(cell('amount'))}" is no amount such as 1200.50`)
    try {
      return scaleDecimal(number, token.decimals)
    } catch (error) {
      throw error instanceof NexusError ? refuse(line, `${error.message}: round it`) : error
    }
  }

  const payments: Payment[] = []
  const lines = new Map<string, number>()
  const unchecked: number[] = []
  let last: Asset | undefined
  readRows(row => {
    const { line, cell, fields } = row
    if (hasExtraCells(fields, header))
      throw refuse(line, 'it has more cells than the header: put an amount with a comma in quotes')
    if (isTotal(row)) {
      const token = last
      if (!token || payments.some(({ asset }) => asset !== token.address) || payments.length !== rows.length - 1)
        return warn(`line ${line} is a total, and is neither paid nor checked`)
      const sum = payments.reduce((all, { assets }) => all + assets, 0n)
      if (readAssets(row, token) === sum) return
      throw refuse(line, `the total differs from the sum of the rows, which is ${amountText(sum, token)}`)
    }
    const to = getAddress(accountOf(cell('account'), line))
    // Other programs mean the chain's own currency by an empty cell.
    if (hasTokenColumn && cell('token') === '') throw refuse(line, 'the token is empty: fill it in')
    const named = [headerUnit, splitAmount(cell('amount')).unit, cell('token')].flatMap(one => one || [])
    const token = chooseToken(options, named, line)
    const assets = readAssets(row, token)
    if (assets <= 0n) throw refuse(line, 'the amount must be more than 0: correct it, or remove the row')
    const earlier = lines.get(`${to} ${token.address}`)
    if (earlier) warn(`lines ${earlier} and ${line} pay the same account, and both are paid`)
    lines.set(`${to} ${token.address}`, line)
    payments.push({ asset: token.address, to, assets })
    if (cell('account') !== to) unchecked.push(line)
    last = token
  })
  if (unchecked.length > 0)
    warn(
      `these lines have an address without a checksum, so a typing error would go unnoticed: ${formatLines(unchecked)}`,
    )
  return payments
}

/** Amounts are in the token's own unit, such as 1200.50. @throws NexusError `bad-table` with each bad line, `too-many-payees` */
export function readPayeeTable(
  bytes: Uint8Array,
  options: PayeeTableOptions,
): { payments: Payment[]; warnings: string[] } {
  const warnings: string[] = []
  try {
    const payments = readPayments(bytes, options, message => warnings.push(message))
    requirePayable(payments)
    return { payments, warnings }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    throw inputError('bad-table', `the table of payees: ${error.message}`, error.details, error)
  }
}
