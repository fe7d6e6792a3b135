/** W3C Data Integrity proofs of the cryptosuite eddsa-jcs-2022, with did:key. */
import { canonicalBytes, canonicalJson } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { ed25519 } from '@noble/curves/ed25519.js'
import { concatBytes, sha256 } from 'viem'
import { z } from 'zod'
import { DID_KEY } from './did.ts'
import { decodeMultibase, decodeMultikey, encodeMultibase, encodeMultikey } from './multibase.ts'

export type JsonObject = Readonly<Record<string, unknown>>

export interface SigningKey {
  did: string
  secretKey: Uint8Array
}

export const createSigningKey = (secretKey: Uint8Array = ed25519.utils.randomSecretKey()): SigningKey => ({
  did: DID_KEY + encodeMultikey('ed25519', ed25519.getPublicKey(secretKey)),
  secretKey,
})

export const exportSigningKey = ({ did, secretKey }: SigningKey) => ({
  type: 'Multikey',
  controller: did,
  publicKeyMultibase: did.slice(DID_KEY.length),
  secretKeyMultibase: encodeMultikey('ed25519Secret', secretKey),
})

/** Reads a Multikey document. Some libraries append the public key to the secret one. @throws NexusError `bad-key` */
export function importSigningKey(json: unknown): SigningKey {
  const text = z.object({ secretKeyMultibase: z.string() }).safeParse(json).data?.secretKeyMultibase ?? ''
  const secret = decodeMultikey('ed25519Secret', text) ?? decodeMultikey('ed25519Secret', text, 64)
  if (secret) return createSigningKey(secret.slice(0, 32))
  throw inputError('bad-key', 'invalid signing key: expected a Multikey document with an Ed25519 secretKeyMultibase')
}

const SUITE = { type: 'DataIntegrityProof', cryptosuite: 'eddsa-jcs-2022', proofPurpose: 'assertionMethod' } as const

/** Strict: a proof with an expiry, a domain or a challenge has conditions that are not checked here. */
const proofSchema = z.strictObject({
  '@context': z.unknown().optional(),
  id: z.string().optional(),
  type: z.literal(SUITE.type),
  cryptosuite: z.literal(SUITE.cryptosuite),
  proofPurpose: z.literal(SUITE.proofPurpose),
  created: z.iso.datetime({ offset: true }).optional(),
  verificationMethod: z.string(),
  proofValue: z.string(),
})

const hashData = (options: JsonObject, document: JsonObject): Uint8Array =>
  concatBytes([options, document].map(part => sha256(canonicalBytes(part), 'bytes')))

export function addProof(document: JsonObject, { did, secretKey }: SigningKey, created: string): JsonObject {
  const verificationMethod = `${did}#${did.slice(DID_KEY.length)}`
  const options = { ...SUITE, created, verificationMethod, '@context': document['@context'] }
  const proofValue = encodeMultibase(ed25519.sign(hashData(options, document), secretKey))
  return { ...document, proof: { ...options, proofValue } }
}

/** The did:key that signed a document, or null if its proof fails. Anyone can sign anything: compare it with the issuer. */
export function verifyProof({ proof, ...document }: JsonObject): string | null {
  const parsed = proofSchema.safeParse(proof)
  if (!parsed.success) return null
  const { proofValue, ...options } = parsed.data
  const context = options['@context']
  if (context !== undefined && canonicalJson(context) !== canonicalJson(document['@context'] ?? null)) return null
  const [, multikey = ''] = /^did:key:(\w+)#\1$/.exec(options.verificationMethod) ?? []
  const publicKey = decodeMultikey('ed25519', multikey)
  const signature = decodeMultibase(proofValue, 64)
  if (!publicKey || !signature) return null
  // By the default rules, a key of small order has a signature that fits every document.
  return ed25519.verify(signature, hashData(options, document), publicKey, { zip215: false })
    ? DID_KEY + multikey
    : null
}

/** A document can have a set of proofs. Each covers the document without any of them, and one by this key is enough. */
export const hasProofBy = (document: JsonObject, did: string): boolean =>
  [document['proof']].flat().some(proof => verifyProof({ ...document, proof }) === did)
