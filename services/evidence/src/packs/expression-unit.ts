import type { Params } from '@nexus/kit/observation'
import { readAnyRule, readFirstRule } from '../../../../oracles/models/expression/versions.ts'

/** The unit of an expression's index. The first version took rain divided by its normals for mm, and sold feeds state that unit. */
export function expressionUnit(params: Params): string {
  const stated = `${params['unit'] ?? ''}`
  const wasInferred = `${params['expression']}`.includes('/') && readFirstRule(params)?.unit === stated
  return wasInferred ? readAnyRule(params).unit : stated
}
