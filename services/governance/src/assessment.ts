import { type Hex, keccak256 } from 'viem'
import type { DecodedCall } from './decode.ts'

/** A published form on who could be harmed: docs/how-to/seats.md. */
export interface Assessment {
  url: string
  /** keccak256 of the file. */
  hash: Hex
}

const NAMED = /^Human-rights assessment: (https:\/\/\S+) (0x[0-9a-f]{64})\n+/

/** The reason for a decision names its assessment first, so that its hash is part of what the seats decide. */
export const nameAssessment = ({ url, hash }: Assessment, reason: string): string =>
  `Human-rights assessment: ${url} ${hash}\n\n${reason}`

/** The assessment that a reason names, and the reason itself. */
export function assessmentIn(text: string): { assessment: Assessment | null; reason: string } {
  const [named = '', url, hash] = NAMED.exec(text) ?? []
  return { assessment: url && hash ? { url, hash: hash as Hex } : null, reason: text.slice(named.length) }
}

export const assessmentHash = (file: Uint8Array): Hex => keccak256(file)

/** Calls that appoint a committee, or certify a component for new kinds of cover. */
const ASSESSED =
  /^(?:EvidenceRegistry\.announceConfiguration|(?:Evidence|Operator)Bonds\.announce|ComponentRegistry\.certify)\(/

export const needsAssessment = (calls: readonly DecodedCall[]): boolean =>
  calls.some(call => ASSESSED.test(`${call.contract}.${call.function}`) || needsAssessment(call.carries ?? []))

export const MISSING_ASSESSMENT =
  'the human-rights assessment is missing: a new committee or kind of cover needs one, which says who could be harmed'
