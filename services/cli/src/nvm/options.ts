import { rationaleHashOf } from '@nexus/governance/decision'
import { MAX_SEATS } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { optional } from '../shared/fields.ts'
import { readText } from '../shared/files.ts'

export const DECISION = '0x5d1f0c6be2a94c7f83a1d0e94b7c26f18e35ab90d7c4f2613be08a97d5e4c312'

export function parseSeatId(text: string): number {
  if (/^\d$/.test(text) && Number(text) < MAX_SEATS) return Number(text)
  throw inputError('bad-seat', `invalid seat "${text}": expected 0 to ${MAX_SEATS - 1}`, { text })
}

export function parseWhole(text: string, what: string, most = 2n ** 64n - 1n): bigint {
  if (/^(0|[1-9]\d{0,19})$/.test(text) && BigInt(text) <= most) return BigInt(text)
  throw inputError('bad-number', `invalid ${what} "${text}": expected a whole number from 0 to ${most}`, { what, text })
}

export interface RationaleOptions {
  reason?: string
  reasonFile?: string
}

export const rationaleOptions = {
  reason: optional('text', 'Reason for the decision or vote; its keccak256 hash goes on chain'),
  reasonFile: optional('file', 'Read the reason from this UTF-8 file'),
}

/** Nobody decides without saying why. @throws NexusError `no-rationale` */
export async function rationaleOf({ reason, reasonFile }: RationaleOptions): Promise<{ text: string; hash: Hex }> {
  if ((reason === undefined) === (reasonFile === undefined))
    throw inputError('no-rationale', 'a reason is required: give either --reason TEXT or --reason-file FILE')
  const text = reason ?? (await readText(`${reasonFile}`))
  if (text.trim() === '')
    throw inputError('no-rationale', 'the reason is empty: write at least one word', { file: reasonFile ?? null })
  return { text, hash: rationaleHashOf(text) }
}

/**
 * The words behind hashes, as far as somebody has them: texts, or ballot files that carry theirs. The hash decides, so a file says
 * nothing that was not signed.
 */
export async function rationalesIn(files: readonly string[]): Promise<ReadonlyMap<Hex, string>> {
  const known = new Map<Hex, string>()
  for (const file of files) {
    const text = await readText(file)
    known.set(rationaleHashOf(text), text)
    const carried = rationaleCarriedBy(text)
    if (carried !== null) known.set(rationaleHashOf(carried), carried)
  }
  return known
}

function rationaleCarriedBy(text: string): string | null {
  try {
    const { rationale } = JSON.parse(text) as { rationale?: unknown }
    return typeof rationale === 'string' ? rationale : null
  } catch {
    return null // a text, then
  }
}
