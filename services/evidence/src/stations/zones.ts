import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { parseOffset } from './timestamps.ts'

/**
 * Gives the seconds by which a logger's clock was ahead of UTC when it showed a time.
 * @param local that time, as if it were UTC
 * @param after the reading before, in unix seconds. It settles the hour that comes twice in autumn
 */
export type Zone = (local: number, after?: number) => number

export const isNamedZone = (text: string): boolean => text.includes('/')

/** Reads `UTC`, `+03:00` or `Europe/Berlin`. Abbreviations such as `CST` can mean several zones. @throws NexusError `bad-zone` */
export function parseZone(text: string): Zone {
  try {
    if (isNamedZone(text)) return namedZone(text)
    const offset = parseOffset(text)
    return () => offset
  } catch (cause) {
    const message = `invalid time zone "${text}": give --zone as UTC, an offset such as +03:00, or a name such as Africa/Nairobi`
    throw inputError('bad-zone', message, { text }, cause)
  }
}

export function isZone(text: string): boolean {
  try {
    parseZone(text)
    return true
  } catch {
    return false
  }
}

/** Abbreviations that stand for one offset all year. Others, such as CST, IST or CET, have several meanings or a summer time. */
const ABBREVIATIONS = new Map(
  Object.entries({
    '+00:00': 'UTC GMT UT',
    '+01:00': 'WAT',
    '+02:00': 'CAT SAST',
    '+03:00': 'EAT MSK',
    '+05:00': 'PKT',
    '+05:45': 'NPT',
    '+07:00': 'ICT WIB',
    '+08:00': 'HKT SGT PHT MYT WITA AWST',
    '+09:00': 'JST KST WIT',
    '-03:00': 'BRT ART',
    '-04:00': 'BOT',
    '-05:00': 'COT PET',
  }).flatMap(([offset, names]) => names.split(' ').map(name => [name, offset] as const)),
)
const IN_BRACKETS = /[([]([A-Z]{1,4}T(?:\/[A-Z]{1,4}T)?)[)\]]/
const AMBIGUOUS = /^(?:[ACEMP][SD]T|[CEW]ES?T|MES?Z|[BI]ST|(?:A[CEK]|NZ)[SD]T)$/

/** The offset that an abbreviation stands for, if there is only one. */
export const offsetOfAbbreviation = (abbreviation: string): string | undefined => ABBREVIATIONS.get(abbreviation)

/** Finds a zone's abbreviation in the name of a column. */
export const abbreviationIn = (name: string): string | undefined =>
  IN_BRACKETS.exec(name)?.[1] ??
  name
    .toUpperCase()
    .split(/[^\p{L}]+/u)
    .find(
      word =>
        ABBREVIATIONS.has(word) ||
        (AMBIGUOUS.test(word) && (name.includes(word) || name.includes(`(${word.toLowerCase()})`))),
    )

function namedZone(timeZone: string): Zone {
  const format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' })
  const offsetAt = (at: number) => parseOffset(/GMT([+-]\d\d:\d\d)/.exec(format.format(at * 1_000))?.[1] ?? 'UTC')
  let known = { day: Number.NaN, earlier: 0, later: 0 }
  return (local, after = Number.NEGATIVE_INFINITY) => {
    const day = Math.floor(local / DAY)
    if (day !== known.day) known = { day, earlier: offsetAt((day - 1) * DAY), later: offsetAt((day + 2) * DAY) }
    if (known.earlier === known.later) return known.earlier
    const fitting = [known.earlier, known.later].filter(offset => offsetAt(local - offset) === offset)
    return fitting.find(offset => local - offset > after) ?? fitting[0] ?? known.earlier
  }
}
