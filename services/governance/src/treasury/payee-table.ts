/** Reads a table of payees from CSV or a workbook. Only accounts and amounts leave it, so names stay off the chain. */
import { type Asset, amountText } from '@nexus/actions/asset'
import { sumAssets } from '@nexus/kit/bigint'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError } from '@nexus/kit/errors'
import { accountOf } from '@nexus/kit/tables/account'
import { isZip } from '@nexus/kit/tables/archive'
import { columnName, headerCandidates, type NamedHeader } from '@nexus/kit/tables/header'
import { formatLines, hasExtraCells, type ListRow, openList, tidy } from '@nexus/kit/tables/list'
import { type DecimalMark, decimalMarkOf, plainNumber } from '@nexus/kit/tables/numbers'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { getAddress } from 'viem'
import { type Payment, requirePayable } from './payments.ts'

/** A longer file is refused without counting its rows. */
const MAX_ROWS = 10_000

const ACCOUNT_NAMES = ['address', 'wallet address', 'wallet', 'account', 'receiver', 'recipient', 'to', 'payee']
const UNIT_IN_HEADER = /\s*(?:\((.+)\)|\[(.+)\]| in (\S+))$/i

const AMOUNT_NAMES = ['amount', 'value', 'sum', 'salary']
const ADDRESS = /^0x[\da-f]{40}$/i
const TOTAL = /^(grand |sub-?)?(total|sum):?$/i

const withoutUnit = (field: string): string => columnName(field.trim().replace(UNIT_IN_HEADER, ''))

const columns = {
  account: { names: ACCOUNT_NAMES, ifMissing: 'there is no column of accounts: call it "address"' },
  amount: {
    names: AMOUNT_NAMES,
    spellings: [withoutUnit],
    ifMissing: 'there is no column of amounts: call it "amount"',
  },
  token: { names: ['token address', 'token', 'asset', 'currency', 'symbol', 'unit'] },
}
type Row = ListRow<keyof typeof columns>
type Header = NamedHeader<keyof typeof columns>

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

