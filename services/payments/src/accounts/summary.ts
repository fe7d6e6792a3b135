/** A month's figures, from its entries. Amounts are in the currency's smallest unit. Null means unknown, never zero. */
import { moneyText } from '../formats/currency.ts'
import { plainText } from '../formats/same-person.ts'
import { monthEndMs, monthStartMs } from '../store/calendar.ts'
import { listLastingDoubts } from '../store/holds.ts'
import { abs, fromJson, sumAmounts } from './amounts.ts'
import { ACCOUNTS, type Account, accountName, type EntryKind } from './chart.ts'
import type { AccountsDeps } from './deps.ts'
import type { Difference } from './differences.ts'
import { balanceOf, findEntries, sumEntries, type Total } from './entries.ts'
import { listNotes, type Note, reconcile } from './notes.ts'
import { closingAmount, listStatements, type StatementRecord } from './post-statement.ts'
import { listRemittances, type Remittance } from './remittances.ts'
import type { TokenBalances } from './tokens.ts'

/** Debits are positive. */
export interface Balance {
  account: Account
  name: string
  openingAmount: bigint
  changeAmount: bigint
  closingAmount: bigint
}

export interface Debt {
  cooperative: string
  premiumAmount: bigint
  paidAmount: bigint
  owedAmount: bigint
}

export interface MonthSummary {
  month: string
  timeZone: 'UTC'
  currency: string
  closed: { by: string; atMs: number; seal: string } | null
  /** False if nobody has posted the facts since the month ended, or since it began if it runs. */
  isPosted: boolean
  statement: StatementRecord | null
  tokens: (TokenBalances & { readMs: number }) | null
  wallet: ReturnType<typeof sumWallet>
  business: ReturnType<typeof sumBusiness>
  /** Without signs: two differences never cancel each other. */
  unexplainedAmount: bigint | null
  differences: Difference[]
  /** This month's bookings, and the explanations of what is open. */
  notes: Note[]
  cooperatives: Debt[]
  remittances: Remittance[]
  trialBalance: Balance[]
  journal: Total[]
  warnings: string[]
}

interface Totals {
  all: readonly Total[]
  /** Those of the month. */
  own: readonly Total[]
}

const ofKind = (totals: readonly Total[], kind: EntryKind) => totals.filter(total => total.kind === kind)
const cash = (totals: readonly Total[]) => balanceOf(totals, 'wallet') + balanceOf(totals, 'clearing')

/** With signs. The fields before `bookAmount` add up to it, and with those after it, to `closingAmount`. */
function sumWallet({ all, own }: Totals, differences: readonly Difference[], statement: StatementRecord | undefined) {
  const moved = (kind: EntryKind) => cash(ofKind(own, kind))
  const open = (status: Difference['status']) => sumAmounts(differences.filter(one => one.status === status))
  const ifRead = (amount: bigint) => (statement ? amount : null)
  const ifBalance = (amount: bigint) => (closingAmount(statement) === null ? null : amount)
  const before = (account: Account) => balanceOf(all, account) - balanceOf(own, account)
  const feeAmount = -balanceOf(own, 'fees')
  return {
    openingAmount: ifBalance(before('wallet') + moved('opening')),
    carriedAmount: before('clearing'),
    premiumAmount: moved('deposit'),
    topUpAmount: ifRead(moved('top-up')),
    refundAmount: moved('refund'),
    payoutAmount: moved('payout'),
    listAmount: moved('list'),
    reversalAmount: moved('reversal'),
    feeAmount: ifRead(feeAmount),
    withdrawalAmount: ifRead(moved('withdrawal')),
    // Months that were sealed without it must stay as they are.
    ...(moved('shared') !== 0n && { sharedAmount: moved('shared') }),
    bookedAmount: moved('difference') + moved('fee') - feeAmount,
    bookAmount: ifBalance(cash(all)),
    transitAmount: open('in-transit'),
    unreadAmount: open('unread'),
    explainedAmount: open('explained'),
    unexplainedAmount: ifRead(open('unexplained')),
    closingAmount: closingAmount(statement),
  }
}

/** What the book lacks for a month's figures. */
function findGaps({ store, currency }: AccountsDeps, month: string, { own }: Totals) {
  const hasSale = (where: string, ...values: (string | number)[]) =>
    store.get(`SELECT id FROM sales WHERE boughtMs < ? AND ${where} LIMIT 1`, monthEndMs(month), ...values) !==
    undefined
  const unvalued =
    "SELECT subject FROM account_entries WHERE month = ? AND debit = 'unvalued' GROUP BY subject HAVING sum(amount) > 0 LIMIT 1"
  return {
    subsidy: hasSale('boughtMs >= ? AND subsidyAmount IS NULL', monthStartMs(month)),
    offer: hasSale('cover NOT IN (SELECT cover FROM offers)'),
    currency: hasSale('boughtMs >= ? AND currency <> ?', monthStartMs(month), currency),
    rate: own.length > 0 && store.get(unvalued, month) !== undefined,
  }
}

