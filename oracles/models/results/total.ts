import { formatDay } from '../../shared/calendar.ts'
import { format, scale } from '../../shared/decimal.ts'
import type { WaitingResult } from '../../shared/reading.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Dataset, Window } from '../../types.ts'
import { windowDays } from '../daily/days.ts'

export const DECIMALS = 2
export const PLACES = 9

/**
 * An index from the sum of all days of a window.
 * @param toIndex from the sum with `PLACES` decimals to the index with `DECIMALS`
 * @throws Refusal `wrong-unit`, `negative-value`
 */
export function indexOfTotal(
  { observations, coverage }: Dataset,
  window: Window,
  unit: string,
  toIndex: (total: bigint) => bigint,
): WaitingResult {
  const { first, end } = windowDays(window)
  const byDay = new Map(observations.map(one => [one.time, one]))
  const used: string[] = []
  let total = 0n
  for (let day = first; day < end; day++) {
    const one = byDay.get(formatDay(day))
    if (one === undefined || one.value === null) continue
    if (one.unit !== unit) throw new Refusal('wrong-unit', `${one.time} is in ${one.unit}: expected ${unit}`)
    if (one.value.startsWith('-')) throw new Refusal('negative-value', `${one.time} has a negative value`)
    total += scale(one.value, PLACES)
    used.push(one.id)
  }
  const missingDays = end - first - used.length
  const flags = [...(coverage.truncated ? ['truncated'] : []), ...(missingDays > 0 ? ['window-not-covered'] : [])]
  const index = flags.length === 0 ? toIndex(total) : null
  return {
    series: [],
    index: {
      time: null,
      value: index === null ? null : format(index, DECIMALS),
      scaled: index === null ? null : `${index}`,
      decimals: DECIMALS,
    },
    used: index === null ? [] : used,
    quality: {
      used: used.length,
      excluded: { 'not-used': observations.length - used.length },
      missingDays,
      coverage: used.length / (end - first),
      flags,
    },
    waitingFor: coverage.truncated ? ['the readings do not reach the end of the period, and more can still come'] : [],
  }
}
