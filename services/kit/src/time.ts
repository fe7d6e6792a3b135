import { inputError } from './errors.ts'

/** One hour in seconds. */
export const HOUR = 3_600
export const HOUR_MS = HOUR * 1_000
/** One day in seconds. */
export const DAY = 24 * HOUR
export const DAY_MS = DAY * 1_000

const UTC = /^(\d{4}-\d\d-\d\d)(?:T(\d\d:\d\d:\d\d)(?:\.0+)?(?:Z|\+00:00))?$/

/** Unix seconds of an RFC 3339 UTC time in whole seconds; a bare date is its midnight. @throws NexusError `bad-time`. */
export function parseUtcSeconds(text: string): number {
  const match = UTC.exec(text)
  const iso = match && `${match[1]}T${match[2] ?? '00:00:00'}.000Z`
  const at = iso ? Date.parse(iso) : Number.NaN
  // Date.parse takes 30 February for 2 March; a real date prints as it was read.
  if (!iso || !Number.isFinite(at) || new Date(at).toISOString() !== iso)
    throw inputError('bad-time', `"${text}" is not a UTC time such as 2018-02-01T00:00:00Z`, { text })
  return at / 1000
}

/** RFC 3339 UTC, whole seconds: `formatUtcSeconds(1517443200)` is '2018-02-01T00:00:00Z'. */
export const formatUtcSeconds = (seconds: number): string =>
  new Date(seconds * 1000).toISOString().replace('.000Z', 'Z')

const units = [
  ['day', DAY],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1],
] as const

/** Such as `14 days` or `1 day 1 hour`: the two largest units that are not 0, so parts of a smaller one are left out. */
export function durationText(seconds: number): string {
  const parts = units.flatMap(([name, length], n) => {
    const whole = n === 0 ? Math.floor(seconds / length) : Math.floor((seconds % (units[n - 1]?.[1] ?? 1)) / length)
    return whole === 0 ? [] : [`${whole} ${name}${whole === 1 ? '' : 's'}`]
  })
  return parts.slice(0, 2).join(' ') || '0 seconds'
}
