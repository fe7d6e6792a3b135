import type { Station } from '../records.ts'

/**
 * The time of the passed test that vouches for a station during all of a stretch; undefined if there is none. A test vouches only for the
 * logger and sensor that it saw, so any later announcement of either ends it.
 */
export function inspectedAt(
  { loggers, sensors, tests }: Pick<Station, 'loggers' | 'sensors' | 'tests'>,
  { from, to }: { from: number; to: number },
  validSeconds: number,
): number | undefined {
  const test = tests.findLast(({ at }) => at <= from)
  if (test === undefined || !test.passed || to > test.at + validSeconds) return undefined
  const isLater = ({ at }: { at: number }) => at > test.at && at <= to
  return loggers.some(isLater) || sensors.some(isLater) ? undefined : test.at
}
