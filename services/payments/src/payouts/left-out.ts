/** Whom a batch leaves out, and why. It is what the chain owes less what the batch orders, so no reason can hide a person or an amount. */
import { type Asset, amountText } from '@nexus/actions/asset'
import { moneyText } from '../formats/currency.ts'
import { findPayees, OPEN_HIT, type RegisteredPayee } from '../people/register/payees.ts'
import { sumOf } from '../policies/local-currency/amounts.ts'
import type { LeftOutRow } from '../store/left-out.ts'
import type { PayoutDeps } from './deps.ts'
import { dayAssetsOf, type Ordered, type OwedPayout, type OwedSum, type PayoutTerms, readOwedPayouts } from './owed.ts'
import { listReturning } from './runs/returning.ts'

const REST = 'it is the rest of a payment in part. Order it once that payment is confirmed'
const NOT_IN_VAULT = 'the register does not have this member: import the list again with the same IDs'

/** Local money, and the tokens that wait for the day's rate. */
export function owedText(
  rows: readonly Pick<LeftOutRow, 'amount' | 'assets'>[],
  { currency, asset }: { currency: string; asset: Asset },
): string {
  const [amount, assets] = [sumOf(rows, 'amount'), sumOf(rows, 'assets')]
  return [amount > 0n && moneyText(amount, currency), assets > 0n && amountText(assets, asset)]
    .filter(Boolean)
    .join(' and ')
}

export interface LeftOutList {
  /** Those with the rarest reason come first. A person can have a second row for a payment that is coming back. */
  rows: LeftOutRow[]
  /** Their total, and why people may be owed more. */
  notes: string[]
}

interface Reasons {
  /** What only the draft knows of a person. */
  explain?(person: RegisteredPayee): string | undefined
  /** For money that could have had an order. */
  otherwise: string
}

export async function listLeftOut(
  deps: PayoutDeps,
  terms: PayoutTerms,
  ordered: Ordered,
  { explain, otherwise }: Reasons,
): Promise<LeftOutList> {
  const { store, vault } = deps
  const { asset, template } = terms
  const { owed, unregistered, notes, view } = await readOwedPayouts(deps, { ...terms, wholeUnits: true }, ordered)
  const moneyOf = (sum: OwedSum) => ({ amount: sum.promised?.amount ?? 0n, assets: dayAssetsOf(sum, asset) })
  const whyOf = (one: OwedPayout) =>
    one.held ?? explain?.(one) ?? one.waits ?? (one.isRest ? REST : one.hasOpenHit ? OPEN_HIT : otherwise)
  const rows = [
    ...owed.map(one => ({ person: one.person, name: one.name, why: whyOf(one), ...moneyOf(one) })),
    ...unregistered.map(sum => ({ person: '', name: '', why: NOT_IN_VAULT, ...moneyOf(sum) })),
  ]
  const returning = view ? await listReturning(store, view, { ...terms, asset: asset.address }) : []
  const members = await findPayees(store, vault, new Set(returning.map(({ member }) => member)))
  const byId = new Map(members.map(one => [one.id, one]))
  for (const { member, currency, amount, assets, why } of returning) {
    const { person = '', name = '' } = byId.get(member) ?? {}
    const money = currency === template.currency ? { amount, assets: 0n } : { amount: 0n, assets }
    rows.push({ person, name, why, ...money })
  }
  if (rows.length === 0) return { rows, notes }
  const { size } = new Set(rows.map(({ person }, n) => person || n))
  const people = size === 1 ? '1 person is' : `${size.toLocaleString('en')} people are`
  const total = owedText(rows, { currency: template.currency, asset })
  const byReason = [...Map.groupBy(rows, ({ why }) => why).values()].sort((a, b) => a.length - b.length)
  return { rows: byReason.flat(), notes: [`${people} left out or paid in part: ${total} stay owed in all`, ...notes] }
}
