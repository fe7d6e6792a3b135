/** The terms of a shared limit in words. A design's wording, an offer's document, the command and the page all print these. */
import { fillPlaceholders } from '@nexus/kit/placeholders'
import { GROUP_SENTENCES, type GroupSentences } from './sentences.ts'

/** All amounts are in one unit. */
export interface MemberLimits {
  name: string
  /** The most that one event pays. Null if the index counts no events. */
  eventAssets: bigint | null
  yearAssets: bigint
  guaranteeAssets: bigint
}

export interface GroupLimits {
  limitAssets: bigint
  members: readonly MemberLimits[]
}

const RULES = ['guarantee', 'rest', 'refund', 'falseEvidence', 'unpaid'] as const

/** Returns paragraphs. Members with the same amounts share one. A language without these sentences gets English. */
export function groupWording(
  { limitAssets, members }: GroupLimits,
  language: string,
  money: (assets: bigint) => string,
): string[] {
  const sentences = new Map(Object.entries(GROUP_SENTENCES)).get(language) ?? GROUP_SENTENCES.en
  const say = (key: keyof GroupSentences, values: Readonly<Record<string, string>> = {}) =>
    fillPlaceholders(sentences[key], values)
  const alike = Map.groupBy(members, one => `${one.eventAssets} ${one.yearAssets} ${one.guaranteeAssets}`)
  const limits = [...alike.values()].flatMap(([first, ...others]) => {
    if (!first) return []
    const { eventAssets, yearAssets, guaranteeAssets } = first
    return say(eventAssets === null ? 'limits' : 'eventLimits', {
      name:
        alike.size === 1 && others.length > 0 ? sentences.each : [first, ...others].map(({ name }) => name).join(', '),
      event: money(eventAssets ?? 0n),
      year: money(yearAssets),
      guarantee: money(guaranteeAssets),
    })
  })
  return [say('shared', { limit: money(limitAssets) }), ...limits, ...RULES.map(key => say(key))]
}
