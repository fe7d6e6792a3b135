import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { isAddressEqual } from 'viem'
import { competenceAt } from '../credentials.ts'
import type { Credential } from './credential.ts'
import { hasProofBy } from './proof.ts'

/** In the order of the checks. */
export const verdictTexts = {
  'bad-proof': 'Its issuer has not signed it, or it was changed afterwards.',
  'other-network': 'It belongs to another network.',
  'not-recorded': 'No appointed issuer has recorded it on this network.',
  revoked: 'It was revoked.',
  expired: 'It has expired.',
  'not-yet-valid': 'It is not valid yet.',
  'issuer-removed': 'Its issuer is no longer appointed. Contracts still accept it until it is revoked or expires.',
  valid: 'An appointed issuer has signed and recorded it, and it is in force.',
} as const
export type CredentialVerdict = keyof typeof verdictTexts

export interface CredentialCheck {
  verdict: CredentialVerdict
  /** Its number on chain. Null if it has none: its claims are then a stranger's. */
  id: bigint | null
}

/** Checks a credential's proof, and its record on chain. A failed request throws, and never gives a verdict. */
export async function checkCredential(
  { client, manifest }: SmallChainReader,
  credential: Credential,
): Promise<CredentialCheck> {
  const { document, claims, fieldId, hash } = credential
  const contract = competenceAt(manifest)
  if (!hasProofBy(document, claims.issuerDid)) return { verdict: 'bad-proof', id: null }
  if (claims.chainId !== manifest.chainId || !isAddressEqual(claims.contract, contract.address))
    return { verdict: 'other-network', id: null }
  const issued = await readEvents(client, {
    ...contract,
    eventName: 'CredentialIssued',
    args: { holder: claims.holder, field: fieldId },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  // An issuer can record any hash, so the record must also say what the document says.
  const id = issued.findLast(
    ({ args }) =>
      args.evidenceHash === hash &&
      isAddressEqual(args.issuer, claims.issuer) &&
      args.level === claims.level &&
      args.expiresAt === claims.validUntil,
  )?.args.credentialId
  if (id === undefined) return { verdict: 'not-recorded', id: null }
  // From state, not events: an endpoint that has lost a log must not hide a revocation.
  const [{ revokedAt }, isIssuer, { timestamp }] = await Promise.all([
    client.readContract({ ...contract, functionName: 'credentialOf', args: [id] }),
    client.readContract({ ...contract, functionName: 'isIssuer', args: [claims.issuer, fieldId] }),
    client.getBlock(),
  ])
  if (revokedAt !== 0) return { verdict: 'revoked', id }
  if (timestamp >= claims.validUntil) return { verdict: 'expired', id }
  if (timestamp < claims.validFrom) return { verdict: 'not-yet-valid', id }
  return { verdict: isIssuer ? 'valid' : 'issuer-removed', id }
}

/** The arguments of `CompetenceCredentials.issue` that record a credential. */
export const toIssueArguments = ({ claims, fieldId, hash }: Credential) =>
  [claims.holder, fieldId, claims.level, claims.validUntil, hash] as const
