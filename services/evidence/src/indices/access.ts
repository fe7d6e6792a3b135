/** Which indices over rails an operator reads. */
import type { Hex } from '@nexus/kit/canonical'
import { isKnownEas } from '@nexus/runtime/chain/known-eas'
import { isDevelopmentChain } from '@nexus/runtime/chain/profiles'
import { EVIDENCE_DATASET, type IndexPin } from './pin.ts'

/** The final evidence of rails, which an operator reads at its own endpoint. It needs no entry, unless the catalogue is off. */
export interface EvidenceAccess {
  kind: 'evidence'
  licence: string
  /** Attestation services that the operator trusts besides the known ones. */
  attestations?: readonly Hex[] | undefined
}

type Listed = Readonly<Record<string, EvidenceAccess | { kind: 'http' | 'pinned' | 'stations' | 'grid' }>>

/** The operator's entry, if it has written one. */
export function findEvidenceAccess(sources: Listed = {}): EvidenceAccess | undefined {
  const access = sources[EVIDENCE_DATASET]
  return access?.kind === 'evidence' ? access : undefined
}

/** A stranger's contract could change its answers after the signing, and make honest operators look like liars. */
export const trustsAttestations = ({ chainId, attestations }: IndexPin, listed: readonly Hex[] = []): boolean =>
  isDevelopmentChain(chainId) ||
  isKnownEas(chainId, attestations) ||
  listed.some(one => one.toLowerCase() === attestations)

/** The entry of `sources` with which an operator reads an index. */
export const describeEntry = ({ attestations }: IndexPin): string =>
  `"${EVIDENCE_DATASET}": { "kind": "evidence", "attestations": ["${attestations}"] }`
