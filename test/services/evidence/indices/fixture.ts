/** Feeds of members and of their indices. */
import { type IndexMember, type IndexPin, indexRecipe } from '@nexus/evidence/indices/pin'
import { variablesSource } from '@nexus/evidence/packs/feed-sources'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import type { FeedSpec } from '@nexus/kit/feed'
import { catalogue } from '../relayer/support/parts.ts'

export const at = (day: string): number => Date.parse(day) / 1_000
export const JUNE = { from: at('2090-06-01'), to: at('2090-07-01') }

/** A fund that pays in full from a weighted share of 50 %. */
export const FUND = {
  expression:
    'north = 40 * (sum(a) < 100); coast = 35 * (sum(b) < 80); hills = 25 * (sum(c) < 120); north + coast + hills',
  payout: '50:0/1/1',
}

export const rainFeed = (place: string, params = {}): FeedSpec =>
  feedSpecFor({
    catalogue,
    model: 'expression',
    params: { expression: 'sum(rain)', 'rain.unit': 'mm', gapDays: 0, ...params },
    ...variablesSource({ rain: { adapter: 'csv', dataset: place, options: {} } }),
    datasetVersion: 'each month',
    decimals: 1,
    uncertainty: null,
  })

/** @param unit of all members */
export function indexFeed(pin: IndexPin, params: object, unit = 'mm'): FeedSpec {
  const names = pin.members.map(({ variable }) => variable)
  const recipe = indexRecipe(pin, { units: Object.fromEntries(names.map(name => [name, unit])) })
  const stated = names.flatMap(name => [[`${name}.min`, '0'], ...(unit ? [[`${name}.unit`, unit]] : [])])
  return feedSpecFor({
    catalogue,
    model: 'expression',
    ...recipe,
    params: { ...recipe.params, ...Object.fromEntries(stated), ...params },
    uncertainty: { value: '5 points', source: "the members' gauges" },
  })
}

export const member = (variable: string, rest: Partial<IndexMember> = {}): IndexMember => ({
  variable,
  rail: `0x${'0a'.repeat(20)}`,
  feedId: `0x${'0b'.repeat(32)}`,
  period: 'month',
  minEql: 3,
  ...rest,
})

export const pinOf = (members: IndexMember[], rest: Partial<IndexPin> = {}): IndexPin => ({
  chainId: 31_337,
  registry: `0x${'01'.repeat(20)}`,
  termsStore: `0x${'02'.repeat(20)}`,
  attestations: `0x${'03'.repeat(20)}`,
  noticeDays: 30,
  gapDays: 10,
  members,
  ...rest,
})
