import { Refusal } from '@nexus/kit/refusal'
import type { Remedy } from '@nexus/kit/remedies'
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
