import { Refusal } from '@nexus/kit/refusal'
import type { Remedy } from '@nexus/kit/remedies'
import { findReadingQuestion } from '@nexus/kit/tables/ask-once'
import type { ListAnswers, Reading } from '@nexus/kit/tables/question'
import { SheetQuestion } from '@nexus/kit/tables/sheets'
import type { Column } from './columns.ts'

/** One thing that a list can say of a person, and where the file has it. */
export interface FieldChoice {
  column: Column
  /** Such as `ID` or `phone`. */
  label: string
  isRequired: boolean
  /** The header, if that is settled. */
  chosen: string | null
  /** The header that a form proposes. It counts only once the officer sends it back. */
  suggested?: string | undefined
  /** Headers that may be meant. */
  candidates: string[]
}

/** What the officer must say before a list can be imported. `about` names the field of the request that takes the answer, and `doubtful` the columns for `ignoreColumn`. */
export type ListQuestion = { code: string; message: string } & (
  | {
      about: 'columns'
      headers: { name: string; samples: string[] }[]
      fields: FieldChoice[]
      doubtful?: string[] | undefined
      /** The answers that would take the list, and how it would then be read. */
      proposal?: { answers: ListAnswers; reading: Reading } | undefined
    }
  | { about: 'encoding' | 'decimalMark' | 'sheet'; choices: string[] }
  | { about: 'meaning'; column: Column }
  | { about: 'purpose'; purpose: string; import: number; people: number }
)

/** A refusal that an answer ends. Only `question` has cells of the list, so the error can be logged. */
export class Question extends Refusal {
  readonly #question: ListQuestion

  /** @param advice what the officer can change in the file. It follows the question's message, before the remedies */
  constructor(question: ListQuestion, remedies: readonly Remedy[], advice = '', details: Refusal['details'] = {}) {
    super(question.code, `${question.message}${advice}`, details, { remedies })
    this.#question = question
  }

  get question(): ListQuestion {
    return this.#question
  }
}

/** Returns what an error asks of the officer, or null. If one confirmation would take the list, the question has the whole reading. */
export function findQuestion(error: unknown): ListQuestion | null {
  if (error instanceof Question || error instanceof SheetQuestion) return error.question
  const asked = findReadingQuestion(error)
  if (!asked)
    return error instanceof Refusal && error.cause instanceof Question && error.code === error.cause.code
      ? { ...error.cause.question, message: error.message }
      : null
  const questions = asked.doubts.flatMap(doubt => findQuestion(doubt) ?? [])
  const [first = null] = questions
  const { proposed: answers, reading } = asked
  if (first?.about !== 'columns' || !reading) return first
  const fields = first.fields.map(one => ({ ...one, suggested: answers.columns?.[one.column] ?? one.suggested }))
  const message = questions.map(one => one.message).join('. ')
  return { ...first, message, fields, proposal: { answers, reading } }
}
