import type { SignedReport } from '@nexus/evidence/onchain/anchor-call'
import { tryAgainError } from '@nexus/kit/errors'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { parseContradictions } from './conflicts.ts'

const MAX_BYTES = 256_000

/**
 * Reports that an operator has gathered signatures for, while another pack was anchored for their feed and sequence.
 * @throws NexusError `peer-unreachable`, `peer-timeout`, `peer-answer` (retryable)
 */
export async function askContradictions(transport: Transport, relayer: string): Promise<SignedReport[]> {
  const url = `${relayer.replace(/\/+$/, '')}/contradictions`
  const answer = await transport.request({ method: 'GET', url, timeoutMs: 10_000, mostBytes: MAX_BYTES })
  if (answer.status === 404) return [] // a release without them
  const reports = parseContradictions(jsonOf(answer))
  if (answer.status === 200 && reports) return reports
  throw tryAgainError('peer-answer', `${url} answered ${answer.status} with something else than a list of reports`)
}
