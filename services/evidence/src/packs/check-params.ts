/**
 * Checks the parameters of our own models and sources without Ajv, which compiles schemas with `new Function`: the content security policy
 * of a page forbids that. It knows only the keywords that our packs use. test/services/evidence/packs/check-params.test.ts compares it with Ajv.
 */
import { inputError } from '@nexus/kit/errors'
import type { Params } from '@nexus/kit/observation'
import type { JsonSchema } from './manifest.ts'

interface Property {
  type?: 'string' | 'integer'
  default?: string | number
  const?: string
  enum?: readonly string[]
  minimum?: number
  maximum?: number
  minLength?: number
  maxLength?: number
  pattern?: string
}

interface Schema {
  required?: readonly string[]
  properties?: Readonly<Record<string, Property>>
  patternProperties?: Readonly<Record<string, Property>>
}

/** As `normalise` in manifest.ts. @throws NexusError `bad-param` */
export function checkParams(schema: JsonSchema, values: Readonly<Record<string, unknown>>, what: string): Params {
  const { required = [], properties = {}, patternProperties = {} } = schema as Schema // the test checks each pack's keywords
  const params = { ...values }
  for (const [name, property] of Object.entries(properties))
    if (params[name] === undefined && property.default !== undefined) params[name] = property.default
  const rules = [
    ...Object.entries(properties),
    ...Object.entries(patternProperties).flatMap(([pattern, property]) =>
      Object.keys(params)
        .filter(name => matches(pattern, name))
        .map(name => [name, property] as const),
    ),
  ]
  const problems = [
    ...required.filter(name => params[name] === undefined).map(name => `${name} is missing`),
    ...Object.keys(params)
      .filter(name => !rules.some(([known]) => known === name))
      .map(name => `unknown name "${name}"`),
  ]
  for (const [name, property] of rules) {
    if (params[name] === undefined) continue
    params[name] = coerce(params[name], property)
    problems.push(...findProblems(params[name], property).map(problem => `${name} must ${problem}`))
  }
  if (problems.length > 0) throw inputError('bad-param', `${what}: ${problems.join('; ')}`, { params: values })
  return params as Params // each value has passed its rule
}

const matches = (pattern: string, text: string): boolean => new RegExp(pattern, 'u').test(text)

/** `"90"` and `90` are one parameter. A value that does not convert stays as it is. */
function coerce(value: unknown, { type }: Property): unknown {
  if (value === '' || (typeof value === 'object' && value !== null)) return value
  if (type === 'string') return `${value ?? ''}`
  return type === 'integer' && Number.isInteger(Number(value)) ? Number(value) : value
}

function findProblems(value: unknown, property: Property): string[] {
  const { type, minimum = -Infinity, maximum = Infinity, minLength = 0, maxLength = Infinity, pattern } = property
  const isText = typeof value === 'string'
  const isNumber = typeof value === 'number'
  return [
    type === 'string' && !isText && 'be string',
    type === 'integer' && !Number.isInteger(value) && 'be integer',
    property.const !== undefined && value !== property.const && `be ${property.const}`,
    property.enum?.every(one => one !== value) && `be one of ${property.enum.join(', ')}`,
    isNumber && value > maximum && `be <= ${maximum}`,
    isNumber && value < minimum && `be >= ${minimum}`,
    isText && [...value].length > maxLength && `NOT have more than ${maxLength} characters`,
    isText && [...value].length < minLength && `NOT have fewer than ${minLength} characters`,
    isText && pattern !== undefined && !matches(pattern, value) && `match pattern "${pattern}"`,
  ].filter(problem => typeof problem === 'string')
}
