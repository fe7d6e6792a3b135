import { type IndexRecipe, indexRecipe } from '@nexus/evidence/indices/pin'
import type { Design } from '../design/design.ts'
import type { DesignPhase } from '../design/phase.ts'
import { compile } from './rule.ts'

/**
 * The source and edition of a phase that reads other rails' evidence; undefined for any other. The edition names no year, so the members'
 * consent lasts while the terms stay the same.
 */
export function findIndexRecipe({ written }: Design, { params }: DesignPhase): IndexRecipe | undefined {
  const { indexPin } = written
  if (!indexPin) return undefined
  const { variables } = compile(params)
  const members = indexPin.members.filter(({ variable }) => variables.has(variable))
  const units = Object.fromEntries([...variables.values()].map(({ name, unit }) => [name, unit]))
  return indexRecipe({ ...indexPin, members }, { units })
}
