/** What the commands share that read a list of people with accounts. */
import { inputError } from '@nexus/kit/errors'
import { printWarning } from '@nexus/kit/tables/list'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import { repeated } from './fields.ts'
import { terminalQuestions } from './questions.ts'

export const ignoreColumnOption = {
  ignoreColumn: repeated(
    'name',
    'Column that looks like a status, such as "deceased", and means something else; can be repeated',
  ),
}

/** Prints a list's warnings. In a terminal, an unknown status is a question instead. @throws NexusError `unknown-status` */
export async function settleWarnings(
  warnings: readonly ListWarning[],
  input = process.stdin,
  output: NodeJS.WriteStream = process.stderr,
): Promise<void> {
  const doubts = input.isTTY ? warnings.filter(({ code }) => code === 'unknown-status') : []
  for (const warning of warnings) if (!doubts.includes(warning)) printWarning(warning)
  if (doubts.length === 0) return
  const questions = terminalQuestions(input, output)
  try {
    for (const { message } of doubts) {
      const text = `${message}. Is that right (yes or no)?`
      const isRight = await questions.ask(undefined, {
        flag: '--ignore-column',
        text,
        read: answer => /^y(es)?$/i.test(answer),
      })
      if (!isRight) throw inputError('unknown-status', `${message}. Remove those that must not count, and try again`)
    }
  } finally {
    questions.close()
  }
}

/** Reads a list, and settles its warnings. */
export async function readAsking<T>(read: (onWarning: (warning: ListWarning) => void) => T): Promise<T> {
  const warnings: ListWarning[] = []
  const result = read(warning => warnings.push(warning))
  await settleWarnings(warnings)
  return result
}
