/** What a person is shown of a doubtful table, and what she can answer. Remedies carry both. */

export interface ListAnswers {
  /** The sheet of a workbook, if several have a list. */
  sheet?: string | undefined
  /** That of a text file, such as `windows-1256`. The default is UTF-8. */
  encoding?: string | undefined
  /** The header of each field that the person has chosen. An empty one says that the list has no such column. */
  columns?: Readonly<Partial<Record<string, string>>> | undefined
  /** What stands before the decimals of amounts, if the list leaves that open. */
  decimalMark?: '.' | ',' | undefined
  /** The columns whose values in this file are harmless. An empty name takes earlier answers back. */
  ignoreColumn?: readonly string[] | undefined
  /** The groups of rows that count, each as `nameRows` spells it. */
  includeRows?: readonly string[] | undefined
  /** The groups of rows that do not count. */
  excludeRows?: readonly string[] | undefined
}

/** Rows that something sets apart from the others. */
export interface Group {
  /** Its name in an answer, such as `Status=Ready` or `(crossed out)`. */
  rows: string
  /** The first of its lines, such as `3, 7-9`. */
  lines: string
  count: number
  sum: string | null
  /** Whether a person must say if it counts. The others are only shown. */
  isDoubtful: boolean
  /** False if it is left out, or held. */
  counts: boolean
}

export interface Reading {
  headerLine: number
  /** The lines below the header that are no rows. */
  skippedLines: string
  /** Each column with the field that is read from it, and its first cell. */
  columns: { name: string; field: string | null; sample: string }[]
  /** The fields for which a person can choose a column. */
  fields: string[]
  currency: string | null
  /** The rows that count, and the sum of their amounts as the file has them. */
  count: number
  sum: string | null
  leftOut: { count: number; sum: string | null }
  /** The table's own last total. */
  total: string | null
  groups: Group[]
  /** The proposed answers that would let held rows count. */
  pending: ListAnswers
}
