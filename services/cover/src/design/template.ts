import { indexText, type TermSheet } from '../sheet/schema.ts'

/** Each index is one text, as callers of the SDK expect. */
type PlainTermSheet = Omit<TermSheet, 'phases'> & {
  phases: (Omit<TermSheet['phases'][number], 'index'> & { index: string })[]
}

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
  /** The days for which it was made, such as those of a model's training. */
  season?: string
  /** The side on which it pays. */
  side: 'less' | 'more'
  /** A whole term sheet. Its phases have their own indexes, dates and payouts. */
  design?: PlainTermSheet
  /** The same with perils and named steps, for new designs. A released template's `design` keeps its form. */
  namedDesign?: TermSheet
}

export const templateDesigns = (design: TermSheet): Pick<Template, 'design' | 'namedDesign'> => ({
  design: { ...design, phases: design.phases.map(phase => ({ ...phase, index: indexText(phase.index) })) },
  ...(design.phases.some(({ index }) => typeof index !== 'string') && { namedDesign: design }),
})

export const wholeTemplate = (title: string, design: TermSheet): Template => ({
  title,
  index: 'expression',
  settings: {},
  needs: [],
  side: 'more',
  ...templateDesigns(design),
})

/** Warns of seasons for which a template was not made. @param seasons such as `03-01..04-30` */
export function seasonWarnings({ index, season }: Template, seasons: readonly string[]): string[] {
  const others = seasons.filter(one => one !== season).join(', ')
  if (others === '') return []
  if (season !== undefined) return [`The template was made for ${season}. Its index may mean nothing for ${others}`]
  return index === 'learned'
    ? [`The template does not say on which days its model was trained. Ask its author whether it holds for ${others}`]
    : []
}
