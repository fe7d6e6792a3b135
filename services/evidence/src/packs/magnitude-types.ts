import { inputError } from '@nexus/kit/errors'
import type { Dataset, Params } from '@nexus/kit/observation'
import { isOfType, readMagnitudeTypes } from '../../../../oracles/models/quake-max-magnitude/v2/magnitude-types.ts'
import type { CatalogueModel } from './catalogue.ts'

/** No event of the asked types would look like calm ground, where the types were only misspelt. @throws NexusError `no-such-magnitude-type` */
export function checkMagnitudeTypes({ id }: CatalogueModel, params: Params, { observations }: Dataset): void {
  if (id !== 'quake-max-magnitude' || observations.length === 0) return
  const asked = readMagnitudeTypes(String(params['magTypes'] ?? 'any').split(','))
  const found = new Set(observations.map(({ attributes }) => String(attributes['magType'] ?? '')).filter(Boolean))
  if (asked === null || [...found].some(type => isOfType(type, asked))) return
  const known = [...found].sort()
  throw inputError(
    'no-such-magnitude-type',
    `no event has a magnitude of type ${asked.join(' or ')}; the data have: ${known.join(', ') || 'none'}`,
    { magTypes: asked, known },
  )
}
