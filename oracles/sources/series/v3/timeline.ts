import { spanOf } from '../../../models/series/periods.ts'
import { firstDayOfMonth, formatDay, formatInstant, formatMonth, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { monthAt, readStep, type Step, stepSeenIn } from '../../../shared/guards/step.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Dataset, Observation } from '../../../types.ts'
import { idOf } from './observations.ts'
import type { Settings } from './settings.ts'

/** What the inputs said: see `Part`. */
interface Stated {
  steps: readonly string[]
  rates: readonly ('day' | 'hour')[]
}

/**
 * Gives each observation of a regular series the attribute `step`, so that a model can tell which are absent, and says how far the
 * series is final.
 * @param all in order of time, at least one
 * @throws Refusal
 */
export function withStep(all: readonly Observation[], settings: Settings, stated: Stated): Dataset {
  const text = stepOf(all, settings, stated)
  const step = text === null ? null : readStep(text)
  if (settings.isStampedAtEnd && step === null)
    throw new Refusal('missing-param', 'stamp=end needs a regular series: say its step, such as step=1h', {
      param: 'step',
    })
  const observations =
    step === null
      ? all
      : all.map(one => {
          const time = settings.isStampedAtEnd ? beginningOf(one.time, step) : one.time
          const id = idOf(`${one.attributes['place'] ?? ''}`, time)
          return { ...one, id, time, attributes: { ...one.attributes, step: text } }
        })
  // the newest value says how far the source has come
  const newest = observations.findLast(({ value }) => value !== null)?.time
  const from = observations[0]?.time ?? null
  const to = newest === undefined ? from : finalUntil(newest, step, settings.finalAfterDays)
  return { observations, coverage: { from, to, generatedAt: null, truncated: false } }
}

function stepOf(all: readonly Observation[], { step: said, unit }: Settings, { steps, rates }: Stated): string | null {
  const [named = ''] = steps
  if (steps.length > 1)
    throw new Refusal(
      'mixed-periods',
      'the times name periods of different lengths, such as years and weeks, so values would count twice: choose one kind with where=',
    )
  const seen = () => stepSeenIn([...new Set(all.map(({ time }) => time))].map(time => spanOf(time).from))
  const step = said === 'irregular' ? null : said || named || seen()
  const length = step ?? (all.some(({ time }) => time.length === 7) ? '1month' : null)
  const per = rates.find(rate => length !== null && length !== (rate === 'day' ? '1d' : '1h'))
  if (per !== undefined)
    throw new Refusal(
      'unit-differs',
      `the file has a rate by the ${per}, and a value for each ${length}: that is not an amount in ${unit}. Say unit=${unit}/${per}`,
      { param: 'unit' },
    )
  return step
}

/** A day ends the period that it is the last day of. A month is its own period. */
function beginningOf(time: string, { seconds, months }: Step): string {
  const { to } = spanOf(time)
  if (time.length === 7) return formatMonth(monthAt(to) - Math.max(months, 1))
  const from = months > 0 ? firstDayOfMonth(monthAt(to) - months) * SECONDS_PER_DAY : to - seconds
  return time.length === 10 ? formatDay(Math.floor(from / SECONDS_PER_DAY)) : formatInstant(from * 1000)
}

/** In a regular series, nothing comes before the next step: so the value of 23:00 completes its day. */
function finalUntil(newest: string, step: Step | null, openDays: number): string {
  const { from, to } = spanOf(newest)
  const next =
    step === null
      ? to
      : step.months > 0
        ? firstDayOfMonth(monthAt(from) + step.months) * SECONDS_PER_DAY
        : from + step.seconds
  const end = Math.max(to, next)
  if (openDays > 0 || newest.length === 10) return formatDay(Math.floor(end / SECONDS_PER_DAY) - openDays)
  return newest.length === 7 ? formatMonth(monthAt(end)) : formatInstant(Math.floor(end) * 1000)
}
