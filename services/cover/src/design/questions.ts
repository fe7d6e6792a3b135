import { inputError } from '@nexus/kit/errors'

/** One thing that only the user knows. */
export interface Question<T> {
  /** The option that answers it. */
  flag: string
  text: string
  /** @throws NexusError for an answer that is of no use */
  read: (answer: string) => T
}

export interface Questions {
  /** The value of the option, else the user's answer. */
  ask<T>(given: string | undefined, question: Question<T>): Promise<T>
  close(): void
}

/** Stands in where nobody can be asked: a question without its option is refused. */
export const NO_QUESTIONS: Questions = {
  async ask(given, { flag, text, read }) {
    if (given === undefined) throw inputError('usage', `${flag} is missing: ${text}`)
    return read(given)
  },
  close() {},
}
