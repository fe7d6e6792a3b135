import { tryAgainError } from '@nexus/kit/errors'
import { unpackHeader } from '@nexus/kit/report'
import { jsonOf, type Transport } from '@nexus/runtime/transport'
import type { Hex } from 'viem'
import { reportOfCall, type SignedReport } from './anchor-call.ts'

/** A relayer lists at most 16. One that invents more keeps nobody busy. */
const MOST_LISTED = 16
const MOST_BYTES = 256_000

/**
 * Reports that an operator has gathered signatures for, while another pack was anchored for their feed and sequence.
 * @throws NexusError `peer-unreachable`, `peer-timeout`, `peer-answer` (retryable)
 */
export async function askContradictions(transport: Transport, relayer: string): Promise<SignedReport[]> {
  const url = `${relayer.replace(/\/+$/, '')}/contradictions`
  const answer = await transport.request({ method: 'GET', url, timeoutMs: 10_000, mostBytes: MOST_BYTES })
  if (answer.status === 404) return [] // a release without them
  const { contradictions } = (jsonOf(answer) ?? {}) as { contradictions?: unknown }
  if (answer.status !== 200 || !Array.isArray(contradictions))
    throw tryAgainError('peer-answer', `${url} answered ${answer.status} with something else than a list of reports`)
  return contradictions.slice(0, MOST_LISTED).flatMap(one => {
    const call = (one as { anchorCall?: unknown } | null)?.anchorCall
    const report = typeof call === 'string' && /^0x([0-9a-f]{2})+$/.test(call) ? reportOfCall(call as Hex) : null
    return report ?? []
  })
}

/** Whether two reports are for one feed and sequence, and name different packs. */
export const contradict = (one: SignedReport, other: SignedReport): boolean =>
  one.feedId === other.feedId &&
  one.aepId !== other.aepId &&
  unpackHeader(one.header).sequence === unpackHeader(other.header).sequence
