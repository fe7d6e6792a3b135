import type { Formula } from '@nexus/kit/formula'

/** From where on a formula pays anything: on one side of one value, or otherwise. */
export type Trigger =
  | { kind: 'below' | 'up-to' | 'above' | 'from'; x: bigint }
  /** It pays on both sides, in the middle only, or always. */
  | { kind: 'other' }

export function triggerOf({ knots }: Pick<Formula, 'knots'>): Trigger {
  const [first] = knots
  const last = knots[knots.length - 1] ?? first
  if (first.below > 0n === last.above > 0n) return { kind: 'other' }
  const paysLow = first.below > 0n
  // The payout at each place, from the side that pays to the one that does not.
  const places = knots.flatMap(({ x, below, at, above }) => [
    { x, side: 'below', paid: below },
    { x, side: 'at', paid: at },
    { x, side: 'above', paid: above },
  ])
  const inOrder = paysLow ? places : places.toReversed()
  const end = inOrder.findIndex(({ paid }) => paid === 0n)
  const nothing = inOrder[end]
  if (!nothing || inOrder.slice(end).some(({ paid }) => paid > 0n)) return { kind: 'other' }
  // A slope that ends at 0 pays up to its end; a jump may pay at its place itself.
  const paysThere = nothing.side === (paysLow ? 'above' : 'below')
  if (paysLow) return { kind: paysThere ? 'up-to' : 'below', x: nothing.x }
  return { kind: paysThere ? 'from' : 'above', x: nothing.x }
}