/** In much of the world, 1.500 means 1500. Only a workbook stores its numbers alike everywhere. */
function findDecimalMark(rows: readonly Row[], isLocal: boolean): DecimalMark {
  const cells = rows.map(({ line, cell }) => ({ line, value: splitAmount(cell('amount')).value }))
  const marked = cells.filter(({ value }) => /[.,]/.test(value))
  const first = marked.find(({ value }) => value.includes('.'))
  if (first && isLocal && marked.every(({ value }) => /^[1-9]\d{0,2}[.,]\d{3}$/.test(value)))
    throw refuse(
      first.line,
      `"${first.value}" can be a whole number or a decimal: write it without the point, or with two or four decimals`,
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
  (cell('account') === '' || TOTAL.test(cell('account'))) && fields.some(field => TOTAL.test(tidy(field)))

/** Sorting a sheet can move its header below some payees, who would then count as its title. */
function requireHeaderFirst(text: string, { headerLine, delimiter, places }: Header): void {
  const cellOf = (fields: readonly string[], column: 'account' | 'amount') => tidy(fields[places.get(column) ?? -1])
  for (const above of headerCandidates(text)) {
    if (above.headerLine >= headerLine) return
    const isPayee = ADDRESS.test(cellOf(above.fields, 'account')) && /\d/.test(cellOf(above.fields, 'amount'))
    if (above.delimiter === delimiter && isPayee)
      throw refuse(above.headerLine, `this payee is above the header: move line ${headerLine} to the top`)
  }
}

/** Of a gross and a net amount, or an old and a new account, only the treasurer knows which is meant. */
function requireClearColumns({ names, headerLine }: Header, rows: readonly Row[]): void {
  const rivals = {
    amounts: names.filter(name => AMOUNT_NAMES.includes(withoutUnit(name))),
    accounts: names.filter(
      (name, n) => ACCOUNT_NAMES.includes(columnName(name)) && rows.some(({ fields }) => ADDRESS.test(tidy(fields[n]))),
    ),
  }
  for (const [what, found] of Object.entries(rivals)) {
    const list = found.map(name => `"${excerpt(name)}"`).join(' and ')
    if (found.length > 1) throw refuse(headerLine, `${list} can each hold the ${what}: rename all but the right one`)
  }
}

/** Without quotes, `1,200.50` spills into the next column. The row is then too long, or has the only number in that column. */
function hasSplitAmount({ line, fields }: Row, { delimiter, places, names }: Header, rows: readonly Row[]): boolean {
  const place = places.get('amount') ?? -1
  const [amount = '', next = ''] = fields.slice(place)
  if (delimiter !== ',' || !/^\d+(\.\d{3})*$/.test(amount) || !/^(\d{1,3}|\d{3}\.\d+)$/.test(next)) return false
  const others = rows.filter(other => other.line !== line && !isTotal(other))
  const hasNumber = (other: Row) => /^[\d.]+$/.test(tidy(other.fields[place + 1]))
  if (fields.length > names.length || others.some(other => other.fields.length < fields.length)) return true
  return !others.some(hasNumber)
}

function readPayments(bytes: Uint8Array, options: PayeeTableOptions, warn: (message: string) => void): Payment[] {
  const onWarning = ({ message }: { message: string }) => warn(message)
  const listOptions = { sheet: options.sheet, asksForSheet: true, onWarning }
  const { table, header, eachRow, readRows } = openList(
    bytes,
    { noun: 'payees', maxRows: MAX_ROWS, columns },
    listOptions,
  )
  requireHeaderFirst(table.start, header)
  const rows: Row[] = []
  eachRow(row => rows.push({ ...row, fields: [...row.fields] }))
  requireClearColumns(header, rows)
  const mark = findDecimalMark(rows, !isZip(bytes) || header.delimiter === ';')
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
  const rowsSeen = new Map<string, number>()
  const totals: { row: Row; count: number }[] = []
  let last: Asset | undefined
  readRows(row => {
    const { line, cell, fields } = row
    if (hasExtraCells(fields, header))
      throw refuse(line, 'it has more cells than the header: put an amount with a comma in quotes')
    if (!isZip(bytes) && hasSplitAmount(row, header, rows))
      throw refuse(line, 'a comma may have split its amount: put the amount in quotes, or write it like 1200.00')
    if (isTotal(row)) return void totals.push({ row, count: payments.length })
    const to = getAddress(accountOf(cell('account'), line))
    // Other programs mean the chain's own currency by an empty cell.
    if (hasTokenColumn && cell('token') === '') throw refuse(line, 'the token is empty: fill it in')
    const named = [headerUnit, splitAmount(cell('amount')).unit, cell('token')].flatMap(one => one || [])
    const token = chooseToken(options, named, line)
    const assets = readAssets(row, token)
    if (assets <= 0n) throw refuse(line, 'the amount must be more than 0: correct it, or remove the row')
    const twin = rowsSeen.get(`${to} ${token.address} ${assets}`)
    if (twin) throw refuse(line, `it repeats the payment of line ${twin}: remove it, or add both up in one row`)
    rowsSeen.set(`${to} ${token.address} ${assets}`, line)
    const earlier = lines.get(`${to} ${token.address}`)
    if (earlier) warn(`lines ${earlier} and ${line} pay the same account, and both are paid`)
    lines.set(`${to} ${token.address}`, line)
    payments.push({ asset: token.address, to, assets })
    if (cell('account') !== to) unchecked.push(line)
    last = token
  })
  // A total stands for all rows, or for those since the total before it. Anything else may be a payee without an account.
  for (const [n, { row, count }] of totals.entries()) {
    const token = last
    if (!token || payments.some(({ asset }) => asset !== token.address)) {
      warn(`line ${row.line} is a total, and is neither paid nor checked`)
      continue
    }
    const [all, part] = [sumAssets(payments), sumAssets(payments.slice(totals[n - 1]?.count, count))]
    if (![all, part].includes(readAssets(row, token)))
      throw refuse(row.line, `the total differs from the sum of the rows, which is ${amountText(part || all, token)}`)
  }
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
