import { payoutAt } from '@nexus/kit/formula'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import type { Measurement } from './cases.ts'
import { CLIMATE_RISK, type CoverFact, type MoneyFact, type PartFact } from './facts.ts'

type Row = Record<string, string | number | null>

const day = (seconds: number) => formatUtcSeconds(seconds).slice(0, 10)

const describeMeasured = (peril: string, from: number, to: number) =>
  `${peril === 'unknown' ? 'its index' : peril}, measured between ${day(from)} and ${day(to - 1)}`

/**
 * Which cover paid, where and why. The rule is the feed's. Name, place and the words for its conditions are from the offer's document.
 * @param measuredTo the end of the window of the evidence, if the registry says it
 */
export function describeReason(cover: CoverFact, measuredTo: number | undefined): Row {
  const { name = null, placeName, place, peril, rule, wording = [], from, to } = cover
  const about = { name, place: placeName ?? place }
  if (rule === undefined) return { ...about, reason: describeMeasured(peril, from, measuredTo ?? to) }
  const names = new Set(rule.match(/[a-z][a-z0-9-]*/g))
  const conditions = wording.filter(line => names.has(line.split(': ')[0] ?? ''))
  const held = `this held${measuredTo === undefined ? '' : ` on ${day(measuredTo)}`}: ${rule}`
  return { ...about, reason: [held, ...conditions].join('; ') }
}

type Measurements = ReadonlyMap<Hex, Measurement>

/** A settlement lists its readings in the order of the parts, and leaves out the parts that have none. */
function listPartPayouts(parts: readonly PartFact[], { aepIds = [], values = [] }: MoneyFact, measured: Measurements) {
  let next = 0
  return parts.map(({ peril, from, to, limit, products }) => {
    const [pack, value] = [measured.get(aepIds[next] ?? '0x'), values[next]]
    const product = products.find(({ feedId }) => feedId === pack?.feedId)
    if (!pack || !product || value === undefined) return undefined
    const isOwn = product.hasWindows ? pack.from >= from && pack.to <= to : pack.from === from && pack.to === to
    if (!isOwn) return undefined
    next++
    return { peril, from: pack.from, to: pack.to, paid: limit * payoutAt(product.formula, value).payoutWad }
  })
}

/**
 * Names the parts of a basket that raised its payout.
 * @param earlier the cover's payout before this one
 * @returns no columns if the cover has one peril, or if the registry does not say what the evidence measured
 */
export function describeCauses(
  { basket }: CoverFact,
  payout: MoneyFact,
  earlier: MoneyFact | undefined,
  measured: Measurements,
): Row {
  if (!basket) return {}
  const before = earlier ? listPartPayouts(basket.parts, earlier, measured) : []
  const raised = listPartPayouts(basket.parts, payout, measured).flatMap((part, n) =>
    part && part.paid > (before[n]?.paid ?? 0n) ? part : [],
  )
  const causes = raised.filter(({ paid }) => basket.combine !== 'largest' || raised.every(one => one.paid <= paid))
  if (causes.length === 0) return {}
  return {
    peril: [...new Set(causes.map(({ peril }) => peril))].join(', '),
    reason: causes.map(({ peril, from, to }) => describeMeasured(peril, from, to)).join('; '),
  }
}

/** A line for each payout that has a reason. Strangers wrote parts of it. */
export const reasonLines = ({ payouts = [] }: { payouts?: readonly Row[] }): string[] =>
  payouts
    .filter(row => 'reason' in row)
    .map(
      ({ time, name, cover, place, amount, unit, reason, [CLIMATE_RISK]: risk }) =>
        `${String(time).slice(0, 10)}: ${amount} ${unit} from ${name ?? `cover ${cover}`}, ${place}${risk === null ? ', not counted as a climate risk' : ''}. Reason: ${reason}`,
    )
