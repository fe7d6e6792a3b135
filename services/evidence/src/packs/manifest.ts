import { join } from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import { Ajv2020, type ErrorObject } from 'ajv/dist/2020.js'
import formats from 'ajv-formats'
import type { Clause } from './clauses.ts'
import type { Service } from './service.ts'

/** A pack as its `pack.json` says it; the meaning of each field is in standards/pack-manifest.schema.json. */
export interface PackManifest {
  id: string
  version: string
  title: string
  licence: string
  vocabulary: readonly { term: string; definition: string; unit?: string; reference?: string }[]
  clauses?: readonly Clause[]
  models: readonly ModelEntry[]
  sources: readonly SourceEntry[]
  datasets: readonly DatasetEntry[]
  terms: readonly string[]
  playbook: string
}

export interface ModelEntry {
  id: string
  version: string
  title: string
  entry: string
  /** The hash of this version's files: a changed model under an old version is refused. */
  codeHash: Hex
  decimals: number
  unit: string
  /** JSON Schema of the parameters, with defaults. */
  params: JsonSchema
  /** False: its code still runs, and the pack no longer vouches for it. */
  listed?: boolean
  /** A mistake that the newest version does not make, in a sentence. Evidence that this changes is provisional. */
  mistake?: string
}

export interface SourceEntry {
  adapter: string
  /** Absent: 1.0.0. Versions stand side by side, and a feed finds its own by code hash. */
  version?: string
  title: string
  parse: string
  request: string
  codeHash: Hex
  mediaType: string
  extension: string
  /** How long after a window the source may still add to its answer. Absent: 0. */
  settlesAfterHours?: number
  /** As that of a model. */
  mistake?: string
  options: JsonSchema
}

export interface DatasetEntry {
  id: string
  title: string
  adapter: string
  datasetVersion: string
  options: Readonly<Record<string, string | number | boolean | null>>
  /** What it measures, by the vocabulary. */
  term?: string
  /** SPDX identifier, or `public-domain`. */
  licence: string
  licencePage: string
  provenance: string
  uncertainty: { value: string; source: string } | null
  /** Instead of the source's. */
  settlesAfterHours?: number
  access: PinnedAccess | HttpAccess
  /** Makes it a named source: `options` then has placeholders for what the user chooses. */
  service?: Service
  /** The marketplace pack that it comes from. No `pack.json` has this field. */
  componentId?: Hex
}

/** A file inside an npm package, pinned by its hash. */
export interface PinnedAccess {
  kind: 'pinned'
  package: string
  packageVersion: string
  path: string
  url: string
  retrievedAt: string
  sha256: Hex
  bytes: number
}

/** The live service. */
export interface HttpAccess {
  kind: 'http'
  /** Null: there is no public server, and each operator lists the ones that it asks. */
  baseUrl: string | null
}

export type JsonSchema = Readonly<Record<string, unknown>> & {
  readonly properties?: Readonly<Record<string, Readonly<Record<string, unknown>>>>
}

const standardsDir = join(import.meta.dirname, '../../../../standards')

const addFormats = formats as unknown as (ajv: Ajv2020) => void // its types are CommonJS-shaped

/** One validator for all schemas; parameters are coerced, so that `"90"` from a command line and `90` are one parameter. */
const validatorOf = (coerce: boolean): Ajv2020 => {
  const ajv = new Ajv2020({
    allErrors: true,
    useDefaults: coerce,
    coerceTypes: coerce,
    strict: true,
    allowUnionTypes: true,
    // A tenth of a second for each command; `catalogue.test.ts` checks the schemas instead.
    validateSchema: false,
    // Compiling costs more than checking.
    meta: false,
    code: { optimize: false },
  })
  addFormats(ajv)
  return ajv
}

export function readManifest(file: string): PackManifest {
  let manifest: unknown
  try {
    manifest = readJsonFile(file)
  } catch (cause) {
    throw inputError('bad-manifest', `${file} is not a readable JSON file`, { file }, cause)
  }
  validate('pack-manifest', file, manifest)
  return manifest as PackManifest
}

/** @throws NexusError `bad-manifest` */
export const validateTemplate = (file: string, template: unknown): void => validate('terms-template', file, template)

const compiled = new Map<string, ReturnType<Ajv2020['compile']>>()

function validate(schema: 'pack-manifest' | 'terms-template', file: string, document: unknown): void {
  const path = join(standardsDir, `${schema}.schema.json`)
  const check = compiled.get(schema) ?? validatorOf(false).compile(readJsonFile(path) as object)
  compiled.set(schema, check)
  if (!check(document))
    throw inputError('bad-manifest', `${file}: ${explain(check.errors)}`, { file, errors: check.errors ?? [] })
}

/** Of parameters and options. To compile one takes longer than to read a year of rain. */
const checks = new WeakMap<JsonSchema, ReturnType<Ajv2020['compile']>>()

/** Parameters with defaults filled in and types as the schema wants them. @throws NexusError `bad-param` */
export function normalise(
  schema: JsonSchema,
  values: Readonly<Record<string, unknown>>,
  what: string,
): Record<string, string | number | boolean | null> {
  const copy = { ...values } as Record<string, string | number | boolean | null>
  const check = checks.get(schema) ?? validatorOf(true).compile(schema as object)
  checks.set(schema, check)
  if (!check(copy)) throw inputError('bad-param', `${what}: ${explain(check.errors)}`, { params: values })
  return copy
}

/** The error in the schema of parameters or options; null if there is none. */
export function schemaProblem(schema: JsonSchema): string | null {
  const ajv = new Ajv2020()
  return ajv.validateSchema(schema) === true ? null : ajv.errorsText()
}

const explain = (errors: readonly ErrorObject[] | null | undefined): string =>
  (errors ?? [])
    .map(({ instancePath, message, params }) => {
      const at = instancePath === '' ? '' : `${instancePath.slice(1)} `
      if ('allowedValue' in params) return `${at}must be ${params['allowedValue']}`
      if (Array.isArray(params['allowedValues'])) return `${at}must be one of ${params['allowedValues'].join(', ')}`
      if (typeof params['missingProperty'] === 'string') return `${at}${params['missingProperty']} is missing`
      if (typeof params['additionalProperty'] === 'string') return `${at}unknown name "${params['additionalProperty']}"`
      return `${at}${message ?? 'is wrong'}`
    })
    .join('; ')
