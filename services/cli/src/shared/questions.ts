import { createInterface } from 'node:readline/promises'
import { NO_QUESTIONS, type Questions } from '@nexus/cover/design/questions'
import { NexusError } from '@nexus/kit/errors'

export type { Questions }

/** Asks on the terminal until the answer is of use. Without a terminal, an option that is missing is an error. */
export function terminalQuestions(input: NodeJS.ReadStream, output: NodeJS.WriteStream): Questions {
  if (!input.isTTY) return NO_QUESTIONS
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
