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

export const stepSchema = z.strictObject({
  name: words,
  formula: words,
  unit: z.string().optional(),
  says: z.string().optional(),
})
export type WrittenStep = z.infer<typeof stepSchema>

export const indexSchema = z.union(
  [words, z.array(stepSchema).min(1)],
  'an expression, or steps such as [{ "name": "total", "formula": "sum(rain)", "unit": "mm", "says": "We add up the rain." }]',
)

/** A step's name as formulas write it. */
export const stepName = ({ name }: Pick<WrittenStep, 'name'>): string => name.normalize().trim().replace(/\s+/g, '_')

export const stepText = (step: WrittenStep): string => `${stepName(step)} = ${step.formula.normalize()}; `

/** Steps as one expression. The last is the index. */
export const indexText = (index: string | readonly WrittenStep[]): string =>
  typeof index === 'string' ? index : index.map(stepText).join('') + stepName(index.at(-1) ?? { name: '' })

export const utcOffsetSchema = z
  .string()
  .regex(/^[+-](?:(?:0\d|1[0-3]):[0-5]\d|14:00)$/, 'an offset from UTC, such as "+05:30"')

export const phaseSchema = z.strictObject({
  name: words.optional(),
  season: words,
  peril: words.optional(),
  index: indexSchema.optional(),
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
  /** Raises the default to so many, where the history has five seasons. `maxFilled` goes before it. */
  minFilled: z.int().min(1).max(366).optional(),
  /** Raises the default to this share of each season's values, rounded down. `maxFilled` goes before it. */
  filledPercent: z.int().min(1).max(49).optional(),
  /** What a filled value counts as. Default: the long-term mean of its date. */
  fill: z.enum(['mean', 'trigger']).optional(),
  waitDays: z.int().min(1).max(150).optional(),
})

export const languageSchema = z.enum(LANGUAGES)

/** A whole design without its place and data. It can name no file, because a stranger may have written it. */
export const termSheetSchema = z.strictObject({
  limit: words,
  peril: words.optional(),
  utcOffset: utcOffsetSchema.optional(),
  combine: words.optional(),
  variables: variablesSchema.optional(),
  gaps: gapsSchema.optional(),
  phases: z
    .array(phaseSchema.extend({ index: indexSchema, pays: ruleSchema }))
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
export const isExpression = (index: unknown): boolean =>
  Array.isArray(index) || (typeof index === 'string' && index.includes('('))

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
  /** Its design fills gaps with the trigger, and not with long-term means. */
  isByTrigger?: boolean
}
