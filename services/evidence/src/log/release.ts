import { createHash, sign, verify } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { inputError, verificationError } from '@nexus/kit/errors'
import { z } from 'zod'
import { type PublicKey, publicText, type SecretKey, verifyingKey } from './notes.ts'

/** A statement of in-toto, which says how files were built in the form of SLSA. */
const TYPE = 'application/vnd.in-toto+json'
const STATEMENT = 'https://in-toto.io/Statement/v1'
const PROVENANCE = 'https://slsa.dev/provenance/v1'

const digest = z.record(z.string(), z.string())
const statementSchema = z.object({
  _type: z.literal(STATEMENT),
  predicateType: z.literal(PROVENANCE),
  subject: z.array(z.object({ name: z.string(), digest })).min(1),
  predicate: z.object({
    buildDefinition: z.object({
      buildType: z.string(),
      externalParameters: z.object({ version: z.string() }),
      internalParameters: z.record(z.string(), z.string()),
      resolvedDependencies: z.array(z.object({ name: z.string(), digest })),
    }),
    runDetails: z.object({
      builder: z.object({ id: z.string() }),
      metadata: z.object({ finishedOn: z.string() }),
    }),
  }),
})
export type ReleaseStatement = z.infer<typeof statementSchema>

const envelopeSchema = z.object({
  payloadType: z.literal(TYPE),
  payload: z.base64(),
  signatures: z.array(z.object({ keyid: z.string().optional(), sig: z.base64() })).min(1),
})

export interface Release {
  version: string
  /** Files by name, with their hashes in hex. The first is the package, with a `dirHash` of what is in it. */
  files: { name: string; digest: Record<string, string> }[]
  commit: string
  /** Of the file that locks all dependencies. */
  lockSha256: string
  /** Names and versions of the tools. */
  tools: Record<string, string>
  builtAt: string
}

/** @param builder name of the key that signs, such as example.org/releases */
export const releaseStatement = (
  { version, files, commit, lockSha256, tools, builtAt }: Release,
  builder: string,
): ReleaseStatement => ({
  _type: STATEMENT,
  subject: files,
  predicateType: PROVENANCE,
  predicate: {
    buildDefinition: {
      buildType: 'urn:nexus:npm-pack:1',
      externalParameters: { version },
      internalParameters: tools,
      resolvedDependencies: [
        { name: 'source', digest: { gitCommit: commit } },
        { name: 'package-lock.json', digest: { sha256: lockSha256 } },
      ],
    },
    runDetails: { builder: { id: `https://${builder}` }, metadata: { finishedOn: builtAt } },
  },
})

/** The bytes that DSSE signs: type and text, each with its length. */
const signed = (payload: Uint8Array): Buffer =>
  Buffer.concat([Buffer.from(`DSSEv1 ${TYPE.length} ${TYPE} ${payload.length} `), payload])

/** A statement in a signed envelope (DSSE). */
export function signStatement(statement: ReleaseStatement, key: SecretKey): string {
  const payload = Buffer.from(JSON.stringify(statement))
  const signature = sign(null, signed(payload), key.secret).toString('base64')
  const signatures = [{ keyid: publicText(key), sig: signature }]
  return `${JSON.stringify({ payloadType: TYPE, payload: payload.toString('base64'), signatures })}\n`
}

/** @throws NexusError `bad-statement`; `not-signed` if this key did not sign it */
export function readStatement(text: string, key: PublicKey): ReleaseStatement {
  const envelope = parsed(text, envelopeSchema)
  const payload = Buffer.from(envelope.payload, 'base64')
  const isSigned = envelope.signatures.some(({ sig }) =>
    verify(null, signed(payload), verifyingKey(key), Buffer.from(sig, 'base64')),
  )
  if (!isSigned) throw verificationError('not-signed', `the statement is not signed by ${key.name}`, { key: key.name })
  return parsed(payload.toString('utf8'), statementSchema)
}

function parsed<T>(text: string, schema: z.ZodType<T>): T {
  try {
    return schema.parse(JSON.parse(text))
  } catch (cause) {
    throw inputError('bad-statement', 'this is no signed statement of a release (NAME.intoto.json)', {}, cause)
  }
}

/** One hash over all files of a folder, as Go's `dirhash.Hash1` and in-toto's `dirHash` define it. */
export function hashFolder(folder: string): string {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => !entry.isDirectory())
    .map(entry => path.relative(folder, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'))
  const all = createHash('sha256')
  for (const file of files.sort())
    all.update(
      `${createHash('sha256')
        .update(readFileSync(path.join(folder, file)))
        .digest('hex')}  ${file}\n`,
    )
  return all.digest('hex')
}
