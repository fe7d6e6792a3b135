/** The payout as the feed knows it: enough to tell which indices pay the same, and which pays least. */
import { format, scaleExact } from '../../shared/decimal.ts'
import { Refusal } from '../../shared/refusal.ts'
import { compare, type Exact, fraction } from './exact.ts'

/** As in standards/formula.md. */
export interface Knot {
  x: bigint
  below: bigint
  at: bigint
  above: bigint
}

/** Indices in units of their last decimal. Null is no bound. */
export interface ScaledRange {
  low: bigint | null
  high: bigint | null
}

export interface Payout {
  knots: readonly Knot[]
  /** Each knot and its two neighbours, ascending. The payout is linear between them, and level beyond them. */
  corners: readonly { x: bigint; share: Exact }[]
}

const WAD = 1_000_000_000_000_000_000n
const MAX_KNOTS = 16

export function formatPayout(knots: readonly Knot[], decimals: number): string {
  const share = (wad: bigint) => format(wad, 18).replace(/\.?0+$/, '')
  return knots
    .map(({ x, below, at, above }) => `${format(x, decimals)}:${[below, at, above].map(share).join('/')}`)
    .join(' ')
}

/** @throws Refusal */
export function readPayout(text: string, decimals: number): Payout {
  const refuse = () =>
    new Refusal('bad-param', `payout must be 1 to ${MAX_KNOTS} ascending knots, such as "150:1/1/1 300:0/0/0"`, {
      param: 'payout',
    })
  const readShare = (share: string): bigint => {
    if (!/^(?:0(?:\.\d{1,18})?|1)$/.test(share)) throw refuse()
    return share === '1' ? WAD : BigInt(share.slice(2).padEnd(18, '0'))
  }
  const knots: Knot[] = []
  for (const item of text.split(' ')) {
    const [, index, below = '', at = '', above = ''] = /^([^:]+):([^/]+)\/([^/]+)\/([^/]+)$/.exec(item) ?? []
    if (index === undefined || knots.length === MAX_KNOTS) throw refuse()
    const x = scaleExact(index, decimals)
    if (knots.some(knot => knot.x >= x)) throw refuse()
    knots.push({ x, below: readShare(below), at: readShare(at), above: readShare(above) })
  }
  const corners = [...new Set(knots.flatMap(({ x }) => [x - 1n, x, x + 1n]))]
  return { knots, corners: corners.map(x => ({ x, share: shareAt({ knots }, x) })) }
}

/** The share of the limit, before the contract rounds it. */
export function shareAt({ knots }: Pick<Payout, 'knots'>, x: bigint): Exact {
  const [left, right] = [knots.findLast(knot => knot.x <= x), knots.find(knot => knot.x > x)]
  if (left?.x === x) return fraction(left.at, WAD)
  if (!left || !right) return fraction(left?.above ?? right?.below ?? 0n, WAD)
  return fraction(left.above * (right.x - x) + right.below * (x - left.x), (right.x - left.x) * WAD)
}

/** One index stands for a level stretch: its lowest, or its highest if it has no lowest. */
export function clamp({ corners }: Payout, x: bigint): bigint {
  const isLevel = (n: number) => {
    const [a, b] = [corners[n], corners[n + 1]]
    return a === undefined || b === undefined || compare(a.share, b.share) === 0
  }
  let n = corners.findLastIndex(corner => corner.x <= x)
  if (corners[n]?.x !== x && !isLevel(n)) return x
  while (n >= 0 && isLevel(n - 1)) n--
  if (n < 0) while (n < corners.length - 1 && isLevel(n)) n++
  return corners[n]?.x ?? x
}

/** The index of a range that pays least, and whether all of the range pays the same. */
export function findLowest(payout: Payout, { low, high }: ScaledRange): { x: bigint; share: Exact; isLevel: boolean } {
  const end = (x: bigint | null) => (x === null ? [] : [{ x, share: shareAt(payout, x) }])
  const inner = payout.corners.filter(({ x }) => (low === null || x > low) && (high === null || x < high))
  const points = [...end(low), ...inner, ...end(high)]
  const { x, share } = points.reduce((a, b) => (compare(b.share, a.share) < 0 ? b : a))
  return { x, share, isLevel: points.every(point => compare(point.share, share) === 0) }
}
