/** Tables of payments: their limits, their totals, and how one compares with the tables before it. The Safe and rails share these rules. */
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { MAX_CALLS } from '../calls-file.ts'
import type { GovernedNetwork } from '../contracts.ts'
import type { CallEffects, Party, TableNote } from '../effects/effect.ts'
import { readUnit } from '../money.ts'

/** All that goes on chain of a row. */
export interface Payment {
  asset: Address
  to: Address
  assets: bigint
}

/** An earlier decision or proposal that consists of payments. */
export interface EarlierTable {
  id: string
  payments: readonly Payment[]
  isPaid: boolean
}

/** @throws NexusError `bad-amount`, `too-many-payees` */
export function requirePayable(payments: readonly Pick<Payment, 'assets'>[]): void {
  const { length } = payments
  if (length > MAX_CALLS)
    throw inputError(
      'too-many-payees',
      `the table has ${length} payments, but one vote can make at most ${MAX_CALLS}. Split it into ${Math.ceil(length / MAX_CALLS)} tables of up to ${MAX_CALLS} rows, each with the header, and propose each of them`,
      { count: length },
    )
  if (length === 0 || payments.some(({ assets }) => assets <= 0n))
    throw inputError('bad-amount', 'each amount must be more than 0')
}

const keyOf = ({ asset, to }: Payment): string => `${asset} ${to}`.toLowerCase()

/** One payment for each key. */
function sumBy(payments: readonly Payment[], key: (payment: Payment) => string): Map<string, Payment> {
  const sums = new Map<string, Payment>()
  for (const one of payments) sums.set(key(one), { ...one, assets: one.assets + (sums.get(key(one))?.assets ?? 0n) })
  return sums
}

/** The payments of an earlier table. @param id `last` for the newest one that was paid @throws NexusError `no-such-table` */
export function findTable(history: readonly EarlierTable[], id: string): readonly Payment[] {
  const named = history.find(table => table.id === id.toLowerCase())
  if (named) return named.payments
  if (id !== 'last') throw inputError('no-such-table', `${id} is no vote that only makes payments: check the ID`)
  const last = history.findLast(({ isPaid, payments }) => isPaid && payments.length > 1)
  if (last) return last.payments
  throw inputError('no-such-table', 'no table of payees has been paid yet: give a file')
}

/** Compares with the newest paid table that has at least half as many common payees as any. A small one in between is passed over. */
async function listDifferences(
  network: GovernedNetwork,
  payments: readonly Payment[],
  history: readonly EarlierTable[],
): Promise<TableNote[]> {
  const now = sumBy(payments, keyOf)
  const paid = history.filter(({ isPaid, payments: theirs }) => isPaid && theirs.length > 1)
  const countCommon = (table: EarlierTable) =>
    [...sumBy(table.payments, keyOf).keys()].filter(key => now.has(key)).length
  const maxCommon = Math.max(0, ...paid.map(countCommon))
  const base = paid.findLast(table => 2 * countCommon(table) >= maxCommon)
  if (!base || maxCommon === 0) return []
  const before = sumBy(base.payments, keyOf)
  const amountOf = async ({ asset, assets }: Payment) => ({ assets, token: await readUnit(network, asset) })
  const describe = async (one: Payment) => ({ account: { address: one.to, name: null }, amount: await amountOf(one) })
  const notes: TableNote[] = []
  for (const [key, one] of now) {
    const earlier = before.get(key)
    if (!earlier) notes.push({ kind: 'payee-added', ...(await describe(one)) })
    else if (earlier.assets !== one.assets)
      notes.push({ kind: 'payee-changed', ...(await describe(one)), before: await amountOf(earlier) })
  }
  const count = now.size - notes.length
  for (const [key, one] of before) if (!now.has(key)) notes.push({ kind: 'payee-removed', ...(await describe(one)) })
  return [{ kind: 'table-since', count, earlier: base.id }, ...notes]
}

/** Adds a table's totals and its differences. All of it follows from the chain, and nothing from the proposer's words. */
export async function withTableNotes(
  network: GovernedNetwork,
  { payments, payer, history }: { payments: readonly Payment[]; payer: Party; history: readonly EarlierTable[] },
  effects: CallEffects,
): Promise<CallEffects> {
  const totals = [...sumBy(payments, ({ asset }) => asset).values()].map(
    async ({ asset, assets }): Promise<TableNote> => ({
      kind: 'table-total',
      count: payments.filter(one => one.asset === asset).length,
      amount: { assets, token: await readUnit(network, asset) },
      payer,
    }),
  )
  return {
    ...effects,
    table: [...(await Promise.all(totals)), ...(await listDifferences(network, payments, history))],
  }
}
