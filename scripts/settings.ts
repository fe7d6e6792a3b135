/** Writes docs/reference/settings.md from the services' schemas and their doc comments: `npm run settings`. */
import { writeFileSync } from 'node:fs'
import { chainSchema } from '@nexus/runtime/service/config'
import ts from 'typescript'
import { z } from 'zod'

export const SETTINGS_PAGE = 'docs/reference/settings.md'

const INTRODUCTION = `# Settings

For operators: the fields of the [services'](services.md) files. \`npm run settings\` writes this page from their schemas.

\`[]\` stands for each entry of a list, and \`*\` for a name that you choose. A field is required only if its parent is given. Names that end in \`Ms\` are milliseconds.

The fields that every \`chain\` has stand under [Relayer](#relayer). A gas payer also has a keeper's \`account\` and \`retryMs\`. A payment member's \`account\` is its operator's key.
`

/** Each section's title, and the module and name of its schema. */
const SECTIONS = [
  ['Node', 'services/runtime/src/node/config.ts', 'nodeSchema'],
  ['Relayer', 'services/evidence/src/relayer/config.ts', 'relayerSchema'],
  ['Observatory', 'services/evidence/src/observatory/config.ts', 'observatorySchema'],
  ['Keeper', 'services/payout/src/keeper/config.ts', 'keeperSchema'],
  ['Payment bridge', 'services/payments/src/formats/config/bridge.ts', 'bridgeSchema'],
  ['Payment member', 'services/payments/src/formats/config/bridge.ts', 'memberSchema'],
  ['Gas payer', 'services/payments/src/payouts/passkeys/config.ts', 'settingsSchema'],
  ['Gateway and receiver', 'services/edge-bridge/src/config.ts', 'bridgeSchema'],
  ['Warning', 'services/edge-bridge/src/warnings/config.ts', 'warningSchema'],
] as const

type Schema = z.core.JSONSchema.JSONSchema

/** An object with so many fields is listed once, and referred to afterwards. */
const MIN_SHARED_FIELDS = 3
/** Only `nexus pack add` writes below this path. */
const PACKS_PATH = 'scope.packs'

const isSchema = (value: unknown): value is Schema => typeof value === 'object' && !Array.isArray(value)
const listForms = (schema: Schema): Schema[] => (schema.anyOf ?? schema.oneOf)?.flatMap(listForms) ?? [schema]
const quote = (value: unknown) => `\`${JSON.stringify(value)}\``
const listTypes = (type: ts.Type): ts.Type[] => (type.isUnion() ? type.types : [type])

function describeType(forms: Schema[]): string {
  const names = forms.flatMap(form => {
    if (form.const !== undefined) return quote(form.const)
    if (form.enum) return form.enum.map(quote)
    if (isSchema(form.items)) return `list of ${describeType(listForms(form.items))}`
    if (form.pattern === '^0x[0-9a-fA-F]{40}$') return 'address'
    return form.format === 'uri' ? 'URL' : (form.type ?? 'any')
  })
  return [...new Set(names)].join(' or ')
}

/** The schemas give fields and defaults. Only their TypeScript types have the comments. */
export async function renderSettings(): Promise<string> {
  const files = SECTIONS.map(([, file]) => file)
  const program = ts.createProgram(files, { module: ts.ModuleKind.NodeNext, strict: true, lib: ['lib.es2022.d.ts'] })
  const checker = program.getTypeChecker()
  const findFields = (types: ts.Type[], name: string) => types.flatMap(type => type.getProperty(name) ?? [])
  const typesOf = (symbols: ts.Symbol[]) => symbols.flatMap(symbol => listTypes(checker.getTypeOfSymbol(symbol)))
  const firstPlaces = new Map<string, string>()

  function readComment(field: ts.Symbol): string {
    const shorthand = field.declarations?.find(ts.isShorthandPropertyAssignment)
    const [own, ofValue] = [field, checker.getShorthandAssignmentValueSymbol(shorthand)].map(symbol =>
      ts.displayPartsToString(symbol?.getDocumentationComment(checker)),
    )
    return (own || ofValue || '').replace(/\s+/g, ' ').replaceAll('|', '\\|')
  }

  function* renderRows(title: string, path: string, forms: Schema[], types: ts.Type[]): Generator<string> {
    const entries = types.flatMap(type => checker.getIndexInfosOfType(type)).flatMap(({ type }) => listTypes(type))
    for (const { items, additionalProperties } of forms) {
      if (isSchema(items)) yield* renderRows(title, `${path}[]`, listForms(items), entries)
      if (isSchema(additionalProperties))
        yield* renderRows(title, `${path}.*`, listForms(additionalProperties), entries)
    }

    const objects = forms.filter(form => form.properties)
    const names = new Set(objects.flatMap(form => Object.keys(form.properties ?? {})))
    const shape = JSON.stringify(objects.map(form => form.properties))
    if (firstPlaces.has(shape)) return yield `| \`${path}.…\` | | | As ${firstPlaces.get(shape)}. |\n`
    if (names.size >= MIN_SHARED_FIELDS)
      firstPlaces.set(shape, `[\`${path}\`](#${title.toLowerCase().replaceAll(' ', '-')})`)

    for (const name of names) {
      if (path === 'chain' && title !== 'Relayer' && name in chainSchema.shape) continue
      const schemas = objects.map(form => form.properties?.[name]).filter(isSchema)
      const fieldForms = schemas.flatMap(listForms)
      const fields = findFields(types, name)
      const fieldPath = path ? `${path}.${name}` : name
      const need = objects.every(form => form.required?.includes(name)) ? 'required' : ''
      const comment = fields.map(readComment).find(Boolean) ?? ''
      const preset = schemas[0]?.default === undefined ? need : quote(schemas[0].default)
      yield `| \`${fieldPath}\` | ${describeType(fieldForms)} | ${preset} | ${comment} |\n`
      if (fieldPath !== PACKS_PATH) yield* renderRows(title, fieldPath, fieldForms, typesOf(fields))
    }
  }

  const sections = [INTRODUCTION]
  for (const [title, file, name] of SECTIONS) {
    const source = program.getSourceFile(file)
    const module = source && checker.getSymbolAtLocation(source)
    const symbol = module && checker.tryGetMemberInModuleExports(name, module)
    if (!symbol) throw new Error(`${file} does not export ${name}: correct scripts/settings.ts`)
    const schema: z.ZodType = (await import(`../${file}`))[name]
    const forms = listForms(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }))
    const rows = renderRows(title, '', forms, typesOf(findFields(typesOf([symbol]), '_input')))
    sections.push(`## ${title}\n| Field | Type | Default | Meaning |\n|---|---|---|---|\n${[...rows].join('')}`)
  }
  return sections.join('\n')
}

if (import.meta.main) {
  writeFileSync(SETTINGS_PAGE, await renderSettings())
  console.error(`settings: ${SETTINGS_PAGE} written`)
}
