/** The values and the index so far of the models that are no expression. */
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, ModelModule, Observation, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { type Fraction, rounded } from '../../../../oracles/models/series/fraction.ts'
import { indexOf } from '../../../../oracles/models/series/operations.ts'
import { inRow, inside, type Period, periodsOf, spanOf } from '../../../../oracles/models/series/periods.ts'
import { readingsOf } from '../../../../oracles/models/series/places.ts'
import { readSettings } from '../../../../oracles/models/series/settings.ts'
import { gapFinder, withGaps } from '../../../../oracles/models/series/v3/gaps.ts'
import { format, MOST_DECIMALS } from '../../../../oracles/shared/decimal.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import type { Point, ProgressLine } from './format.ts'
import { runAlong } from './points.ts'
import { INDEX, TOTALS, VALUES } from './quantities.ts'

const SUMS = ['rain-sum', 'delivered']
const ROLLING = ['dry-spell', 'rain-sum-extreme']
/** Their data have events of other places too, so only the index is drawn. */
const OF_EVENTS = ['quake-max-magnitude', 'storm-pressure']
/** Their index of a season's first days is the index so far. */
const RUNNING = [...OF_EVENTS, 'hot-days', 'river-level', 'uptime']
const DECIMALS = 9

export const readNumber = (text: string | null | undefined): number | null => (text ? Number(text) : null)

export function drawSeries(
  { params }: FeedSpec,
  { observations }: Dataset,
  season: Window,
  until: number,
): ProgressLine[] {
  const { days, members, ...own } = params
  // A forecast is about other days than those of the season.
  if (days || members) return []
  const settings = readSettings(own)
  const readings = readingsOf(observations, settings)
  const within = readings.filter(reading => inside(reading, season))
  const gaps = params['minValues'] ? [] : gapFinder(observations, readings)(season)
  // The model skips the gaps of a mean or an extreme. A chart shows them, as those of a sum.
  const periods = withGaps(periodsOf(within, season, settings), within, gaps, { ...settings, operation: 'sum' })
  const ends = new Map(periods.map(({ from }, n) => [from, Math.min(periods[n + 1]?.from ?? season.to, until) - 1]))
  const endOf = ({ from }: Period) => (settings.by === 'value' ? from : (ends.get(from) ?? from))
  const toNumber = (value: Fraction | null | undefined, places = MOST_DECIMALS) =>
    value ? Number(format(rounded(value, places, DECIMALS), DECIMALS)) : null
  const draw = (all: readonly Period[]) => all.map((one): Point => [endOf(one), toNumber(one.value)])
  const totals = inRow(periods, settings.span)
  function indexUntil(at: number): number | null {
    const past = totals.filter(one => endOf(one) <= at)
    return toNumber(indexOf(past, settings)?.value, settings.isCount ? 0 : MOST_DECIMALS)
  }
  const unit = observations[0]?.unit ?? ''
  return [
    // A share of the normal exists only for the whole season.
    { key: INDEX, unit: '', points: settings.normal === '' ? runAlong(draw(totals), indexUntil) : [] },
    { key: TOTALS, unit, points: settings.span > 1 ? draw(totals) : [] },
    { key: VALUES, unit, points: draw(periods) },
  ]
}

/** A meter that was silent all day counts 0 for its payment, but it has not measured 0. */
const valueOfDay = ({ value, attributes }: Observation): number | null =>
  attributes['silent'] === DAY ? null : readNumber(value)

/**
 * A register's rise belongs to the day of its later reading, so its reader gives 0 for the days in between. They become gaps.
 * @param readAt the times of the meter's readings. One at midnight belongs to the day before
 */
export function withUnreadDays(dataset: Dataset, readAt: readonly number[]): Dataset {
  const days = new Set(readAt.map(at => Math.ceil(at / DAY) * DAY))
  const isUnread = ({ time, value }: Observation) => Number(value) === 0 && !days.has(spanOf(time).to)
  return { ...dataset, observations: dataset.observations.map(row => (isUnread(row) ? { ...row, value: null } : row)) }
}

/** One value for each day or month, and a gap for each that has no row. Nothing if the rows are of several series. */
function drawRows(rows: readonly Observation[], { from, to }: Window): Point[] {
  const byTime = new Map(rows.map(row => [row.time, row]))
  const length = rows[0]?.time.length
  if (byTime.size < rows.length || (length !== 'YYYY-MM'.length && length !== 'YYYY-MM-DD'.length)) return []
  const points: Point[] = []
  for (let at = from; at < to;) {
    const time = new Date(at * 1_000).toISOString().slice(0, length)
    const row = byTime.get(time)
    at = spanOf(time).to
    points.push([Math.min(at, to) - 1, row ? valueOfDay(row) : null])
  }
  return points
}

export function drawModel(feed: FeedSpec, model: ModelModule, dataset: Dataset, measured: Window): ProgressLine[] {
  const rows = dataset.observations.filter(
    ({ time, attributes }) => spanOf(time).from >= measured.from && attributes['fallback'] !== true,
  )
  const isOfEvents = OF_EVENTS.includes(feed.model)
  const unit = rows[0]?.unit ?? ''
  const values = isOfEvents ? [] : drawRows(rows, measured)
  // A meter's data count as cut off while late readings are awaited.
  const own = { observations: rows, coverage: { ...dataset.coverage, ...(!isOfEvents && { truncated: false }) } }
  function indexUntil(at: number): number | null {
    try {
      return readNumber(model.run(own, feed.params, { from: measured.from, to: at + 1 }).index.value)
    } catch (error) {
      if (error instanceof Refusal) return null // too few days have passed
      throw error
    }
  }
  const sumUntil = (time: number) => values.reduce((sum, [at, value]) => (at <= time ? sum + (value ?? 0) : sum), 0)
  const lines = [{ key: VALUES, unit, points: values }]
  if (SUMS.includes(feed.model)) lines.push({ key: INDEX, unit: '', points: runAlong(values, sumUntil) })
  if (RUNNING.includes(feed.model)) {
    const length = (measured.to - measured.from) / DAY
    const days = Array.from({ length }, (_, n): Point => [measured.from + (n + 1) * DAY - 1, 1])
    lines.push({ key: INDEX, unit: '', points: runAlong(isOfEvents ? days : values, indexUntil) })
  }
  if (ROLLING.includes(feed.model) && rows.length > 0) {
    const { series } = model.run(own, feed.params, measured)
    lines.push({ key: TOTALS, unit, points: series.map(({ time, value }) => [spanOf(time).to - 1, readNumber(value)]) })
  }
  return lines
}
