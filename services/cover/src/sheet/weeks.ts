/** Finds out by which calendar a table numbers its weeks, and writes it into a new design. */
import { inputError } from '@nexus/kit/errors'
import { WEEK_CHOICES, type WeekCalendar } from '../../../../oracles/sources/series/v6/weeks.ts'
import type { Question } from '../design/questions.ts'

export const WEEKS_QUESTION: Question<WeekCalendar> = {
  flag: 'weeks=',
  text: `The table numbers its weeks. By which calendar? In some years they are six days apart. Answer ${WEEK_CHOICES}:`,
  read(answer) {
    const word = answer.toLowerCase().replace(/^weeks=/, '')
    if (['iso', 'monday'].includes(word)) return 'iso'
    if (['mmwr', 'sunday'].includes(word)) return 'mmwr'
    throw inputError('usage', 'expected iso or mmwr')
  },
}
