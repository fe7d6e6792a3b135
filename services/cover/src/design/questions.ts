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

const missingText = ({ flag, text }: Omit<Question<unknown>, 'read'>): string => `${flag} is missing: ${text}`

/** Names all open questions in one message, where nobody can be asked. @throws NexusError `usage` */
export function requireAnswers(questions: Questions, open: readonly Omit<Question<unknown>, 'read'>[]): void {
  if (questions === NO_QUESTIONS && open.length > 0) throw inputError('usage', open.map(missingText).join('\n'))
}

/** Stands in where nobody can be asked: a question without its option is refused. */
export const NO_QUESTIONS: Questions = {
  async ask(given, { flag, text, read }) {
    if (given === undefined) throw inputError('usage', missingText({ flag, text }))
    return read(given)
  },
  close() {},
}
