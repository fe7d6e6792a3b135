/** Finds out how a table says its times, where its header leaves a doubt: by which calendar it numbers weeks, and in which column. */
import { inputError } from '@nexus/kit/errors'
import type { Params } from '@nexus/kit/observation'
import { plainName } from '@nexus/kit/tables/dialect'
import { tableText } from '../../../../oracles/shared/intake/table-text.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { bareName, DAYS_OF_YEAR, DEKADS, MONTHS, PENTADS } from '../../../../oracles/shared/table/names.ts'
import { openDocument } from '../../../../oracles/sources/series/v6/editable.ts'
import {
  findUnknownTime,
  NOT_STATED_WEEKS,
  prepare,
  UNUSED_WEEKS,
} from '../../../../oracles/sources/series/v6/prepare.ts'
import {
  findTimeFields,
  WEEK_CALENDARS,
  WEEK_CHOICES,
  type WeekCalendar,
} from '../../../../oracles/sources/series/v6/weeks.ts'
import type { Question, Questions } from '../design/questions.ts'

export const WEEKS_QUESTION: Question<WeekCalendar> = {
  flag: 'weeks=',
  text: `By which calendar does the table number its weeks? In some years the two are six days apart. Answer ${WEEK_CHOICES}:`,
  read(answer) {
    const word = answer.toLowerCase().replace(/^weeks=/, '')
    if (['iso', 'monday'].includes(word)) return 'iso'
    if (['mmwr', 'sunday'].includes(word)) return 'mmwr'
    throw inputError('usage', 'expected iso or mmwr')
  },
}

const ASSUMED =
  'The table numbers its weeks and names no calendar, so they count as ISO 8601 weeks, from Monday. MMWR weeks, as the CDC and PAHO count them, begin on Sunday, and up to six days later. Write "weeks": "iso" or "weeks": "mmwr" in "settings"'

const UNUSED =
  'The setting "weeks" has no effect, because the times are read as dates or months. If the table numbers its weeks, name those columns in "settings", as in "time": "year,week". Otherwise remove "weeks"'

/** @param understood what the reader has said of each table */
export function warnOfAssumedWeeks(understood: readonly string[]): string[] {
  const says = (words: string) => understood.some(text => text.includes(words))
  if (says(NOT_STATED_WEEKS)) return [ASSUMED]
  return says(UNUSED_WEEKS) && !Object.values(WEEK_CALENDARS).some(says) ? [UNUSED] : []
}

/**
 * Asks once for the calendar of a table's numbered periods.
 * @param settings those of the design
 * @returns the setting for the design; none for a table of dates. @throws NexusError `usage`, with the question
 */
export async function askForWeeks(
  bytes: Uint8Array,
  all: Params,
  questions: Questions,
): Promise<{ weeks?: WeekCalendar; step?: string }> {
  if (all['weeks'] !== undefined) return { weeks: WEEKS_QUESTION.read(`${all['weeks']}`) }
  const settings = Object.fromEntries(Object.entries(all).filter(([name]) => FIND_ROWS.includes(name)))
  let found: ReturnType<typeof prepare>['weeks']
  try {
    found = prepare(bytes, settings).weeks
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // Reading the history reports any other fault.
    return error.code === 'ambiguous-week' ? { weeks: await questions.ask(undefined, WEEKS_QUESTION) } : {}
  }
  if (found?.calendar)
    return { weeks: found.isAssumed ? await questions.ask(undefined, WEEKS_QUESTION) : found.calendar }
  const period = all['step'] === undefined ? findNumberedPeriod(bytes, settings) : null
  return period === null ? {} : questions.ask(undefined, periodQuestion(period))
}

const FIND_ROWS = ['value', 'rows', 'time', 'where']
const NAMES_MONTHS = /month|mm$|^ym$|date|datum|fecha|^data$/

/** Finds a time such as 202010 under a header that does not say whether it counts weeks or months. */
function findNumberedPeriod(bytes: Uint8Array, settings: Params): string | null {
  const said = settings['time'] === undefined ? null : `${settings['time']}`.split(',').map(plainName)
  if (said === null && settings['value'] === undefined) return null
  try {
    const { names, rows } = openDocument(tableText(bytes), {
      rows: `${settings['rows'] ?? ''}`,
      needed: said ?? [],
      isHeader: header => said !== null || findTimeFields(header) !== null,
    }).document
    const fields = said ?? findTimeFields(names) ?? []
    const name = bareName(fields.at(-1) ?? '')
    if (NAMES_MONTHS.test(name) || [...MONTHS, ...DAYS_OF_YEAR, ...DEKADS, ...PENTADS].includes(name)) return null
    const times = rows.map(row => fields.map(field => row.cell(field) ?? '').join(' ')).filter(time => /\d/.test(time))
    return times.every(time => /^(?:19|20)\d\d(?:[0-5]\d| [0-5]?\d)$/.test(time)) ? (times.at(-1) ?? null) : null
  } catch (error) {
    if (error instanceof Refusal) return null // reading the history reports it
    throw error
  }
}

const periodQuestion = (period: string): Question<{ weeks?: WeekCalendar; step?: string }> => ({
  flag: 'weeks= or step=',
  text: `Is the time ${period} a week or a month? Answer step=1month for months, or ${WEEK_CHOICES}:`,
  read(answer) {
    if (/^(?:step=)?1?months?$/i.test(answer)) return { step: '1month' }
    if (/^weeks?$/i.test(answer)) throw inputError('usage', `name the calendar of the weeks: ${WEEK_CHOICES}`)
    return { weeks: WEEKS_QUESTION.read(answer) }
  },
})

/** Asks for the column of times, if the table has its values and no column with a usual name of a time. @throws NexusError `usage` */
export async function askForTime(
  bytes: Uint8Array,
  settings: Params,
  questions: Questions,
): Promise<{ time?: string }> {
  let problem: Refusal | null
  try {
    problem = findUnknownTime(bytes, settings)
  } catch (error) {
    if (error instanceof Refusal) return {} // reading the history reports it
    throw error
  }
  if (problem === null) return {}
  const time = await questions.ask(undefined, {
    flag: 'time=',
    text: `${problem.message}. Which column has the times?`,
    read(answer) {
      if (answer === '') throw inputError('usage', 'expected the name of a column')
      return answer.replace(/^time=/, '')
    },
  })
  return { time }
}
