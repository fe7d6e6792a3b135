/** The answers that a list's refusal can ask for, for pages that offer them in place of options. */
import { USUAL_ENCODINGS } from './text.ts'

export interface ListAnswers {
  /** The sheet of a workbook, if several have a list. */
  sheet?: string | undefined
  /** That of a text file, such as `windows-1256`. The default is UTF-8. */
  encoding?: string | undefined
  /** The columns that are harmless, although they look like a status, a remark or a column that is read. */
  ignoreColumn?: readonly string[] | undefined
}

/** Where answers about columns are kept, by the header of their table. */
export interface KeptAnswers {
  get(header: string): readonly string[] | undefined
  set(header: string, columns: readonly string[]): unknown
}

/** A refusal's message without the options that answer it. */
export const withoutOptions = (message: string): string =>
  message
    .replace(/;\nif [\w ]+ harmless, add --ignore-column .*$/s, '')
    .replace(/: choose one of .* with --sheet, or save it as a file of its own/s, '')
    .replace(', or give --encoding', '')

/** The sheets and encodings among which to choose, and the columns that can be called harmless. All are empty for other errors. */
export function readChoices(error: unknown): Record<'sheets' | 'encodings' | 'columns', readonly string[]> {
  const { sheets, columns, problem } = Object(Object(error).details)
  const split = (text: unknown) => (typeof text === 'string' ? text.split('\n') : [])
  const isUndecodable = typeof problem === 'string' && `${Object(error).message}`.includes('--encoding')
  return { sheets: split(sheets), encodings: isUndecodable ? USUAL_ENCODINGS : [], columns: split(columns) }
}
