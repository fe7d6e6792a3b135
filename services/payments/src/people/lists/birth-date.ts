import { readDate } from '@nexus/kit/tables/dates'
import { formatDay } from '@nexus/kit/tables/days'

const EXCEL_1970 = 25_569

/**
 * As much of a date of birth as is certain: `1980-05-17`, or `1980` for `03/04/1980`, whose day and month may be either way round. Empty if it cannot be
 * read, which keeps nobody from being paid: a sanctions service then compares the name alone.
 */
export function readBirthDate(text: string): string {
  if (text === '' || /^(19|20)\d\d$/.test(text)) return text
  // A date that lost its format in Excel counts days. Those before 1927 would look like years.
  if (/^[1-5]\d{4}$/.test(text)) return formatDay(Number(text) - EXCEL_1970)
  const readings = (['dmy', 'mdy'] as const).flatMap(order => {
    const date = readDate(text, order)
    if (date === null) return []
    return date.kind === 'day' ? formatDay(date.position) : `${Math.floor(date.position / 12)}`
  })
  const [first = '', other] = new Set(readings)
  if (!/^(19|20)\d\d/.test(first)) return ''
  return other === undefined ? first : first.slice(0, 4)
}
