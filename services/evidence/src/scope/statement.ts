import { canonicalBytes, type Hex, sha256Hex } from '@nexus/kit/canonical'
import type { SigningKey } from '@nexus/runtime/keys/device-key'
import { address } from '@nexus/runtime/service/config'
import { signBytes } from '@nexus/runtime/signer/account'
import { hashMessage, recoverAddress } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { z } from 'zod'
import { scopeSchema } from './scope.ts'

export const MAX_STATEMENT_BYTES = 2_000_000
/** Keeps this signature apart from those of reports and receipts. */
const TYPE = 'nexus/operator-scope/1'

const statementSchema = z.object({
  type: z.literal(TYPE),
  chainId: z.int().positive(),
  registry: address,
  operator: address,
  /** Unix seconds, by the operator's clock. */
  statedAt: z.int().min(0),
  /** Whether an observatory that follows the sold covers has called this relayer lately. */
  hasObservatory: z.boolean(),
  scope: scopeSchema,
})
/** An operator's public word on what it measures. */
export type Statement = z.infer<typeof statementSchema>

const signedSchema = z.object({
  statement: z.unknown(),
  signature: z.templateLiteral(['0x', z.string().regex(/^[0-9a-f]{130}$/)]),
})

/** Its path in a public store. */
export const statementPath = (operator: Hex): string => `scopes/${operator}.json`

export async function signStatement(fields: Omit<Statement, 'type'>, key: SigningKey): Promise<Uint8Array> {
  const statement = { type: TYPE, ...fields }
  const bytes = canonicalBytes(statement)
  const signer = typeof key === 'string' ? privateKeyToAccount(key) : key
  const signature = await signBytes(signer, bytes)
  return canonicalBytes({ statement, signature })
}

/** Undefined unless the bytes are a statement about this registry, signed by the operator that it names. */
export async function readStatement(
  bytes: Uint8Array,
  expected: Pick<Statement, 'chainId' | 'registry'>,
): Promise<Statement | undefined> {
  try {
    const signed = signedSchema.parse(JSON.parse(new TextDecoder().decode(bytes)))
    const statement = statementSchema.parse(signed.statement)
    if (statement.chainId !== expected.chainId || statement.registry !== expected.registry.toLowerCase())
      return undefined
    const raw = canonicalBytes(signed.statement)
    for (const hash of [sha256Hex(raw), hashMessage({ raw })])
      if ((await recoverAddress({ hash, signature: signed.signature })).toLowerCase() === statement.operator)
        return statement
    return undefined
  } catch {
    return undefined
  }
}
