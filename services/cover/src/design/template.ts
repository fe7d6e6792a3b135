import type { TermSheet } from '../sheet/schema.ts'

/** A peril, and the index that measures it. */
export interface Template {
  title: string
  /** As a design names it. */
  index: string
  settings: Readonly<Record<string, string | number>>
  /** Settings that only the user knows. */
  needs: readonly string[]
  /** What it needs of a named source. */
  variable?: string
  /** The side on which it pays. */
  side: 'less' | 'more'
  /** A whole term sheet. Its phases have their own indexes, dates and payouts. */
  design?: TermSheet
}

export const wholeTemplate = (title: string, design: TermSheet): Template => ({
  title,
  index: 'expression',
  settings: {},
  needs: [],
  side: 'more',
  design,
})
