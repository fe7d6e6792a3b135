import { jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import type { Ask } from './counterpart.ts'
import { inTurns } from './in-turns.ts'

export { inTurns }

/**
 * A bank's answer about the name that belongs to an account.
 * - match, none: it is the name of the payee, or of somebody else.
 * - close: there is a small difference, such as a missing letter.
 * - unknown: the bank does not say, or did not answer in time. Ask again.
 */
export const NAME_RESULTS = ['match', 'close', 'none', 'unknown'] as const
export type NameResult = (typeof NAME_RESULTS)[number]

export interface NameCheck {
  result: NameResult
  /** The name as the bank has it, for a close match. */
  name: string
}
/** Whom to check. */
export interface Named {
  name: string
  to: string
  bank: string
}

/** Banks may take 20 seconds. */
export const NAME_TIMEOUT_MS = 30_000
export const UNKNOWN_NAME: NameCheck = { result: 'unknown', name: '' }
const answer = z.object({ result: z.enum(NAME_RESULTS), name: z.string().max(140).default('') })

/** Asks a bank for a name. Whatever goes wrong, the answer is "unknown". */
export async function checkName(ask: Ask, { name, to, bank }: Named): Promise<NameCheck> {
  const body = new TextEncoder().encode(JSON.stringify({ name, account: to, bank }))
  const reply = await ask('POST', '/payees', { body }).catch(() => null)
  const read = answer.safeParse(reply && jsonOf(reply))
  if (reply?.status !== 200 || !read.success) return UNKNOWN_NAME
  return read.data.result === 'close' ? read.data : { ...read.data, name: '' }
}

/** Asks a bank about each payee who has no clear answer yet, and closes the link. */
export async function askNames<T extends Named & { found: NameCheck | undefined }>(
  link: { check(payee: Named): Promise<NameCheck>; close(): unknown },
  payees: readonly T[],
  keep: (payee: T, found: NameCheck) => void | Promise<void>,
): Promise<void> {
  const open = payees.filter(({ found }) => !found || found.result === 'unknown')
  await inTurns(open, async payee => keep(payee, await link.check(payee))).finally(() => link.close())
}

export type NameCounts = Record<NameResult | 'unchecked', number>
export function countNames(found: readonly (NameResult | undefined)[]): NameCounts {
  const counts: NameCounts = { match: 0, close: 0, none: 0, unknown: 0, unchecked: 0 }
  for (const result of found) counts[result ?? 'unchecked']++
  return counts
}
