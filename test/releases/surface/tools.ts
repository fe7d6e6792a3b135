import { globSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { z } from 'zod'
import type { Fact, Facts } from './fact.ts'
import { fieldsOf } from './schema-fields.ts'
import type { Schema } from './settings.ts'

const toolSchema = z.object({ name: z.string(), input: z.instanceof(z.ZodType) })

/** The tools of `nexus mcp`, with their arguments. */
export async function listTools(root: string): Promise<Facts> {
  const found: Record<string, Fact> = {}
  for (const file of globSync(`${root}/services/cli/src/mcp/tools/*.ts`).sort())
    for (const value of Object.values(await import(pathToFileURL(file).href))) {
      const tool = toolSchema.safeParse(value).data
      if (!tool) continue
      const schema = z.toJSONSchema(tool.input, { io: 'input' }) as Schema // the same format
      for (const [field, fact] of Object.entries(fieldsOf(schema))) found[`${tool.name}${field}`] = fact
    }
  return found
}
