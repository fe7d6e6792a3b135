/** The length of a step, by the words in the name of a map. */

/** Hours, seasons and years, which no table has. */
const OTHER = 0

/** Words stand between other characters than letters. IMERG has `3B-MO`, `3B-DAY` and `3B-HHR`. */
const LENGTHS: readonly (readonly [pattern: string, days: number])[] = [
  ['daily|days?|journalier|diari[ao]', 1],
  ['pentad(?:s|al|e)?', 5],
  ['week(?:s|ly)?', 7],
  ['de[kc]ad(?:s|al|e)?', 10],
  ['mo|mon|month(?:s|ly)?|mensu[ae]l', 30],
  ['hhr|(?<=\\d)(?:min|h)|hr|hour(?:s|ly)?|season(?:s|al)?|annual|year(?:s|ly)?', OTHER],
]
const word = (pattern: string) => new RegExp(`(?<![a-z])(?:${pattern})(?![a-z])`, 'gi')
/** Such as `7day`, but not the version in `v3_monthly`. */
const COUNTED = /(?<![\dv]|v\d\.)([1-9]\d?)[-_ ]?(day|month)(?:s|ly)?(?![a-z])/gi
/** The unit `mm_day` says nothing of the step. */
const RATE = /mm[-_ ]?(?:per[-_ ]?)?(?:day|hr|hour|month)/gi

/**
 * In days, 30 for a month. Null if the name has no such word, and `unclear` if it has several, or a length that cannot be read.
 * @param name without its date
 */
export function daysInName(name: string): number | 'unclear' | null {
  const found = new Set<number>()
  const rest = name.replace(RATE, ' ').replace(COUNTED, (_, count: string, unit: string) => {
    found.add(/day/i.test(unit) ? Number(count) : count === '1' ? 30 : OTHER)
    return ' '
  })
  for (const [pattern, days] of LENGTHS) if (word(pattern).test(rest)) found.add(days)
  const [days = null] = found
  return found.size > 1 || days === OTHER ? 'unclear' : days
}
