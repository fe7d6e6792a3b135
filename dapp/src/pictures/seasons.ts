import type { FeedSpec } from '@nexus/kit/feed'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import type { Dataset, ModelModule, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'

const YEAR = 365 * DAY
/** Totals of several days can begin before a season. */
const MARGIN_SECONDS = 45 * DAY

type Line = (readonly [at: number, value: number | null])[]

export interface Seasons {
  line: Line
  /** Moved onto the days of this season. */
  others: Line[]
  /** In how many of the others the cover would have paid; null without a formula. */
  paid: number | null
  /** The season is not over: `paid` counts its rain so far, followed by the rest of each other year. */
  isAfterStart: boolean
}

interface Given {
  feed: Pick<FeedSpec, 'model' | 'params'>
  dataset: Dataset
  model: ModelModule
  season: Window
  /** The part of the season that was measured. */
  measured: Window
  formula: Formula | null
}

const secondsOf = (time: string) => Date.parse(time) / 1000

function moved({ from, to }: Window, years: number): Window {
  const move = (seconds: number) => {
    const date = new Date(seconds * 1000)
    return date.setUTCFullYear(date.getUTCFullYear() + years) / 1000
  }
  return { from: move(from), to: move(to) }
}

/** The rain of a season beside that of all other years in the same data. The feed's own method computes all of them. */
export function seasonsOf({ feed, dataset, model, season, measured, formula }: Given): Seasons | null {
  const dated = dataset.observations.map(observation => ({ observation, at: secondsOf(observation.time) }))
  const isSum = feed.model === 'rain-sum'

  /** Null where the data give no result. */
  function run(window: Window): { scaled: bigint; line: Line } | null {
    const near = dated.filter(({ at }) => at >= window.from - MARGIN_SECONDS && at < window.to + MARGIN_SECONDS)
    if (near.length === 0) return null
    const observations = near.map(({ observation }) => observation)
    const { index, series, used } = model.run({ ...dataset, observations }, feed.params, window)
    if (index.scaled === null) return null
    const counted = new Set(used)
    let sum = 0
    const line: Line = isSum
      ? near
          .filter(({ observation }) => counted.has(observation.id))
          .map(({ observation, at }) => {
            sum += Number(observation.value)
            return [at, sum]
          })
      : series.map(({ time, value }) => [secondsOf(time), value === null ? null : Number(value)])
    return { scaled: BigInt(index.scaled), line }
  }

  const now = run(measured)
  if (!now || now.line.length < 2) return null
  const isAfterStart = isSum && measured.from === season.from && measured.to < season.to
  const others: { scaled: bigint; line: Line }[] = []
  const farthest = dated.reduce((max, { at }) => Math.max(max, Math.abs(at - season.from)), 0)
  for (let turn = 2; turn < 2 * (farthest / YEAR + 2); turn++) {
    const years = turn % 2 === 0 ? -turn / 2 : (turn - 1) / 2 // a year before, a year after, two years before, …
    const window = moved(season, years)
    const whole = run(window)
    const rest = whole && isAfterStart ? run(moved({ from: measured.to, to: season.to }, years)) : whole
    if (!whole || !rest) continue
    others.push({
      scaled: isAfterStart ? now.scaled + rest.scaled : whole.scaled,
      line: whole.line.map(([at, value]) => [at - window.from + season.from, value]),
    })
  }
  return {
    line: now.line,
    others: others.map(({ line }) => line),
    paid: formula && others.filter(({ scaled }) => payoutAt(formula, scaled).payoutWad > 0n).length,
    isAfterStart,
  }
}
