import { registerHooks } from 'node:module'
import { pathToFileURL } from 'node:url'
import { z } from 'zod'
import type { Facts } from './fact.ts'
import { fieldsOf } from './schema-fields.ts'
import type { Schema } from './settings.ts'
import { constantsOf, importsOf, parse, type Source } from './sources.ts'

/** A Zod schema in a constant of a module. */
export interface Declared {
  file: string
  constant: string
  schema: z.ZodType
  fields: Facts
}

const HAS_SCHEMAS = /^import \{ z \} from 'zod'|Schema\.extend\(/m
const BUILDS_SCHEMA = /^( +const (\w+) = )(z\.\w*[oO]bject\()/gm
const copyOf = (url: string) => `${url}?constants`

/**
 * Finds every schema that has fields, exported or not. It loads a second copy of each module that has schemas, which exports all its
 * constants. Where a function builds a schema, it also loads the modules that call the function.
 */
export async function declaredSchemas(sources: readonly Source[]): Promise<Declared[]> {
  const builders = sources.filter(({ text }) => text.search(BUILDS_SCHEMA) >= 0).map(({ file }) => file)
  const copied = sources.filter(
    one => HAS_SCHEMAS.test(one.text) || importsOf(one).some(file => builders.includes(file)),
  )
  const copies = new Map(copied.map(source => [copyOf(pathToFileURL(source.file).href), source]))
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const found = next(specifier, context)
      const isBetweenCopies = copies.has(context.parentURL ?? '') && copies.has(copyOf(found.url))
      return isBetweenCopies ? { ...found, url: copyOf(found.url) } : found
    },
    load(url, context, next) {
      const source = copies.get(url)
      if (!source) return next(url, context)
      return { format: 'module-typescript', source: withConstantsExported(source), shortCircuit: true }
    },
  })
  const constants = new Map<string, [name: string, value: unknown][]>()
  try {
    for (const [url, { file }] of copies) constants.set(file, (await import(url)).allConstants)
  } finally {
    hooks.deregister()
  }
  return [...constants].flatMap(([file, all]) =>
    all.flatMap(([name, value], index) => {
      // The tools of `nexus mcp` have their schema in `input`.
      const schema = value instanceof Object && !(value instanceof z.ZodType) && 'input' in value ? value.input : value
      if (!(schema instanceof z.ZodType)) return []
      const fields = fieldsOf(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }) as Schema)
      const earlier = all.slice(0, index).filter(([other]) => other === name).length
      const constant = earlier > 0 ? `${name}${earlier + 1}` : name
      return Object.keys(fields).length > 1 ? [{ file, constant, schema, fields }] : []
    }),
  )
}

/** The text of a module that exports `allConstants`: those at its top level, and each schema that one of its functions builds. */
function withConstantsExported(source: Source): string {
  const names = [...constantsOf(parse(source)).keys()]
  return [
    'export const allConstants = []',
    'const keepAs = name => ({ set schema(schema) { allConstants.push([name, schema]) } })',
    source.text.replace(BUILDS_SCHEMA, "$1keepAs('$2').schema = $3"),
    `allConstants.push(...Object.entries({ ${names} }))`,
  ].join('\n')
}
