import type { FeedSpec } from '@nexus/kit/feed'
import type { Observation } from '@nexus/kit/observation'
import { findMemberLevel } from '../indices/mark.ts'
import type { Claims, InputsDocument, ModelDocument } from './documents.ts'

// The rule is written down in standards/eql.md. It reads leaves of the pack and nothing else, so that everybody gets the
// same level from the same pack.

/** Licences under which any operator may fetch and keep its own copy. SPDX identifiers, and words for what SPDX lacks. */
export const PUBLIC_LICENCES: ReadonlySet<string> = new Set([
  'CC0-1.0',
  'CC-BY-3.0',
  'CC-BY-4.0',
  'CC-BY-SA-4.0',
  'PDDL-1.0',
  'ODC-By-1.0',
  'ODbL-1.0',
  'OGL-UK-3.0',
  'etalab-2.0',
  'public-domain',
])

/** A version of which its authors say that it may still change its mind: 0.x, by semantic versioning. */
const isProvisionalVersion = (version: string): boolean => version.startsWith('0.')

/** Its inputs are readings that devices signed. */
export const SIGNED_SOURCE = 'stations'

export interface EqlEvidence {
  inputs: InputsDocument['inputs']
  /** `observations`: those that decided the index. Left out, the level is at most 3. `feed`: needed for an index over rails. */
  claims: Pick<Claims, 'uncertainty' | 'quality'> & Partial<Pick<Claims, 'observations' | 'feed'>>
  model: Pick<ModelDocument, 'catalogue'> & { model: Pick<ModelDocument['model'], 'version'> }
}

/** The evidence quality level a pack holds once a quorum has anchored it; 0 when not even its provenance is known. */
export function eqlOf({ inputs, claims, model }: EqlEvidence): 0 | 1 | 2 | 3 | 4 {
  const provenanceKnown =
    inputs.length > 0 &&
    inputs.every(input => input.url !== null && input.licence !== null && input.retrievedAt !== null)
  if (!provenanceKnown) return 0
  const validated = model.catalogue !== null && !isProvisionalVersion(model.model.version)
  const ofMembers = claims.feed ? findMemberLevel(claims.feed) : 4
  if (ofMembers === 1 || !validated || claims.uncertainty === null || claims.quality.flags.includes('short-record'))
    return 1
  if (ofMembers === 2 || claims.quality.flags.includes('weak-source')) return 2
  if (!inputs.every(({ licence }) => licence !== null && PUBLIC_LICENCES.has(licence))) return 2
  return inputs.every(({ adapter }) => adapter === SIGNED_SOURCE) &&
    claims.observations?.length &&
    claims.observations.every(isOfSeveralOwners)
    ? 4
    : 3
}

/** The highest level that a feed's evidence can have. @param licence of its data, where that is known */
export function maxEqlOf(feed: FeedSpec, licence?: string): 1 | 2 | 3 | 4 {
  const { uncertainty, modelVersion, source } = feed
  const ofMembers = findMemberLevel(feed)
  if (ofMembers === 1 || uncertainty === null || isProvisionalVersion(modelVersion)) return 1
  if (ofMembers === 2 || (licence !== undefined && !PUBLIC_LICENCES.has(licence))) return 2
  return source.adapter === SIGNED_SOURCE ? 4 : 3
}

/** Devices of at least two owners signed it themselves, and they agree. */
const isOfSeveralOwners = ({ attributes }: Observation): boolean => Number(attributes['signingOwners'] ?? 0) >= 2

/** The level that tools show for a pack that no quorum has anchored: nobody has recomputed it independently yet. */
export const unanchoredEql = (eql: number): number => Math.min(eql, 2)
