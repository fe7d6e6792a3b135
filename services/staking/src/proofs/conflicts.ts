/** Two reports for one feed and sequence. Browsers read them too. */

import { reportOfCall, type SignedReport } from '@nexus/evidence/onchain/anchor-call'
import { unpackHeader } from '@nexus/kit/report'
import type { Hex } from 'viem'

/** A relayer lists at most 16. One that invents more keeps nobody busy. */
const MAX_LISTED = 16

/** The reports in a relayer's answer to `GET /contradictions`. @returns null for any other JSON */
export function parseContradictions(json: unknown): SignedReport[] | null {
  const { contradictions } = (json ?? {}) as { contradictions?: unknown }
  if (!Array.isArray(contradictions)) return null
  return contradictions.slice(0, MAX_LISTED).flatMap(one => {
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
