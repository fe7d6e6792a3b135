import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import type { Fact, Facts } from './fact.ts'
import { load } from './resolve.ts'

/** Documents that users write for a program to read: each with its name, its module, and the name of its schema there. */
const written = [
  ['relayer', '@nexus/evidence/relayer/config', 'relayerSchema'],
  ['observatory', '@nexus/evidence/observatory/config', 'observatorySchema'],
  ['keeper', '@nexus/payout/keeper/config', 'keeperSchema'],
  ['fund-watch', '@nexus/funding/legacy/watch/config', 'watchSchema'],
  ['feed', '@nexus/kit/feed', 'feedSpecSchema'],
] as const

export interface Schema {
  type?: string | readonly string[]
  properties?: Readonly<Record<string, Schema>>
  required?: readonly string[]
  items?: Schema
  additionalProperties?: Schema | boolean
  anyOf?: readonly Schema[]
  oneOf?: readonly Schema[]
  const?: unknown
  enum?: readonly unknown[]
  [limit: string]: unknown
}

interface PackManifest {
  models: readonly { id: string; params: Schema }[]
  sources: readonly { adapter: string; options: Schema }[]
}

/** The fields of each configuration, the parameters of models, the options of sources and the values of terms templates. */
export async function settingsOf(root: string): Promise<Facts> {
  const found: Record<string, Fact> = {}
  for (const [name, specifier, schema] of written) {
    const module = await load<Record<string, z.ZodType>>(root, specifier)
    const configuration = module?.[schema]
    if (configuration)
      describe(z.toJSONSchema(configuration, { io: 'input', unrepresentable: 'any' }) as Schema, name, found)
  }
  const json = (file: string) => JSON.parse(readFileSync(path.join(root, file), 'utf8'))
  for (const file of globSync('packs/*/pack.json', { cwd: root }).sort()) {
    const { models, sources }: PackManifest = json(file)
    // Later versions come later, and are what a new index takes.
    for (const { id, params } of models) describe(params, `model:${id}`, found)
    for (const { adapter, options } of sources) describe(options, `source:${adapter}`, found)
  }
  for (const file of globSync('packs/*/terms/*.json', { cwd: root }).sort())
    describe(json(file).values, `template:${path.basename(file, '.json')}`, found)
  return found
}

function describe(schema: Schema, name: string, found: Record<string, Fact>, needed = false): void {
  const choices = schema.oneOf ?? schema.anyOf ?? []
  const values = valuesOf(schema)
  const types = [schema, ...choices].flatMap(one => one.type ?? valuesOf(one)?.map(value => typeof value) ?? [])
  const [least, most] = [limitOf(schema, 'min'), limitOf(schema, 'max')]
  found[name] = {
    is: [...new Set(types)].sort().join(' or ') || 'anything',
    ...(needed && { needed }),
    ...(least !== undefined && { least }),
    ...(most !== undefined && { most }),
    ...(values && { values }),
  }
  describeFields(schema, name, found)
  for (const choice of choices) {
    const kind = choice.properties?.['kind']?.const
    if (kind === undefined) describeFields(choice, name, found)
    else describe(choice, `${name}.(${kind})`, found)
  }
}

function describeFields(
  { properties = {}, required = [], items, additionalProperties: others }: Schema,
  name: string,
  found: Record<string, Fact>,
): void {
  for (const [field, inner] of Object.entries(properties))
    describe(inner, `${name}.${field}`, found, required.includes(field))
  if (items) describe(items, `${name}.[]`, found)
  if (typeof others === 'object') describe(others, `${name}.*`, found)
}

export const valuesOf = (schema: Schema) => schema.enum ?? (schema.const === undefined ? undefined : [schema.const])

/** Of a number, or of the length of a list. */
export function limitOf(schema: Schema, side: 'min' | 'max'): number | undefined {
  const limit = schema[`${side}imum`] ?? schema[`${side}Items`]
  return typeof limit === 'number' && Math.abs(limit) < Number.MAX_SAFE_INTEGER ? limit : undefined
}
