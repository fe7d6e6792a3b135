import { createHash } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import { decodeText } from '@nexus/kit/tables/text'
import type { Store } from '@nexus/runtime/database/sqlite'
import { compileRule, splitRules } from './file.ts'
import { ruleEnvironment } from './language.ts'

export interface AdoptedRules {
  /** SHA-256 of the file's bytes, as `sha256sum` prints it. */
  hash: string
  file: string
  text: string
  sentences: string[]
  adoptedBy: string
  adoptedAt: string
}

export const MAX_RULES_BYTES = 65_536

/** Checks a file of rules, and makes it the ledger's. Adopting the current one again changes nothing. @throws NexusError `bad-rules`, Refusal */
export function adoptRules(
  store: Store,
  { bytes, file, by, at }: { bytes: Uint8Array; file: string; by: string; at: string },
): AdoptedRules {
  if (bytes.length > MAX_RULES_BYTES)
    throw inputError('bad-rules', `${file} has more than ${MAX_RULES_BYTES} bytes: is it the file of rules?`, { file })
  const text = decodeText(bytes)
  const environment = ruleEnvironment(() => 0n) // nothing is evaluated
  const sentences = splitRules(text, file).map(rule => compileRule(environment, rule, file).sentence)
  const hash = createHash('sha256').update(bytes).digest('hex')
  return store.atomically(() => {
    const current = currentRules(store)
    if (current?.hash === hash) return current
    store.run(
      'INSERT INTO rule_files (hash, file, content, adoptedBy, adoptedAt) VALUES (?, ?, ?, ?, ?)',
      hash,
      file,
      text,
      by,
      at,
    )
    return { hash, file, text, sentences, adoptedBy: by, adoptedAt: at }
  })
}

/** Every file that was adopted, the oldest first. */
export const rulesHistory = (store: Store): AdoptedRules[] =>
  store
    .all<Omit<AdoptedRules, 'text' | 'sentences'> & { content: string }>(
      'SELECT hash, file, content, adoptedBy, adoptedAt FROM rule_files ORDER BY number',
    )
    .map(({ content, ...about }) => ({
      ...about,
      text: content,
      sentences: splitRules(content, about.file).map(({ sentence }) => sentence),
    }))

export const currentRules = (store: Store): AdoptedRules | null => rulesHistory(store).at(-1) ?? null
