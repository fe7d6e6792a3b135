import { ExitCode, NexusError } from '@nexus/kit/errors'
import { BaseError } from 'viem'
import type { EvidenceFacts } from './facts.ts'

/** The values on chain, and those derived from public inputs; the step holds when both are the same. */
export interface Comparison {
  expected: Record<string, unknown>
  actual: Record<string, unknown>
  /** For people: how the value came about. */
  note?: string
  /** Problems although the values agree. */
  problems?: readonly string[]
}

/** A step that is the same for all books: it is about a pack, and the terms that pay on it. */
export type EvidenceStep = (facts: EvidenceFacts) => Promise<Comparison>

/** Why a step cannot be made, or null for what must stop everything: nothing can be reached, or a bug. */
export function failureOf(error: unknown): string | null {
  // Data of another shape than the contracts give cannot be decoded: somebody else's words, not a bug here.
  if (error instanceof BaseError) return `malformed: ${error.shortMessage}`
  if (!(error instanceof NexusError) || error.exitCode === ExitCode.tryAgain || error.code === 'no-such-store')
    return null
  return `${error.code}: ${error.message}`
}

/** For facts whose failure a step reports already. */
export function nullIfFailed(error: unknown): null {
  if (failureOf(error) === null) throw error
  return null
}
