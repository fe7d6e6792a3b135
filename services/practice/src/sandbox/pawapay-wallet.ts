import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { describeMarket } from './pawapay-market.ts'

/** Money that came into the merchant's wallet (positive) or left it. */
export interface WalletEntry {
  /** Of the payout, deposit or refund. */
  id: string
  phone: string
  cents: number
}

export interface Wallet {
  /** Without fees and failed transfers. */
  readonly entries: readonly WalletEntry[]
  book(entry: WalletEntry): void
  cents(): number
  /** Whether so much can be paid. */
  covers(cents: number): boolean
}

/** A row of the statement. */
export interface Transaction extends WalletEntry {
  type: string
  atMs: number
  network: string
}

interface Transfer extends WalletEntry {
  kind: 'deposit' | 'payout' | 'refund'
  network: string
  created: string | undefined
  isCompleted: boolean
}

export interface WalletOptions {
  /** Such as `SN`, which gives the currency, the numbers and the limits. Default: Kenya. */
  country?: string | undefined
  /** Charges 1 % of each completed transfer, and 5 whole units more for a payout. The tariff is made up. */
  fees?: boolean | undefined
  /** Pays also when it is empty. */
  overdraft?: boolean | undefined
  /** Keeps the transactions for the next start. */
  walletFile?: string | undefined
}

const TYPES = { deposit: 'Deposit', payout: 'Payout', refund: 'Refund' }
const REVERSALS = { payout: 'Failed payout refund', refund: 'Failed refund reversal' }
const PASS_THROUGH_CENTS = 500

export const centsOf = (amount: string): number => Math.round(Number(amount) * 100)

export type SandboxWallet = ReturnType<typeof createWallet>

/** @param balance at the start. Without one, the wallet always shows 5,000 and covers every payment; only its statement counts on */
export function createWallet(balance: string | undefined, clock = Date.now, options: WalletOptions = {}) {
  const { fees, walletFile: file, overdraft = balance === undefined } = options
  const market = describeMarket(options.country)
  const { unitCents } = market
  const openingCents = centsOf(balance ?? '5000')
  const entries: WalletEntry[] = []
  let transactions: Transaction[] = []
  let left = openingCents
  const posted = new Set<string>()

  type Change = { add: Transaction[] } | { remove: string }
  function apply(change: Change): void {
    if ('remove' in change) {
      transactions = transactions.filter(({ id }) => id !== change.remove)
      left = transactions.reduce((sum, { cents }) => sum + cents, openingCents)
      return
    }
    for (const one of change.add) {
      transactions.push(one)
      posted.add(one.id)
      left += one.cents
    }
  }
  function keep(change: Change): void {
    if (file !== undefined) appendFileSync(file, `${JSON.stringify(change)}\n`)
    apply(change)
  }
  const lines = file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []
  for (const line of lines.filter(Boolean)) apply(JSON.parse(line) as Change) // as `keep` wrote it

  /** The money of a payout or refund is reserved at once, and comes back if it fails. Only a completed transfer costs fees. */
  function listRows({ kind, cents, isCompleted }: Transfer): { type: string; cents: number }[] {
    const rows = [{ type: TYPES[kind], cents }]
    if (!isCompleted) return kind === 'deposit' ? [] : [...rows, { type: REVERSALS[kind], cents: -cents }]
    if (fees)
      rows.push({ type: `pawaPay ${kind} fee`, cents: -Math.ceil(Math.abs(cents) / (100 * unitCents)) * unitCents })
    if (fees && kind === 'payout') rows.push({ type: 'Payout pass-through fee', cents: -PASS_THROUGH_CENTS })
    return rows
  }

  const post = (type: string, entry: WalletEntry) => keep({ add: [{ ...entry, type, network: '', atMs: clock() }] })
  return {
    market,
    entries,
    openingCents,
    transactions: (): readonly Transaction[] => transactions,
    post,
    book(entry: WalletEntry): void {
      entries.push(entry)
      post(entry.cents > 0 ? 'Top up' : 'Withdrawal', entry)
    },
    /** Called once for each transfer at each start. */
    settle(transfer: Transfer): void {
      const { id, phone, cents, network, created, isCompleted } = transfer
      if (isCompleted) entries.push({ id, phone, cents })
      const atMs = created === undefined ? clock() : Date.parse(created)
      const add = listRows(transfer).map(row => ({ ...row, id, phone, network, atMs }))
      if (!posted.has(id) && add.length > 0) keep({ add })
    },
    /** Takes a transfer and its fees out of the statement and the balance. */
    lose: (id: string): void => keep({ remove: id }),
    cents: (): number => (balance === undefined ? openingCents : left),
    covers: (cents: number): boolean => overdraft || cents <= left,
  }
}
