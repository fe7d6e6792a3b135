/** Finds out how a table says its times, where its header leaves a doubt: by which calendar it numbers weeks, and in which column. */
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Params } from '@nexus/kit/observation'
import { formatDay, parseDay } from '../../../../oracles/shared/calendar.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { readTime } from '../../../../oracles/sources/series/v3/times.ts'
import {
  findUnknownTime,
  NOT_STATED_WEEKS,
  prepare,
  UNUSED_WEEKS,
} from '../../../../oracles/sources/series/v6/prepare.ts'
import { WEEK_CALENDARS, WEEK_CHOICES, type WeekCalendar } from '../../../../oracles/sources/series/v6/weeks.ts'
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
 * Asks once for the calendar of a table's numbered weeks. Where nobody can be asked, a table that earlier releases read as ISO weeks stays
 * so, unless its rows speak against that; its back-test then warns.
 * @param settings those that find its rows, such as `value` and `time`
 * @returns the setting for the design; none for a table of dates. @throws NexusError `usage`, with the question
 */
export async function askForWeeks(
  bytes: Uint8Array,
  settings: Params,
  questions: Questions,
): Promise<{ weeks?: WeekCalendar }> {
  if (settings['weeks'] !== undefined) return { weeks: WEEKS_QUESTION.read(`${settings['weeks']}`) }
  let found: ReturnType<typeof prepare>['weeks']
  try {
    found = prepare(bytes, settings).weeks
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // Reading the history reports any other fault.
    return error.code === 'ambiguous-week' ? { weeks: await questions.ask(undefined, WEEKS_QUESTION) } : {}
  }
  if (!found?.calendar) return {}
  if (!found.isAssumed) return { weeks: found.calendar }
  try {
    return { weeks: await questions.ask(undefined, WEEKS_QUESTION) }
  } catch (error) {
    if (!(error instanceof NexusError) || skipsWeek53(found.days ?? [])) throw error
    return {}
  }
}

/** A table that goes from week 52 to week 1 where ISO 8601 has a week 53 counts by another calendar. @param days the first of each week */
function skipsWeek53(days: readonly string[]): boolean {
  const present = new Set(days)
  return [...new Set(days.map(day => day.slice(0, 4)))].some(year => {
    const first = parseDay(readTime(`${year}-W53`, null, 0)?.time ?? '')
    const has = (offset: number) => first !== null && present.has(formatDay(first + offset))
    return has(-7) && !has(0) && has(7)
  })
}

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
