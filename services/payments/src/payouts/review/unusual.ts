import type { Store } from '@nexus/runtime/database/sqlite'
import { findUsualAmount, isFarAbove } from '../../formats/usual-amount.ts'

/** The amounts of an import that are far from its median, as the ledger writes them. */
export function findUnusual(store: Store, number: number): { median: bigint; amounts: Set<string>; people: number } {
  const groups = store.all<{ amount: string; count: number }>(
    'SELECT amount, count(*) AS count FROM payments WHERE import = ? GROUP BY amount',
    number,
  )
  const median = findUsualAmount(groups)
  if (median === undefined) return { median: 0n, amounts: new Set(), people: 0 }
  const far = groups.filter(({ amount }) => isFarAbove(BigInt(amount), median) || isFarAbove(median, BigInt(amount)))
  const people = far.reduce((sum, { count }) => sum + count, 0)
  return { median, amounts: new Set(far.map(({ amount }) => amount)), people }
}
