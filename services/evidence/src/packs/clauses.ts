/** The format of a clause: see standards/clauses.md. It also runs in a browser. */
import { explainIssues } from '@nexus/kit/issues'
import { z } from 'zod'
import { findRule } from './clause-rules.ts'

export const MAX_PACK_CLAUSES = 16
export const PLACEHOLDER = /\{([^{}]*)\}/g

/** When a clause is shown, and to which kind of wording that condition belongs. */
const conditionScopes = {
  cancellable: 'cover',
  'not-cancellable': 'cover',
  subsidised: 'cover',
  'pays-during-dispute': 'cover',
  'has-budget': 'charter',
  'has-guardian': 'charter',
} as const
export type Condition = keyof typeof conditionScopes

/** Controls and overrides of direction could make a text read differently from what it says. */
const plainText = (max: number) =>
  z
    .string()
    .min(1)
    .max(max)
    .regex(/^[^\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]*$/u, 'one paragraph without control characters')

const fields = z.strictObject({
  id: z.string().regex(/^[a-z][a-z0-9-]{0,39}$/, 'a name in lower case, such as missing-days'),
  title: plainText(80),
  text: plainText(600),
  enforcedBy: plainText(60),
  when: z.enum(Object.keys(conditionScopes) as Condition[]).optional(), // Object.keys forgets the type
})
export type Clause = z.infer<typeof fields>

export const clauseSchema = fields.superRefine((clause, context) => {
  const refuse = (field: keyof Clause, message: string) => context.addIssue({ code: 'custom', path: [field], message })
  const scope = findRule(clause.enforcedBy)?.scope
  if (!scope) return refuse('enforcedBy', 'a parameter or function of standards/clauses.md, such as product.feedId')
  if (clause.when && conditionScopes[clause.when] !== scope) refuse('when', `a condition of a ${scope}`)
  for (const name of listPlaceholders(clause)) {
    const rule = findRule(name)
    if (!rule?.parameter || rule.scope !== scope)
      refuse('text', `a text whose placeholders are parameters of a ${scope}, unlike {${name}}`)
  }
})

export const packClausesSchema = z
  .array(clauseSchema)
  .max(MAX_PACK_CLAUSES)
  .refine(clauses => new Set(clauses.map(({ id }) => id)).size === clauses.length, 'a list in which no id repeats')

const listPlaceholders = ({ text }: Clause): string[] => [...text.matchAll(PLACEHOLDER)].map(([, name = '']) => name)

/** The parameter that enforces a clause, and those in its text. */
export const listParameters = (clause: Clause): string[] => [
  ...new Set([findRule(clause.enforcedBy)?.parameter ?? [], listPlaceholders(clause)].flat()),
]

/** What is wrong with the clauses of a pack, a sentence each. */
export function clauseProblems({ clauses = [] }: { id: string; clauses?: unknown }): string[] {
  const parsed = z.object({ clauses: packClausesSchema }).safeParse({ clauses })
  return parsed.success ? [] : [...explainIssues(parsed.error, { clauses })]
}
