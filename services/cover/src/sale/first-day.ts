import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { findNeeds } from '../../../../oracles/models/expression/v2/needs.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import { firstDayOfMonth, monthOfDay } from '../../../../oracles/shared/calendar.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { createFinding, type Finding } from './findings.ts'

const MAX_SPI_MONTHS = 72

/** When the first value of this season begins to count, in unix seconds. An index can look back beyond its window. */
export function countsFrom({ model, params }: Pick<FeedSpec, 'model' | 'params'>, { from, to }: Window): number {
  if (model === 'spi') {
    const months = Math.min(Math.trunc(Number(params['scaleMonths'])) || 1, MAX_SPI_MONTHS)
    return Math.min(from, firstDayOfMonth(monthOfDay(Math.ceil(to / DAY) - 1) + 1 - months) * DAY)
  }
  if (model !== 'expression') return from
  try {
    return findNeeds(readAnyRule(params), { from, to }).season.from
  } catch (error) {
    // Nothing counts in a feed that its model refuses. The rehearsal and the operators say so.
    if (error instanceof Refusal) return from
    throw error
  }
}

/** Finds an offer that is still sold when a part of its index is known. */
export function checkFirstDay(
  subject: string,
  saleEndsAt: number,
  parts: readonly (Window & { feed: FeedSpec | null | undefined })[],
): Finding[] {
  const countsAt = Math.min(...parts.map(part => (part.feed ? countsFrom(part.feed, part) : part.from)))
  if (saleEndsAt <= countsAt) return []
  const [first, end] = [countsAt, saleEndsAt].map(at => formatUtcSeconds(Math.max(0, at)).slice(0, 10))
  const message = `${subject} is sold until ${end}, and its index counts from ${first}, so buyers would know a part of it. Sales must end before that day: raise \`waitingSeconds\` in its terms, or write the pool file from a design`
  return [createFinding('index-known', message, { saleEndsAt, countsAt })]
}
