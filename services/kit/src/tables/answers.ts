/** The answers that a list's refusal can ask for, for pages that offer them in place of options. */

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
