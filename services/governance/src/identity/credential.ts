/** A competence credential as a W3C Verifiable Credential 2.0: see standards/credential.md. It needs no chain. */
import { canonicalBytes } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex, keccak256 } from 'viem'
import { z } from 'zod'
import { fieldId, MAX_LEVEL } from '../credentials.ts'
import { resolveAccount, toDidPkh } from './did.ts'
import { addProof, type JsonObject, type SigningKey } from './proof.ts'

const BASE_CONTEXT = 'https://www.w3.org/ns/credentials/v2'
const TERMS_CONTEXT = 'https://www.w3.org/ns/credentials/undefined-terms/v2'
const TYPES = ['VerifiableCredential', 'CompetenceCredential']
const STATUS_TYPE = 'CompetenceStatus'

/** What a credential says. Times are unix seconds. */
export interface CredentialClaims {
  chainId: number
  /** The `CompetenceCredentials` that has its hash and status. */
  contract: Address
  issuer: Address
  issuerDid: string
  holder: Address
  holderDid: string
  /** A name, or an ID. */
  field: string
  level: number
  validFrom: number
  /** Exclusive. */
  validUntil: number
}

export interface Credential {
  document: JsonObject
  claims: CredentialClaims
  fieldId: Hex
  /** Of the document without its proof. */
  hash: Hex
}

export function createCredential(
  claims: Omit<CredentialClaims, 'issuerDid' | 'holder'> & { reasonHash: Hex },
  key: SigningKey,
): Credential {
  const { chainId, holderDid, field, level } = claims
  const document = {
    '@context': [BASE_CONTEXT, TERMS_CONTEXT],
    type: TYPES,
    issuer: { id: key.did, account: toDidPkh(chainId, claims.issuer) },
    validFrom: formatUtcSeconds(claims.validFrom),
    validUntil: formatUtcSeconds(claims.validUntil),
    credentialSubject: { id: holderDid, field, level },
    credentialStatus: { id: `eip155:${chainId}:${claims.contract}`, type: STATUS_TYPE },
    evidence: { type: 'Reason', keccak256: claims.reasonHash },
  }
  return parseCredential(addProof(document, key, document.validFrom))
}

const time = z.iso
  .datetime({ offset: true, error: 'a time such as 2030-03-01T00:00:00Z' })
  .transform(text => Math.floor(Date.parse(text) / 1000))
const did = z.string().regex(/^did:[\w:.%-]{1,200}$/, 'a DID')

const schema = z.object({
  '@context': z.tuple([z.literal(BASE_CONTEXT)], z.unknown()),
  type: z
    .array(z.string())
    .refine(types => TYPES.every(type => types.includes(type)), `a list with ${TYPES.join(' and ')}`),
  issuer: z.object({ id: did, account: did }),
  validFrom: time,
  validUntil: time,
  credentialSubject: z.object({
    id: did,
    field: z.string().regex(/^\P{C}{1,66}$/u, 'a name'),
    level: z.int().min(1).max(MAX_LEVEL),
  }),
  credentialStatus: z.object({
    id: z.string().regex(/^eip155:[1-9]\d{0,14}:0x[0-9a-fA-F]{40}$/, 'eip155:CHAIN:CONTRACT'),
    type: z.literal(STATUS_TYPE),
  }),
})

/** Checks the form only. @throws NexusError `bad-credential`, `bad-did`, `bad-field`, `not-canonical` */
export function parseCredential(json: unknown): Credential {
  const parsed = schema.safeParse(json)
  if (!parsed.success)
    throw inputError('bad-credential', `not a competence credential: ${explainIssues(parsed.error, json)[0]}`)
  const document = json as JsonObject // as given: the hash also covers fields that the schema drops
  const { proof: _, ...unsecured } = document
  const { issuer, validFrom, validUntil, credentialSubject: subject, credentialStatus } = parsed.data
  const [, chain, contract = ''] = credentialStatus.id.split(':')
  const chainId = Number(chain)
  const claims = {
    chainId,
    contract: getAddress(contract),
    issuer: resolveAccount(issuer.account, chainId),
    issuerDid: issuer.id,
    holder: resolveAccount(subject.id, chainId),
    holderDid: subject.id,
    field: subject.field,
    level: subject.level,
    validFrom,
    validUntil,
  }
  return { document, claims, fieldId: fieldId(subject.field), hash: keccak256(canonicalBytes(unsecured)) }
}
