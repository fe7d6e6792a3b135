import { readPlan } from '@nexus/cover/plan/read'
import type { Plan } from '@nexus/cover/plan/schema'
import { inputError } from '@nexus/kit/errors'
import type { DateOrder } from '@nexus/kit/tables/dates'
import { parseDay } from '../../../../oracles/shared/calendar.ts'
import { optional } from '../shared/fields.ts'
import { readDocument } from '../shared/files.ts'

/** By the text, so that a plan with a slip in its JSON is still told what is wrong with it. */
export const isForResults = (text: string): boolean => /"kind"\s*:\s*"results"/.test(text)

/** An early-action plan. */
export async function planIn(file: string): Promise<Plan> {
  const text = await readDocument(file)
  if (!isForResults(text)) return readPlan(text, file)
  throw inputError('usage', `${file} is a plan for results: use nexus plan check, fund or report`)
}

export const datesOption = optional(
  'order',
  'how the floods are dated, if 01/08/2024 can be both: dmy or mdy',
  (text): DateOrder => {
    if (text === 'dmy' || text === 'mdy') return text
    throw inputError('usage', `--dates: "${text}" is neither dmy (day first) nor mdy (month first)`)
  },
)

/** The number of a day. @throws NexusError `usage` */
export function dayOf(flag: string, text: string): number {
  const day = parseDay(text)
  if (day === null) throw inputError('usage', `${flag}: "${text}" is not a day such as 2027-06-01`)
  return day
}
