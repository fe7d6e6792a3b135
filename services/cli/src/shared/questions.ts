import { createInterface } from 'node:readline/promises'
import { inputError, NexusError } from '@nexus/kit/errors'

/** One thing that a command has to know. */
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

/** Asks on the terminal until the answer is of use. Without a terminal, an option that is missing is an error. */
export function terminalQuestions(input: NodeJS.ReadStream, output: NodeJS.WriteStream): Questions {
  if (!input.isTTY)
    return {
      async ask(given, { flag, text, read }) {
        if (given === undefined) throw inputError('usage', `${flag} is missing: ${text}`)
        return read(given)
      },
      close() {},
    }
  const terminal = createInterface({ input, output })
  return {
    async ask(given, { text, read }) {
      if (given !== undefined) return read(given)
      for (;;)
        try {
          return read((await terminal.question(`${text} `)).trim())
        } catch (error) {
          if (!(error instanceof NexusError)) throw error
          output.write(`${error.message}\n`)
        }
    },
    close: () => terminal.close(),
  }
}
