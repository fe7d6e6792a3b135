/** Settles what a new design must say about its table before anything is priced on it. */
import { NexusError } from '@nexus/kit/errors'
import { isUnreadCell } from '../backtest/history/unread-cells.ts'
import type { Study } from '../backtest/study.ts'
import { NO_QUESTIONS, type Questions } from '../design/questions.ts'
import type { WrittenDesign } from '../design/schema.ts'
import { flagsQuestion, listUnreadFlags } from './flags.ts'
import type { Past } from './past.ts'
import { askForWeeks } from './weeks.ts'

/**
 * Refuses a table whose calendar the design leaves open. `nexus cover new` has asked before it suggests a payout.
 * @throws NexusError `usage`, with the question
 */
export async function requireCalendarSaid(design: WrittenDesign, bytes: Uint8Array) {
  if (!isCalendarStated(design)) await askForWeeks(bytes, design.settings ?? {}, NO_QUESTIONS)
}

/** Whether one of its variables names the calendar in its own settings. */
export const isCalendarStated = ({ variables = {} }: WrittenDesign): boolean =>
  Object.values(variables).some(one => (one.settings?.['weeks'] ?? one.settings?.['step']) !== undefined)

/** Asks which flags of a table are good. @returns the design with the answers. @throws NexusError `usage`, with the question */
export async function askForFlags(
  design: WrittenDesign,
  { bytes }: Pick<Study, 'bytes'>,
  parts: Past['parts'],
  questions: Questions = NO_QUESTIONS,
): Promise<WrittenDesign> {
  const conditions: string[] = []
  for (const column of listUnreadFlags(bytes, parts))
    conditions.push(await questions.ask(undefined, flagsQuestion(column)))
  if (conditions.length === 0) return design
  const missingIf = [design.settings?.['missingIf'] ?? [], conditions].flat().join('; ')
  return { ...design, settings: { ...design.settings, missingIf } }
}

/** An open question, or a cell that cannot be read, holds for every model, so no other one may be tried. */
export const isUnanswered = (error: unknown): boolean =>
  (error instanceof NexusError && error.code === 'usage') || isUnreadCell(error)
