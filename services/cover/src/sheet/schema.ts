/** The fields that make a design a term sheet. */
import type { Params } from '@nexus/kit/observation'
import { z } from 'zod'
import { LANGUAGES } from './language.ts'

export const EXPRESSION = 'expression'

/** The public document of an offer has no room for more. */
export const MAX_PHASES = 12

export const words = z
  .union([z.string(), z.number()])
  .transform(value => `${value}`.trim())
  .refine(text => text !== '', 'a text that is not empty')
export const ruleSchema = z.union(
  [words, z.record(z.string(), words)],
  'a rule such as { "60 mm": "0 %", "20 mm": "100 %" }',
)
export const settingsSchema = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]))

export const phaseSchema = z.strictObject({
  name: words.optional(),
  season: words,
  index: words.optional(),
  decimals: z.int().min(0).max(9).optional(),
  pays: ruleSchema.optional(),
  limit: words.optional(),
  early: z.boolean().optional(),
  tolerance: words.optional(),
})

export const variableSchema = z.strictObject({
  quantity: words.optional(),
  unit: words.optional(),
  calendar: words.optional(),
  holidays: words.optional(),
  min: words.optional(),
  max: words.optional(),
  column: words.optional(),
  format: words.optional(),
  settings: settingsSchema.optional(),
})
export type Variable = z.infer<typeof variableSchema>

export const variablesSchema = z.record(z.string(), variableSchema)

export const gapsSchema = z.strictObject({
  maxFilled: z.int().min(0).max(366).optional(),
  waitDays: z.int().min(1).max(150).optional(),
})

export const languageSchema = z.enum(LANGUAGES)

/** A whole design without its place and data. It can name no file, because a stranger may have written it. */
export const termSheetSchema = z.strictObject({
  limit: words,
  combine: words.optional(),
  variables: variablesSchema.optional(),
  gaps: gapsSchema.optional(),
  phases: z
    .array(phaseSchema.extend({ index: words, pays: ruleSchema }))
    .min(1)
    .max(MAX_PHASES),
})
export type TermSheet = z.infer<typeof termSheetSchema>

/** What a term sheet has beside the fields of any design. */
export interface Sheet {
  /** Those that its phases use, with their defaults. */
  variables: Readonly<Record<string, Variable>>
  gaps: z.infer<typeof gapsSchema>
  language: z.infer<typeof languageSchema>
}

/** No name of a model has a bracket. */
export const isExpression = (index: unknown): boolean => typeof index === 'string' && index.includes('(')

/** Whether the model `expression` computes a design. */
export const isSheet = (design: {
  index?: unknown
  variables?: unknown
  gaps?: unknown
  phases?: readonly { index?: unknown }[] | undefined
}): boolean =>
  design.variables !== undefined ||
  design.gaps !== undefined ||
  isExpression(design.index) ||
  (design.phases ?? []).some(({ index }) => index !== undefined)

/** How a variable is read from a table. */
export interface Reader {
  adapter: string
  options: Params
}

/** A phase of a past season that had gaps, and the step that decided it. */
export interface GapResult {
  year: number
  phase: number
  step: 'certain' | 'fallback' | 'filled' | 'lowest' | 'refund'
}
