/** The words and figures of a month, which the desk, the command and the documents show alike. */
import { unscaleDecimal } from '@nexus/kit/decimal'
import { lastDay } from '../../store/calendar.ts'
import { figureWriter, withThousands } from '../amounts.ts'
import { accountName } from '../chart.ts'
import { DIFFERENCES, type Difference } from '../differences.ts'
import type { Note } from '../notes.ts'
import { UNKNOWN } from '../report/lines.ts'
import type { MonthSummary } from '../summary.ts'

export interface Section {
  title: string
  columns: string[]
  /** How many of the last columns have figures. */
  figures: number
  rows: { cells: string[]; isTotal?: boolean }[]
  note?: string
}

const timeText = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16).replace('T', ' ')} UTC`

export const periodText = ({ month, currency }: MonthSummary): string =>
  `${month}-01 to ${lastDay(month)}, days in UTC. Amounts in ${currency}.`

export const statusText = ({ closed }: MonthSummary): string =>
  closed ? `Closed by ${closed.by} on ${timeText(closed.atMs)}.` : 'Not closed: the figures can still change.'

/** `rare` lines are left out when they are zero. */
type Line = readonly [title: string, amount: bigint | null, style?: 'total' | 'rare']

function listSection(title: string, currency: string, lines: readonly Line[]): Section {
  const figure = figureWriter(currency)
  const rows = lines
    .filter(([, amount, style]) => style !== 'rare' || amount !== 0n)
    .map(([name, amount, style]) => ({ cells: [name, figure(amount)], isTotal: style === 'total' }))
  return { title, columns: ['Item', currency], figures: 1, rows }
}

export const walletSection = ({ wallet, currency, statement }: MonthSummary): Section => ({
  ...listSection('Wallet statement', currency, [
    ['Opening balance', wallet.openingAmount, 'total'],
    ['Open items brought forward', wallet.carriedAmount, 'rare'],
    ['Premiums collected', wallet.premiumAmount],
    ['Top-ups', wallet.topUpAmount],
    ['Refunds', wallet.refundAmount],
    ['Payouts', wallet.payoutAmount],
    ['Payments from lists', wallet.listAmount, 'rare'],
    ['Payments that came back', wallet.reversalAmount, 'rare'],
    ['Fees', wallet.feeAmount],
    ['Withdrawals', wallet.withdrawalAmount, 'rare'],
    ['Movements of other books', wallet.sharedAmount ?? 0n, 'rare'],
    ['Other differences booked', wallet.bookedAmount, 'rare'],
    ['Balance by the book', wallet.bookAmount, 'total'],
    ['In transit', wallet.transitAmount, 'rare'],
    ['Not compared with a statement', wallet.unreadAmount, 'rare'],
    ['Explained, still open', wallet.explainedAmount, 'rare'],
    ['Unexplained, net', wallet.unexplainedAmount],
    ["Provider's closing balance", wallet.closingAmount, 'total'],
  ]),
  note: statement
    ? `${statement.rows.toLocaleString('en')} ${statement.rows === 1 ? 'row' : 'rows'} from ${statement.source}, read on ${timeText(statement.readMs)}.`
    : "The provider's statement was not read.",
})

export const businessSection = ({ business, currency }: MonthSummary): Section =>
  listSection('Premiums and claims', currency, [
    ["Farmers' part", business.premiumAmount],
    ['Subsidy', business.subsidyAmount],
    ['Gross premium written', business.grossAmount, 'total'],
    ['Claims that fell due', business.claimAmount],
    ['Gain or loss (-) on the rate', business.rateGainAmount],
    ['Owed to farmers at the end', business.owedAmount, 'total'],
    ['Premiums held, to buy or refund', business.heldAmount],
    ['Cooperatives owe', business.cooperativesAmount],
  ])

const HOLDINGS = [
  ['In the bridge', 'bridgeAssets'],
  ['In escrow for payouts', 'escrowAssets'],
  ['Locked as bonds', 'bondAssets'],
  ['Free deposit for bonds', 'depositAssets'],
  ['Bonds lost so far', 'lostAssets'],
  ["Given back, and the provider's unless found unpaid", 'claimedAssets'],
] as const

export function tokensSection({ tokens }: MonthSummary): Section {
  const symbols = tokens?.holdings.map(({ symbol }) => symbol) ?? ['Tokens']
  return {
    title: 'Tokens on chain',
    columns: ['Item', ...symbols],
    figures: symbols.length,
    rows: HOLDINGS.filter(([, field]) => field !== 'claimedAssets' || tokens?.holdings.some(one => one[field])).map(
      ([title, field]) => ({
        cells: [
          title,
          ...(tokens?.holdings.map(one => withThousands(unscaleDecimal(one[field] ?? 0n, one.decimals))) ?? [UNKNOWN]),
        ],
      }),
    ),
    note: tokens
      ? `At block ${tokens.block}, ${tokens.isMonthEnd ? "the month's last" : `of ${timeText(tokens.atMs)}, not at the month's end`}. The tokens of confirmed payouts join the free deposit.`
      : 'The chain was not read.',
  }
}

export function cooperativesSection({ cooperatives, currency }: MonthSummary): Section {
  const figure = figureWriter(currency)
  return {
    title: 'Cooperatives',
    columns: ['Cooperative', 'Premiums so far', 'Paid so far', 'Owes'],
    figures: 3,
    rows: cooperatives.map(one => ({
      cells: [one.cooperative, ...[one.premiumAmount, one.paidAmount, one.owedAmount].map(figure)],
    })),
  }
}

export function remittancesSection({ remittances, currency }: MonthSummary): Section {
  const figure = figureWriter(currency)
  return {
    title: 'Paid by cooperatives',
    columns: ['Paid by', 'Date', 'Reference', currency],
    figures: 1,
    rows: remittances.map(({ cooperative, day, reference, amount }) => ({
      cells: [cooperative, day, reference, figure(amount)],
    })),
  }
}

export function trialSection({ trialBalance, currency }: MonthSummary): Section {
  const figure = figureWriter(currency)
  const sides = (amount: bigint) => (amount < 0n ? [0n, -amount] : [amount, 0n])
  const lines = trialBalance.map(one => ({
    name: one.name,
    amounts: [...sides(one.changeAmount), ...sides(one.closingAmount)],
  }))
  const columns = ['Month: debit', 'Month: credit', 'Balance: debit', 'Balance: credit']
  const totals = columns.map((_, n) => lines.reduce((sum, { amounts }) => sum + (amounts[n] ?? 0n), 0n))
  return {
    title: 'Trial balance',
    columns: ['Account', ...columns],
    figures: columns.length,
    rows: [
      ...lines.map(({ name, amounts }) => ({
        cells: [name, ...amounts.map(amount => (amount ? figure(amount) : ''))],
      })),
      { cells: ['Total', ...totals.map(figure)], isTotal: true },
    ],
  }
}

export interface ReconciliationItem extends Omit<Difference, 'status'> {
  title: string
  status: Difference['status'] | 'booked'
  /** What an officer said, or else what it means. */
  remark: string
}

const noteText = ({ account, note, notedBy }: Note): string =>
  `${account ? `Booked to ${accountName(account)}` : 'Explained'} by ${notedBy}: ${note || '(erased)'}`

/** What is open, and what was booked in the month. The unexplained come first. */
export function reconciliationItems({ differences, notes }: MonthSummary): ReconciliationItem[] {
  const explanations = new Map(
    notes.filter(({ account }) => !account).map(note => [note.difference.id, noteText(note)]),
  )
  const open = differences.map((one): ReconciliationItem => {
    const [title, meaning] = DIFFERENCES[one.kind]
    if (one.status !== 'in-transit') return { ...one, title, remark: explanations.get(one.id) ?? meaning }
    const first = one.kind.startsWith('missing') ? 'book' : 'statement'
    return {
      ...one,
      title: `In transit: ${one.item.split(' ')[0]}`,
      remark: `The ${first} has it first. It is matched later.`,
    }
  })
  const booked = notes
    .filter(({ account }) => account)
    .map(
      (note): ReconciliationItem => ({
        ...note.difference,
        title: DIFFERENCES[note.difference.kind][0],
        status: 'booked',
        remark: noteText(note),
      }),
    )
  const all = [...open, ...booked]
  return ['unexplained', 'explained', 'booked', 'in-transit'].flatMap(status =>
    all.filter(one => one.status === status),
  )
}

export function reconciliationSection(summary: MonthSummary, figure = figureWriter(summary.currency)): Section {
  return {
    title: 'Reconciliation',
    columns: [
      'Difference',
      'ID',
      'Date',
      'Policy',
      'Reference',
      'Status',
      'Remark',
      `Statement less book (${summary.currency})`,
    ],
    figures: 1,
    rows: reconciliationItems(summary).map(({ title, id, day, policy, reference, status, remark, amount }) => ({
      cells: [title, id, day, policy, reference, status, remark, figure(amount)],
    })),
  }
}

export const monthSections = (summary: MonthSummary): Section[] =>
  [
    walletSection,
    reconciliationSection,
    businessSection,
    cooperativesSection,
    remittancesSection,
    tokensSection,
    trialSection,
  ]
    .map(section => section(summary))
    .filter(({ rows }) => rows.length > 0)
