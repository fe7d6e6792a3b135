import { inputError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import type { Attributes, GridMetadata } from './grid.ts'

const SECONDS: Readonly<Record<string, number>> = {
  second: 1,
  sec: 1,
  s: 1,
  minute: 60,
  min: 60,
  hour: 3600,
  h: 3600,
  hr: 3600,
  day: 86_400,
  d: 86_400,
}

const SINCE =
  /^(\w+?)s? since (\d{1,4})-(\d{1,2})-(\d{1,2})(?:[T ]+(\d{1,2})(?::(\d{1,2})(?::(\d{1,2})(?:\.\d*)?)?)?)? *(?:Z|UTC|GMT|([+-]?)(\d{1,2})(?::?(\d\d))?)?$/i

/** Any year without a 29 February. */
const COMMON_YEAR = 2001

/**
 * Reads times such as `days since 1980-01-01`, in the usual calendar or in that of 365 days. Null if the variable has no such unit.
 * @throws NexusError `bad-grid`
 */
export async function readTimeAxis(
  file: { variables: readonly { name: string }[]; values(name: string): Promise<readonly number[]> },
  { name, attributes }: { name: string; attributes: Attributes },
): Promise<({ times: readonly number[] } & Pick<GridMetadata, 'bounds' | 'isNoLeap'>) | null> {
  const calendar = String(attributes['calendar'] ?? 'standard').toLowerCase()
  const isNoLeap = calendar === 'noleap' || calendar === '365_day'
  if (!isNoLeap && !['standard', 'gregorian', 'proleptic_gregorian'].includes(calendar))
    throw inputError(
      'bad-grid',
      `its times are in the calendar "${calendar}", whose days are no real dates: convert it to the standard calendar first, such as with xarray's convert_calendar`,
    )
  const [, unit = '', ...parts] = SINCE.exec(String(attributes['units'] ?? '').trim()) ?? []
  const size = SECONDS[unit.toLowerCase()]
  if (size === undefined) return null
  const [year = 0, month = 1, day = 1, hours = 0, minutes = 0, seconds = 0, , zoneHours = 0, zoneMinutes = 0] =
    parts.map(part => Number(part ?? 0))
  const zone = (parts[6] === '-' ? -1 : 1) * (60 * zoneHours + zoneMinutes)
  const sinceMidnight = ((60 * hours + minutes - zone) * 60 + seconds) * 1000
  const isJulian = calendar !== 'proleptic_gregorian' && 10_000 * year + 100 * month + day < 1582_10_15
  const toMs = (value: number): number => {
    // fractions of a day in 32 bits are not exact to the second
    const elapsed = sinceMidnight + Math.round((value * size) / 60) * 60_000
    if (!Number.isFinite(elapsed)) throw inputError('bad-grid', `one of its times is missing`)
    if (!isNoLeap) return utc(year, month, day + (isJulian ? julianLag(year, month) : 0)) + elapsed
    const inYears = utc(COMMON_YEAR, month, day) - utc(COMMON_YEAR, 1, 1) + elapsed
    const years = Math.floor(inYears / (365 * DAY_MS))
    return new Date(utc(COMMON_YEAR, 1, 1) + inYears - years * 365 * DAY_MS).setUTCFullYear(year + years)
  }
  const times = (await file.values(name)).map(toMs)
  const boundsName = file.variables.find(one => one.name === attributes['bounds'])?.name
  const ends = boundsName === undefined ? [] : await file.values(boundsName)
  // a day before a 29 February that the calendar lacks is one day long
  const boundsAt = (n: number) => {
    const [start = 0, end = 0] = [ends[2 * n], ends[2 * n + 1]]
    return [toMs(start), toMs(start) + Math.round(((end - start) * size) / 60) * 60_000] as const
  }
  const bounds = ends.length === 2 * times.length ? times.map((_, n) => boundsAt(n)) : null
  return { times, bounds, isNoLeap }
}

/** `Date.UTC` takes the year 1 for 1901. */
const utc = (year: number, month: number, day: number): number => new Date(0).setUTCFullYear(year, month - 1, day)

/** The standard calendar is Julian before October 1582. So many days later is the same date in the Gregorian one. */
function julianLag(year: number, month: number): number {
  const from = month <= 2 ? year - 1 : year
  return Math.floor(from / 100) - Math.floor(from / 400) - 2
}
