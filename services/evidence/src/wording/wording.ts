/** The wording of a cover or the charter of a rail, as standards/clauses.md defines it. It needs no chain. */

import { canonicalBytes, canonicalJson } from '@nexus/kit/canonical'
import { decodeCanonical } from '@nexus/kit/canonical-document'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { keccak256 } from 'ox/Hash'
import type { Hex } from 'viem'
import { z } from 'zod'
import common from '../../../../standards/clauses.json' with { type: 'json' }
import { findRule, type Scope } from '../packs/clause-rules.ts'
import { type Clause, clauseSchema } from '../packs/clauses.ts'

const MAX_WORDING_BYTES = 65_536

const wordingSchema = z.strictObject({
  version: z.literal(1),
  /** A charter's own text, which no contract enforces. */
  preamble: z.string().min(1).optional(),
  clauses: z.array(clauseSchema).min(1).max(64),
})
export type Wording = z.infer<typeof wordingSchema>

export interface EncodedWording {
  wording: Wording
  bytes: Uint8Array
  hash: Hex
}

/** The clauses of every cover and every charter. JSON has no literal types; `assembleWording` checks them. */
export const commonClauses = common.clauses as readonly Clause[]

const isInScope = (scope: Scope) => (clause: Clause) => findRule(clause.enforcedBy)?.scope === scope

/**
 * Puts further clauses after the common ones. Their placeholders stay open, so that many offers share one wording.
 * @throws NexusError `bad-wording`
 */
export function assembleWording(scope: Scope, further: readonly Clause[], preamble?: string): EncodedWording {
  const distinct = new Map([...commonClauses, ...further].map(clause => [canonicalJson(clause), clause]))
  // A clause with an unknown rule stays, for the schema to refuse it.
  const clauses = [...distinct.values()].filter(clause => (findRule(clause.enforcedBy)?.scope ?? scope) === scope)
  const draft = { version: 1, preamble, clauses }
  const parsed = wordingSchema.safeParse(draft)
  if (!parsed.success)
    throw inputError('bad-wording', `the ${scope}'s wording: ${explainIssues(parsed.error, draft)[0]}`)
  const bytes = canonicalBytes(parsed.data)
  if (bytes.length > MAX_WORDING_BYTES)
    throw inputError(
      'bad-wording',
      `the ${scope}'s wording has ${bytes.length} bytes, and the max is ${MAX_WORDING_BYTES}: shorten its texts`,
    )
  return { wording: parsed.data, bytes, hash: keccak256(bytes, { as: 'Hex' }) }
}

/** Null unless the bytes are a wording of this scope with this hash. */
export function decodeWording(scope: Scope, hash: Hex, bytes: Uint8Array): Wording | null {
  if (bytes.length > MAX_WORDING_BYTES || keccak256(bytes, { as: 'Hex' }) !== hash) return null
  const wording = decodeCanonical(wordingSchema, bytes)
  if (scope === 'cover' && wording?.preamble !== undefined) return null
  return wording?.clauses.every(isInScope(scope)) ? wording : null
}
