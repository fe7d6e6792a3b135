import { formatUtcSeconds } from '@nexus/kit/time'
import type { CoverFact } from './facts.ts'

type Row = Record<string, string | number | null>

const day = (seconds: number) => formatUtcSeconds(seconds).slice(0, 10)

/**
 * Which cover paid, where and why. The rule is the feed's. Name, place and the words for its conditions are from the offer's document.
 * @param measuredTo the end of the window of the evidence, if the registry says it
 */
export function describeReason(cover: CoverFact, measuredTo: number | undefined): Row {
  const { name = null, placeName, place, peril, rule, wording = [], from, to } = cover
  const about = { name, place: placeName ?? place }
  if (rule === undefined)
    return {
      ...about,
      reason: `${peril === 'unknown' ? 'its index' : peril}, measured between ${day(from)} and ${day((measuredTo ?? to) - 1)}`,
    }
  const names = new Set(rule.match(/[a-z][a-z0-9-]*/g))
  const conditions = wording.filter(line => names.has(line.split(': ')[0] ?? ''))
  const held = `this held${measuredTo === undefined ? '' : ` on ${day(measuredTo)}`}: ${rule}`
  return { ...about, reason: [held, ...conditions].join('; ') }
}

/** A line for each payout that has a reason. Strangers wrote parts of it. */
export const reasonLines = ({ payouts = [] }: { payouts?: readonly Row[] }): string[] =>
  payouts
    .filter(row => 'reason' in row)
    .map(
      ({ time, name, cover, place, amount, unit, reason }) =>
        `${String(time).slice(0, 10)}: ${amount} ${unit} from ${name ?? `cover ${cover}`}, ${place}. Reason: ${reason}`,
    )
