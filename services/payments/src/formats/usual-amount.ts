/** When an amount looks mistyped. Lists of payments and of sales both ask here. */

/** A digit too many or too few makes ten times. Households of different sizes seldom differ by this much. */
const FACTOR = 5n
const MIN_PEOPLE = 3

export const isFarAbove = (amount: bigint, other: bigint): boolean => amount >= FACTOR * other

/** The lower median. Undefined if there are too few people to tell. */
export function findUsualAmount(groups: readonly { amount: bigint | string; count: number }[]): bigint | undefined {
  const people = groups.reduce((sum, { count }) => sum + Number(count), 0)
  let seen = 0
  for (const { amount, count } of groups.toSorted((a, b) => Number(a.amount) - Number(b.amount))) {
    seen += Number(count)
    if (people >= MIN_PEOPLE && 2 * seen >= people) return BigInt(amount)
  }
  return undefined
}
