import { SECONDS_PER_DAY } from '../../../shared/calendar.ts'

/** A register's rise over a longer gap is not paid. */
export const MAX_GAP_SECONDS = 366 * SECONDS_PER_DAY
/** The readings before a window's opening value show whether that value is a glitch. */
export const CONTEXT_SECONDS = 3 * SECONDS_PER_DAY

/** The time of the last value at or before `from`, from which the first rise of a window counts. */
export function findOpening(
  readings: readonly { at: number; metric: string; value: string | null }[],
  metric: string,
  from: number,
): number | undefined {
  let opening: number | undefined
  for (const { at, metric: own, value } of readings)
    if (own === metric && value !== null && at <= from && at >= (opening ?? from - MAX_GAP_SECONDS)) opening = at
  return opening
}
