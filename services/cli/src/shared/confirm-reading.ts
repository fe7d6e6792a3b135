/** Shows a doubtful table's whole reading on a terminal, where the person corrects and confirms it. */
import { createInterface } from 'node:readline/promises'
import { printable } from '@nexus/kit/printable'
import { mergeAnswers } from '@nexus/kit/tables/answers'
import type { ReadingQuestion } from '@nexus/kit/tables/ask-once'
import { chooseGroup, groupText, listReadingFacts } from '@nexus/kit/tables/describe'
import type { ListAnswers, Reading } from '@nexus/kit/tables/question'
import type { Fields } from './fields.ts'
import type { Invocation } from './invocation.ts'
import { answerFlags, toOptions } from './reading-flags.ts'

/** More groups that are only shown would push the doubts off the screen. */
const MAX_SHOWN = 12

function listGroups({ groups }: Reading) {
  const doubtful = groups.filter(({ isDoubtful }) => isDoubtful)
  return groups.slice(0, doubtful.length + MAX_SHOWN)
}

/** Returns the columns, the numbered groups and the sums. */
export function readingText(reading: Reading): string {
  const columns = reading.columns.map(
    ({ name, field, sample }) =>
      `  ${(field ?? 'not read').padEnd(12)} ${printable(name)}${sample && ` (${printable(sample)})`}`,
  )
  const groups = listGroups(reading).map((group, n) => {
    const state = `${group.counts ? 'counts' : 'DOES NOT COUNT'}${group.isDoubtful ? ': check it' : ''}`
    return `  ${n + 1}. ${groupText(group, reading.currency)}, ${state}`
  })
  return [
    'Columns:',
    ...columns,
    ...(groups.length > 0 ? ['Groups:', ...groups] : []),
    ...listReadingFacts(reading),
  ].join('\n')
}

const PROMPT =
  "Type y to confirm, a group's number to switch it, or FIELD=HEADER to choose a column. Anything else stops: "

/** @returns the confirmed answers, or null if the person stops */
async function askAnswers({ doubts, proposed }: ReadingQuestion, reading: Reading): Promise<ListAnswers | null> {
  const say = (text: string) => process.stderr.write(`${text}\n`)
  const groups = listGroups(reading).map(group => ({ ...group }))
  let answers = proposed
  say([...doubts.flatMap(({ message }) => message.split('\n').map(printable)), readingText(reading)].join('\n'))
  const terminal = createInterface({ input: process.stdin, output: process.stderr, prompt: PROMPT })
  terminal.prompt()
  try {
    for await (const line of terminal) {
      const typed = line.trim()
      const group = /^\d+$/.test(typed) ? groups[Number(typed) - 1] : undefined
      const [, field = '', header] = /^([^=]+)=(.*)$/.exec(typed) ?? []
      if (/^y(es)?$/i.test(typed)) return answers
      if (group) {
        group.counts = !group.counts
        answers = mergeAnswers(answers, chooseGroup(group, group.counts))
        say(`${groupText(group, reading.currency)}, now ${group.counts ? 'counts' : 'does not count'}`)
      } else if (header !== undefined) {
        const name = field.trim() === 'id' ? 'person' : field.trim()
        const isKnown = reading.fields.includes(name)
        if (isKnown) answers = mergeAnswers(answers, { columns: { [name]: header.trim() } })
        say(
          isKnown
            ? `The ${name} is now ${header.trim() || 'in no column'}`
            : `The fields are ${reading.fields.join(', ')}`,
        )
      } else return null
      terminal.prompt()
    }
    return null
  } finally {
    terminal.close()
  }
}

/** Returns the command's input with the person's answers, or null if she gives none. */
export async function confirmReading(
  question: ReadingQuestion,
  { input, options }: { input: Invocation['input']; options: Fields },
) {
  const answers = question.reading && (await askAnswers(question, question.reading))
  if (!answers) return null
  process.stderr.write(`A script gives this answer as ${printable(answerFlags(answers))}\n`)
  const changed = Object.entries(toOptions(answers)).map(([key, words]) => {
    const field = options[key]
    const values = words.map(word => field?.parse(word, key))
    return [key, field?.kind === 'repeated' ? [...[input[key] ?? []].flat(1), ...values] : values[0]]
  })
  return { ...input, ...Object.fromEntries(changed) }
}
