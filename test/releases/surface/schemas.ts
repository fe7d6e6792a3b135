import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { type Declared, declaredSchemas } from './declared-schemas.ts'
import type { Fact, Facts } from './fact.ts'
import { fileOf, importerIn } from './resolve.ts'
import { fieldsOf } from './schema-fields.ts'
import type { Schema } from './settings.ts'
import { type Source, sourcesOf } from './sources.ts'

/**
 * The fields of every schema in the code, and of the JSON schemas in `standards/`: `./FILE nodeSchema.endpoints`.
 * A recorded schema may have moved, or have another name by now.
 */
export async function schemasOf(root: string, recorded?: readonly string[]): Promise<Facts> {
  const found: Record<string, Fact> = {}
  const add = (name: string, fields: Facts) => {
    for (const [at, fact] of Object.entries(fields)) found[`${name}${at}`] = fact
  }
  const sources = sourcesOf(root)
  const declared = await declaredSchemas(sources)
  const named = recorded ? findRecorded(root, declared, recorded) : nameDocuments(root, declared, sources)
  for (const [name, { fields }] of named) add(name, fields)
  for (const file of globSync('standards/*.schema.json', { cwd: root }).sort()) {
    const name = `standard:${path.basename(file, '.schema.json')}`
    const schema: Schema & { $defs?: Record<string, Schema> } = JSON.parse(readFileSync(path.join(root, file), 'utf8'))
    add(name, fieldsOf(schema))
    for (const [part, inner] of Object.entries(schema.$defs ?? {})) add(`${name}#${part}`, fieldsOf(inner))
  }
  return found
}

/**
 * Names the schemas of whole documents. It leaves out the parts of other schemas, and the answers of other servers, of which we may read
 * more or less at any time.
 */
function nameDocuments(root: string, declared: readonly Declared[], sources: readonly Source[]): Map<string, Declared> {
  const isDocument = ({ file, constant }: Declared) => {
    const isExported = sources.some(one => one.file === file && one.text.includes(`export const ${constant} `))
    const users = sources.filter(one =>
      isExported ? path.dirname(one.file) === path.dirname(file) : one.file === file,
    )
    const readsAnswer = new RegExp(`\\b${constant}\\.(safeParse|parse)\\([^()]*jsonOf\\(`)
    return !users.some(({ text }) => readsAnswer.test(text))
  }
  const isPart = (part: Declared) => declared.some(whole => contains(whole.schema, part.schema))
  return new Map(
    declared
      .filter(one => isDocument(one) && !isPart(one))
      .map(one => [`./${path.relative(root, one.file)} ${one.constant}`, one]),
  )
}

/** Whether a schema is somewhere inside another. */
function contains(whole: z.ZodType, part: z.ZodType): boolean {
  const parts = new Set<unknown>([whole.def])
  for (const one of parts) {
    if (one instanceof z.ZodType) parts.add(one.def)
    else if (typeof one === 'object' && one !== null) for (const inner of Object.values(one)) parts.add(inner)
  }
  return parts.has(part)
}

/** Finds each recorded schema by its module and name, or else as the schema whose fields are most like its own. */
function findRecorded(root: string, declared: readonly Declared[], recorded: readonly string[]): Map<string, Declared> {
  const found = new Map<string, Declared>()
  const bySchema = Map.groupBy(recorded, name => /^[@.]\S+ \w+/.exec(name)?.[0] ?? '')
  bySchema.delete('')
  for (const [name, names] of bySchema) {
    const [specifier = '', constant] = name.split(' ')
    const file = fileOf(importerIn(root), specifier)
    const likeness = ({ fields }: Declared) => {
      const shared = names.filter(field => field.slice(name.length) in fields).length
      return shared > names.length / 2 ? shared + shared / Object.keys(fields).length : 0
    }
    // Of two schemas with the same fields, the one that kept the name is meant.
    const keptName = (one: Declared) => Number(one.constant === constant)
    const match =
      declared.find(one => one.file === file && one.constant === constant) ??
      declared
        .filter(one => likeness(one) > 0)
        .sort((a, b) => likeness(b) - likeness(a) || keptName(b) - keptName(a))[0]
    if (match) found.set(name, match)
  }
  return found
}
