import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import type { BacktestPhase } from './backtest.ts'
import { trendOf } from './trend.ts'

/**
 * The past as it would be on today's level: the index of each year is moved along the trend (Sen 1968) to the last year. Without a trend, or with
 * fewer than 10 years, nothing changes. No rain falls below nothing.
 */
export function detrended({ formula, seasons, ...phase }: BacktestPhase): BacktestPhase {
  const known = seasons.flatMap(({ year, x }) => (x === null ? [] : [{ year, value: Number(x) }]))
  const trend = trendOf(known)
  const last = known.at(-1)?.year ?? 0
  if (trend === null) return { ...phase, formula, seasons }
  const moved = (x: bigint, year: number): bigint => {
    const now = x + BigInt(Math.round((trend.perDecade * (last - year)) / 10))
    return now < 0n && x >= 0n ? 0n : now
  }
  return {
    ...phase,
    formula,
    seasons: seasons.map(season => (season.x === null ? season : { ...season, x: moved(season.x, season.year) })),
  }
}

const CHANGE_DECIMALS = 4

/** Reads `-10 %` as a change in millionths. @throws NexusError `bad-change` */
export function parseChange(text: string, place = 'climateChange'): bigint {
  const [, sign, number = ''] = /^([+-])(\d{1,3}(?:\.\d{1,4})?) ?%$/.exec(text.trim()) ?? []
  const change = sign === undefined ? 0n : scaleDecimal(number, CHANGE_DECIMALS)
  if (change === 0n || (sign === '-' && change >= 100n * 10n ** BigInt(CHANGE_DECIMALS)))
    throw inputError(
      'bad-change',
      `${place} "${text}" must be a change of the index, such as "-10 %" or "+5 %". Only a technical price takes "+1 °C"`,
    )
  return sign === '-' ? -change : change
}

/** The past in another climate: the index of each year changed by so many millionths of it, rounded towards 0. */
export function changed({ seasons, ...phase }: BacktestPhase, change: bigint): BacktestPhase {
  const one = 100n * 10n ** BigInt(CHANGE_DECIMALS)
  return {
    ...phase,
    seasons: seasons.map(season => (season.x === null ? season : { ...season, x: (season.x * (one + change)) / one })),
  }
}
