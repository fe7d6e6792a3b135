import { createHash } from 'node:crypto'
import { Refusal } from '@nexus/kit/refusal'
import {
  currencyDecimals,
  type Movement,
  type Statement,
  type StatementQuery,
  type Transfer,
} from '@nexus/payments/provider'
import { depositIdOf, refundIdOf } from './deposits.ts'
import { payoutIdOf } from './payout-id.ts'
import { DECIMALS, type Rows, readRows, type StatementRow } from './statement-rows.ts'

const GAP =
  'no row leads to the balance before this one, so rows are missing, repeated or changed: export the statement again, without a filter'

const dayOf = (ms: number) => new Date(ms).toISOString().slice(0, 10)
const before = ({ balance, change }: StatementRow) => balance - change
const after = ({ balance }: StatementRow) => balance

/** @throws Refusal */
export function readStatement(bytes: Uint8Array, query: StatementQuery): Statement {
  const read = readRows(bytes, query.currency)
  const [first, last] = [read.rows[0], read.rows.at(-1)]
  if (first && last && (last.atMs < query.fromMs || first.atMs >= query.toMs))
    throw new Refusal(
      'no-statement',
      `this statement has rows from ${dayOf(first.atMs)} to ${dayOf(last.atMs)}: export ${dayOf(query.fromMs)} to ${dayOf(query.toMs - 1)}`,
    )
  return buildStatement(read, query)
}

export function buildStatement({ rows, unread }: Rows, query: StatementQuery): Statement {
  const { currency, fromMs, toMs } = query
  const within = rows.filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
  const isQuiet = within.length === 0
  const { opening, closing } = findBalances(isQuiet ? rows.filter(({ atMs }) => atMs < fromMs) : within)
  const gaps = findUnlinked(rows, before, after).slice(1)
  const known = (balance: bigint | undefined) =>
    balance === undefined || unread.length > 0 ? null : rounder(currency)(balance)
  return {
    currency,
    openingBalance: known(isQuiet ? closing : opening),
    closingBalance: known(closing),
    movements: listMovements(within, query),
    unread: unread.length > 0 ? unread : gaps.map(({ row }) => ({ row, problem: GAP })),
  }
}

/** Rounds down to the currency's smallest unit. Only balances are rounded, so that the movements still add up. */
function rounder(currency: string): (balance: bigint) => bigint {
  const unit = 10n ** BigInt(DECIMALS - currencyDecimals(currency))
  return balance => balance / unit - (balance % unit < 0n ? 1n : 0n)
}

/**
 * The rows whose balance on one side is no other row's on the other side. Rows of the same second come in any order, so neighbours say
 * nothing. A whole statement has one such row at each end, or none if it ends with the balance that it began with.
 */
function findUnlinked(rows: readonly StatementRow[], side: typeof before, otherSide: typeof before): StatementRow[] {
  const others = Map.groupBy(rows, otherSide)
  return rows
    .toReversed()
    .filter(row => !others.get(side(row))?.pop())
    .reverse()
}

function findBalances(rows: readonly StatementRow[]): { opening?: bigint; closing?: bigint } {
  const [first] = findUnlinked(rows, before, after)
  const [last] = findUnlinked(rows.toReversed(), after, before)
  if (first && last) return { opening: before(first), closing: after(last) }
  // It ends as it began. The first second that changed the balance shows with which.
  const seconds = [...Map.groupBy(rows, ({ atMs }) => atMs).values()]
  const start =
    seconds.flatMap(one => findUnlinked(one, before, after))[0] ?? rows.find(({ kind }) => kind !== 'reversal')
  return start ? { opening: before(start), closing: before(start) } : {}
}

function transactionId(transfer: Transfer): string {
  if (transfer.kind === 'refund') return refundIdOf(transfer.id, transfer.attempt)
  return transfer.kind === 'deposit' ? depositIdOf(transfer.id) : payoutIdOf(transfer.id)
}

function listMovements(rows: readonly StatementRow[], { currency, transfers }: StatementQuery): Movement[] {
  const ours = new Map(Iterator.from(transfers).map(transfer => [transactionId(transfer), transfer] as const))
  const round = rounder(currency)
  const counts = new Map<string, number>()
  return rows.map(one => {
    const { row, atMs, id, kind, type, receipt } = one
    // Only the day, since a spreadsheet program drops seconds.
    const identity = `${dayOf(atMs)} ${id} ${kind} ${one.change} ${one.balance}`
    const count = (counts.get(identity) ?? 0) + 1
    counts.set(identity, count)
    const change = round(after(one)) - round(before(one))
    return {
      key: createHash('sha256').update(`${identity} ${count}`).digest('hex').slice(0, 32),
      row,
      atMs,
      kind,
      type,
      amount: kind === 'fee' ? 0n : change,
      fee: kind === 'fee' ? -change : 0n,
      transfer: ours.get(id) ?? null,
      providerId: id,
      receipt,
    }
  })
}
