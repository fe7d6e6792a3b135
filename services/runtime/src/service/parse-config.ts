import { inputError } from '@nexus/kit/errors'
import type { z } from 'zod'

/** @throws NexusError `bad-config` that names the field and what it wants */
export function parseConfig<T>(json: unknown, schema: z.ZodType<T>, file = 'configuration'): T {
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  const issues = parsed.error.issues.map(issue => ({ path: issue.path.join('.'), problem: issue.message }))
  const [first] = issues
  throw inputError('bad-config', `${file}: ${first?.path || 'it'}: ${first?.problem}`, { file, issues })
}