function sumBusiness({ all, own }: Totals, gaps: ReturnType<typeof findGaps>) {
  const [premiumAmount, subsidyAmount] = [-balanceOf(own, 'premiums'), -balanceOf(own, 'subsidies')]
  return {
    grossAmount: gaps.subsidy ? null : premiumAmount + subsidyAmount,
    premiumAmount,
    subsidyAmount: gaps.subsidy ? null : subsidyAmount,
    claimAmount: gaps.offer ? null : sumAmounts(ofKind(own, 'claim')),
    /** A loss is negative. */
    rateGainAmount: gaps.rate ? null : -balanceOf(own, 'exchange'),
    owedAmount: gaps.offer ? null : -balanceOf(all, 'owed'),
    heldAmount: -balanceOf(all, 'held'),
    cooperativesAmount: balanceOf(all, 'cooperatives'),
  }
}

const sumDebts = ({ all }: Totals): Debt[] =>
  [
    ...Map.groupBy(
      all.filter(({ party }) => party !== ''),
      ({ party }) => plainText(party),
    ).values(),
  ].map(totals => ({
    cooperative: totals[0]?.party ?? '',
    premiumAmount: sumAmounts(ofKind(totals, 'premium')),
    paidAmount: sumAmounts(ofKind(totals, 'remittance')),
    owedAmount: balanceOf(totals, 'cooperatives'),
  }))

const sumAccounts = ({ all, own }: Totals): Balance[] =>
  (Object.keys(ACCOUNTS) as Account[]) // its own keys
    .map(account => {
      const [closingAmount, changeAmount] = [balanceOf(all, account), balanceOf(own, account)]
      return {
        account,
        name: accountName(account),
        openingAmount: closingAmount - changeAmount,
        changeAmount,
        closingAmount,
      }
    })
    .filter(({ openingAmount, closingAmount }) => openingAmount !== 0n || closingAmount !== 0n)

/** The accounts follow the provider's wallet, so they can have payouts that the farmers' statements still count as owed. */
function describeUnconfirmed({ store, currency }: AccountsDeps, month: string): string | false {
  const entries = [...listLastingDoubts(store, Date.now()).keys()].flatMap(orderId =>
    findEntries(store, 'subject = ? AND month <= ?', `order ${orderId}`, month),
  )
  const amount = -balanceOf(entries, 'clearing')
  return (
    amount > 0n &&
    `Payouts of ${moneyText(amount, currency)} are booked as paid, and may not have arrived. The farmers' statements count them as still owed. Decide them on the desk, under "Unclear payouts".`
  )
}

/** An open month, as far as it is posted. */
export function summarise(deps: AccountsDeps, month: string): MonthSummary {
  const { store, currency, nowMs } = deps
  const all = sumEntries(store, month)
  const totals = { all, own: all.filter(total => total.month === month) }
  // What was read while the month ran says nothing of its end.
  const ifCurrent = <T extends { readMs: number }>(read: T | undefined) =>
    read && (read.readMs >= monthEndMs(month) || nowMs < monthEndMs(month)) ? read : undefined
  const statement = ifCurrent(listStatements(store).get(month))
  const tokens = store.get<{ record: string }>('SELECT record FROM account_tokens WHERE month = ?', month)
  const differences = reconcile(store, month)
  const unexplained = differences.filter(({ status }) => status === 'unexplained')
  const explained = new Set(differences.flatMap(({ status, id }) => (status === 'explained' ? id : [])))
  const gaps = findGaps(deps, month, totals)
  return {
    month,
    timeZone: 'UTC',
    currency,
    closed: null,
    isPosted:
      (ifCurrent(store.get<{ readMs: number }>('SELECT atMs AS readMs FROM account_updates'))?.readMs ?? 0) >=
      monthStartMs(month),
    statement: statement ?? null,
    tokens: ifCurrent(tokens && fromJson<TokenBalances & { readMs: number }>(tokens.record)) ?? null,
    wallet: sumWallet(totals, differences, statement),
    business: sumBusiness(totals, gaps),
    unexplainedAmount: statement ? unexplained.reduce((total, { amount }) => total + abs(amount), 0n) : null,
    differences: differences.filter(({ status }) => status !== 'unread'),
    notes: listNotes(store).filter(note => (note.account ? note.month === month : explained.has(note.difference.id))),
    cooperatives: sumDebts(totals),
    remittances: listRemittances(store, month),
    trialBalance: sumAccounts(totals),
    journal: totals.own,
    warnings: [
      gaps.offer && 'Claims are unknown: the bridge has not read each sold offer yet.',
      gaps.subsidy && 'The subsidy is unknown: the bridge has not priced each sale of an earlier release yet.',
      gaps.rate &&
        "The gain or loss on the rate is unknown: some payouts have no day's rate. State one for their day or month.",
      gaps.currency && `Sales in another currency than ${currency} are left out.`,
      describeUnconfirmed(deps, month),
    ].filter(warning => warning !== false),
  }
}
