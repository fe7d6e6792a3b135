/** Spells the answers about a table as options of a command. */
import type { ListAnswers } from '@nexus/kit/tables/question'
import { flagName } from './fields.ts'

/** A table's text stays text in a shell. */
export const quoteWord = (text: string): string =>
  /["$`\\!]/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`

/** Returns the words of each option that has some. */
export function toOptions({ columns = {}, ...answers }: ListAnswers): Record<string, string[]> {
  const column = Object.entries(columns).map(([field, header]) => `${field === 'person' ? 'id' : field}=${header}`)
  const options = Object.entries({ column, ...answers }).map(([key, words]): [string, string[]] => [
    key,
    [words ?? []].flat(),
  ])
  return Object.fromEntries(options.filter(([, words]) => words.length > 0))
}

export const answerFlags = (answers: ListAnswers): string =>
  Object.entries(toOptions(answers))
    .flatMap(([key, words]) => words.map(word => `${flagName(key)} ${quoteWord(word)}`))
    .join(' ')
