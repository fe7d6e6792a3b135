import type { Store } from '@nexus/runtime/sqlite'

/** A digit too many or too few makes ten times. Households of different sizes seldom differ by this much. */
const FACTOR = 5n
const MIN_PEOPLE = 3

/** The amounts of an import that are far from its median, as the ledger writes them. */
export function findUnusual(store: Store, number: number): { median: bigint; amounts: Set<string>; people: number } {
  const groups = store
    .all<{ amount: string; count: number }>(
      'SELECT amount, count(*) AS count FROM payments WHERE import = ? GROUP BY amount',
      number,
    )
    .sort((a, b) => Number(a.amount) - Number(b.amount))
  const countPeople = (some: typeof groups) => some.reduce((sum, { count }) => sum + count, 0)
  const all = countPeople(groups)
  let below = 0
  let median = 0n
  for (const { amount, count } of groups) {
    if (2 * below < all) median = BigInt(amount)
    below += count
  }
  const far =
    all < MIN_PEOPLE
      ? []
      : groups.filter(({ amount }) => BigInt(amount) >= FACTOR * median || FACTOR * BigInt(amount) <= median)
  return { median, amounts: new Set(far.map(({ amount }) => amount)), people: countPeople(far) }
}
