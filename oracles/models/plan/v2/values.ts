import { formatDay, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { decimalsOf } from '../../../shared/decimal.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Coverage, Dataset, Params, Window } from '../../../types.ts'
import { readThreshold } from '../../series/operations.ts'
import { spanOf } from '../../series/periods.ts'
import { amount } from '../../series/settings.ts'
import { daysFrom } from '../../series/v2/index.ts'
import { run as runSeries } from '../../series/v3/index.ts'
import { type Judge, type Judged, unknown } from './judged.ts'

/** What the model `series` refuses because of the data. They make a condition unknown; a wrong parameter stays an error. */
const OF_DATA = ['too-coarse', 'several-values', 'several-places']

export interface ValueCondition {
  source: string
  is: string
  days: string
  /** Parameters of the model `series`. */
  params: Params
}

/** The forecast is the one of the day that begins as the window ends, at all moments of that day. */
export function judgeForecast(dataset: Dataset, condition: ValueCondition, window: Window): Judge {
  const { from } = dataset.coverage
  const first = from === null ? null : spanOf(from).from
  const day = formatDay(Math.floor(window.to / SECONDS_PER_DAY))
  const judged =
    first !== null && first >= window.to && first < window.to + SECONDS_PER_DAY
      ? compare(dataset, condition, window.to)
      : unknown(condition.source, `its forecast begins at ${excerpt(from ?? 'no time')}, and not on ${day}`)
  return () => judged
}

/** A gauge with one value for each day or month says nothing new before the day ends. */
export function judgeGauge(dataset: Dataset, condition: ValueCondition, window: Window): Judge {
  const { observations, coverage } = dataset
  if (observations.some(({ time }) => !time.includes('T')) || condition.params['normal'] !== undefined) {
    const judged = compareSoFar(dataset, condition, window.to)
    return () => judged
  }
  const timed = observations.map(observation => ({ observation, at: spanOf(observation.time).from }))
  const places = new Map(observations.map(one => [one.attributes['place'], one]))
  const [first, last] = [daysFrom(condition.days, window.to), daysFrom(condition.days, window.to + SECONDS_PER_DAY)]
  // One reading of each place stays, so that a place without any in these days is missed.
  const near = timed
    .filter(
      ({ observation: one, at }) => (at >= first.from && at < last.to) || places.get(one.attributes['place']) === one,
    )
    .map(({ observation }) => observation)
  return moment => compareSoFar({ observations: near, coverage }, condition, moment)
}

/** A level that has passed its threshold has done so whatever follows, so the condition need not wait for the next reading. */
function compareSoFar(dataset: Dataset, condition: ValueCondition, moment: number): Judged {
  const { coverage, observations } = dataset
  const { to } = daysFrom(condition.days, moment)
  const reach = coverage.to === null ? null : spanOf(coverage.to).from
  const whole = compare(dataset, condition, moment)
  if (whole.holds !== null || reach === null || reach >= to || !isSettledByOne(condition)) return whole
  const final = observations.filter(({ time }) => spanOf(time).to <= reach)
  const reaching: Coverage = { ...coverage, to: formatDay(Math.floor(to / SECONDS_PER_DAY) + 1) }
  const soFar = compare({ observations: final, coverage: reaching }, condition, moment)
  return soFar.holds === true ? soFar : whole
}

/** Whether more readings can move the index only further beyond the threshold. */
function isSettledByOne({ is, params }: ValueCondition): boolean {
  const { operation, by } = params
  const isPlain = Object.keys(params).every(name => ['operation', 'by', 'rank', 'when', 'decimals'].includes(name))
  const grows = operation === 'most' || operation === 'count'
  return isPlain && by === 'value' && (is.includes('>') ? grows : operation === 'least')
}

function compare(dataset: Dataset, { source, is, days, params }: ValueCondition, moment: number): Judged {
  const { passes } = readThreshold(is, amount)
  // the index is rounded, and must keep the digits of its threshold
  const digits = decimalsOf(is.replace(/[^\d.]/g, ''))
  const settings = { ...(digits > 1 ? { decimals: digits } : {}), ...params, days }
  try {
    const { index, used, waitingFor, quality } = runSeries(dataset, settings, {
      from: moment - SECONDS_PER_DAY,
      to: moment,
    })
    if (index.value === null) return unknown(source, [...waitingFor, ...quality.flags].join('; '))
    const holds = passes(amount(index.value))
    return { holds, ids: used, words: `${index.value}, ${holds ? 'holds' : 'does not hold'}` }
  } catch (error) {
    if (error instanceof Refusal && OF_DATA.includes(error.code)) return unknown(source, error.message)
    throw error
  }
}
