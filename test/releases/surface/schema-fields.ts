import type { Fact, Facts } from './fact.ts'
import { limitOf, type Schema, valuesOf } from './settings.ts'

/**
 * What a JSON schema takes, by the path of each field, such as `.chain.chainId`; the schema itself is at the empty path. The choices of a
 * union are merged, so that a field may become a union, and a union may grow.
 */
export function fieldsOf(schema: Schema): Facts {
  const found: Record<string, Fact> = {}
  describe([schema], '', false, found)
  return found
}

const choicesOf = (schema: Schema): Schema[] => {
  const choices = schema.oneOf ?? schema.anyOf
  return choices && !schema.type ? choices.flatMap(choicesOf) : [schema]
}

function typesOf(schema: Schema): string[] {
  const types = [schema.type ?? valuesOf(schema)?.map(value => (value === null ? 'null' : typeof value)) ?? []].flat()
  return types.includes('number') ? [...types, 'integer'] : types
}

/** The widest limit; none if one choice has none. */
function widest(choices: readonly Schema[], side: 'min' | 'max'): number | undefined {
  const limits = choices.flatMap(choice => limitOf(choice, side) ?? [])
  return limits.length === choices.length ? Math[side](...limits) : undefined
}

function describe(schemas: readonly Schema[], at: string, needed: boolean, found: Record<string, Fact>): void {
  if (schemas.length === 0) return
  const choices = schemas.flatMap(choicesOf)
  const least = widest(choices, 'min')
  const most = widest(choices, 'max')
  const isTyped = choices.every(choice => typesOf(choice).length > 0)
  found[at] = {
    is: at === '' ? 'a schema' : 'a field',
    ...(needed && { needed }),
    ...(isTyped && { types: [...new Set(choices.flatMap(typesOf))].sort() }),
    ...(least !== undefined && { least }),
    ...(most !== undefined && { most }),
    ...(choices.every(valuesOf) && { values: [...new Set(choices.flatMap(choice => valuesOf(choice) ?? []))] }),
  }
  const objects = choices.filter(({ properties }) => properties)
  for (const field of new Set(objects.flatMap(({ properties = {} }) => Object.keys(properties)))) {
    const inner = objects.map(({ properties }) => properties?.[field]).filter(one => one !== undefined)
    const isNeeded = objects.every(({ required }) => required?.includes(field))
    describe(inner, `${at}.${field}`, isNeeded, found)
  }
  const items = choices.map(choice => choice.items).filter(one => one !== undefined)
  describe(items, `${at}.[]`, false, found)
  const others = choices.map(choice => choice.additionalProperties).filter(one => typeof one === 'object')
  describe(others, `${at}.*`, false, found)
}
