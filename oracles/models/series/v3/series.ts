import { formatInstant } from '../../../shared/calendar.ts'
import { format, MOST_DECIMALS } from '../../../shared/decimal.ts'
import type { WaitingResult } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Dataset, Params, Window } from '../../../types.ts'
import { rounded } from '../fraction.ts'
import { comparedWith } from '../normal.ts'
import { type Found, indexOf } from '../operations.ts'
import { inRow, inside, type Period, periodsOf, spanOf } from '../periods.ts'
import { readingsOf } from '../places.ts'
import { readSettings } from '../settings.ts'
import { gapFinder, withGaps } from './gaps.ts'

/** The index of one series over a window. @throws Refusal */
export function runSeries(dataset: Dataset, params: Params, window: Window): WaitingResult {
  if (dataset.coverage.truncated) throw new Refusal('further-pages', 'this is only a part of the data')
  const settings = readSettings(params)
  const { missingAs, maxMissing, span, isCount, normal, decimals: places } = settings
  const readings = readingsOf(dataset.observations, settings)
  // whoever says how many values are enough accepts the gaps between them
  const gapsIn = (params['minValues'] ?? null) === null ? gapFinder(dataset.observations, readings) : () => []
  const look = (of: Window, reached: number): { periods: readonly Period[]; missing: number; found: Found | null } => {
    const own = readings.filter(reading => inside(reading, of))
    const periods = withGaps(periodsOf(own, of, settings), own, gapsIn(of), settings)
    // a part that the data have not come through yet can still be filled
    const isOver = (n: number) => (periods[n + 1]?.from ?? of.to) <= reached
    const missing = periods.filter(({ value }, n) => value === null && isOver(n)).length
    const filled = missingAs === null ? periods : periods.map(one => ({ ...one, value: one.value ?? missingAs }))
    return { periods, missing, found: missing > maxMissing ? null : indexOf(inRow(filled, span), settings) }
  }

  const reached = reachOf(dataset)
  const { periods, missing, found } = look(window, reached)
  const isLost = missing > maxMissing
  const isOpen = !isLost && reached < window.to
  const index = isOpen || found === null ? null : comparedWith(normal, found, window, of => look(of, of.to).found)
  // counts are whole numbers, and a share of other years has no unit
  const units = index && rounded(index.value, isCount || normal !== '' ? 0 : MOST_DECIMALS, places)
  const value = units === null ? null : format(units, places)
  const used = [...new Set(index?.ids)].sort()
  const notUsed = dataset.observations.length - used.length
  const problem = isLost ? 'too-many-missing-days' : isOpen ? 'window-not-covered' : found ? 'no-normal' : 'no-values'
  return {
    series: periods.map(({ time, value: of }) => ({
      time,
      value: of && format(rounded(of, MOST_DECIMALS, places), places),
    })),
    index: { time: index?.time ?? null, value, scaled: units === null ? null : `${units}`, decimals: places },
    used,
    quality: {
      used: used.length,
      excluded: notUsed > 0 ? { 'not-used': notUsed } : {},
      missingDays: missing,
      coverage: periods.length === 0 ? 0 : periods.filter(one => one.value !== null).length / periods.length,
      flags: index ? [] : [problem],
    },
    waitingFor: isOpen ? [`the data count until ${formatInstant(reached * 1000)}, and the window is longer`] : [],
  }
}

/** Until when the data are final, in unix seconds: as they say, else the end of their last reading. */
function reachOf({ coverage, observations }: Dataset): number {
  const last = observations.at(-1)
  return coverage.to !== null ? spanOf(coverage.to).from : last === undefined ? 0 : spanOf(last.time).to
}
