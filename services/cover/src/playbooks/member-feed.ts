/** What a member's feed says of its values, which the signal of a regional rail therefore need not state. */
import { maxEqlOf } from '@nexus/evidence/aep/eql'
import { isClamped } from '@nexus/evidence/indices/pin'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { expectedWaitSeconds } from '@nexus/evidence/packs/source-delay'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { listPeriods } from '@nexus/evidence/scope/repeats'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { findIndexRange } from '../sale/index-range.ts'
import { SERIES } from '../sheet/readers.ts'
import { sealed } from '../sheet/rule.ts'
import { findPeriod, publishedPeriodSchema } from './index-fields.ts'
import type { WrittenPlaybooks } from './schema.ts'

type WrittenSignal = WrittenPlaybooks['signals'][string]

/** These say where else a signal is measured. */
const OTHER_SOURCES = ['url', 'feed', 'fallback', 'gauges', 'receivers', 'meters', 'forecast', 'delayDays'] as const
/** January and February of a leap and a common year have the longest and the shortest period of each kind. */
const SAMPLE_YEARS = [2003, 2004]
const REMEDY = 'Ask the member to give its signal "publish", and name the feed that its plan shows'

/**
 * @param feed null if it is not published
 * @returns the signal with its calendar, unit and bounds, and the days after which a period's value is due
 * @throws NexusError `bad-playbook`
 */
export function describeMemberFeed(
  catalogue: Catalogue,
  name: string,
  signal: WrittenSignal,
  feed: FeedSpec | null,
): { signal: WrittenSignal; delayDays: number } {
  const refuse = (problem: string) => inputError('bad-playbook', `signals.${name}: ${problem}`)
  const other = OTHER_SOURCES.find(field => signal[field] !== undefined)
  if (other) throw refuse(`its source is a member's evidence: remove "${other}"`)
  if (!feed) throw refuse(`this network has no feed ${signal.evidence?.feed}. The member's apply publishes it`)
  if (isClamped(feed))
    throw refuse(
      `its feed has a payout, as that of a cover has, so its values are clamped: 45 mm can be anchored as 100. ${REMEDY}`,
    )
  const calendar = findPeriod(feed)
  if (!calendar) throw refuse(`its feed does not repeat by the ${publishedPeriodSchema.options.join(', ')}. ${REMEDY}`)
  const [minLevel, maxLevel] = [signal.evidence?.minLevel ?? 1, maxEqlOf(feed)]
  if (minLevel > maxLevel)
    throw refuse(
      `its feed reaches at most level ${maxLevel}, so with a "minLevel" of ${minLevel} the member would always be missing: lower it`,
    )
  const unit = unitOfFeed(feed) || undefined
  for (const [field, value] of [
    ['calendar', calendar],
    ['unit', unit],
  ] as const)
    if (signal[field] !== undefined && signal[field] !== value)
      throw refuse(`its feed has the ${field} "${value ?? ''}", not "${signal[field]}": remove "${field}"`)
  const ranges = SAMPLE_YEARS.flatMap(year =>
    listPeriods({ period: calendar, firstDay: `${year}-01-01` }, 0, Date.UTC(year, 1, 28) / 1_000),
  ).map(window => sealed(() => findIndexRange(feed, window)))
  const bound = (value: number) => (Math.abs(value) < 1e15 ? `${value}` : undefined)
  return {
    signal: {
      publisher: `rail ${signal.evidence?.rail}`,
      column: 'value',
      format: SERIES,
      min: bound(Math.floor(Math.min(...ranges.map(([min]) => min)))),
      max: bound(Math.ceil(Math.max(...ranges.map(([, max]) => max)))),
      ...signal,
      // The table of its past has the feed's unit.
      settings: { ...(unit && { unit }), ...signal.settings },
      calendar,
      unit,
    },
    delayDays: Math.ceil(expectedWaitSeconds(catalogue, feed) / DAY),
  }
}
