/** The template of a notice. A check writes the text again and compares it, so version 1 must never change. */
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isHex } from 'viem'
import type { PaidReading } from '../reconstruct/describe.ts'
import type { LoanAgreement } from './agreement.ts'

export interface MetTrigger {
  /** The transaction that settled the cover. */
  hash: Hex
  contract: Address
  settledAt: number
  /** The part of the sum insured that the cover pays; 10^18 is all of it. */
  payoutWad: bigint
  readings: readonly PaidReading[]
}

/** A wad has so many decimals as a percentage. */
export const PERCENT_DECIMALS = 16

const CLAUSES = { 'credit-line': 'contingent credit line', 'debt-pause': 'debt pause' }
const SIGNATURE_LABEL = '\n\nSignature (EIP-191): '

export const exactPercent = (wad: bigint): string => `${trimDecimal(unscaleDecimal(wad, PERCENT_DECIMALS))} %`

/** All notices under one agreement have one ID, so that a lender honours only one. */
export const deriveNoticeId = (agreement: LoanAgreement): Hex => sha256Hex(canonicalBytes({ ...agreement }))

export const proofLine = (proof: Uint8Array): string => `Proof file (SHA-256): ${sha256Hex(proof).slice(2)}`

export const noticeText = (agreement: LoanAgreement, trigger: MetTrigger, proof: Uint8Array): string =>
  [
    'Notice that a trigger was met (Nexus, version 1)',
    '',
    `Notice ID: ${deriveNoticeId(agreement)}`,
    `Lender: ${agreement.lender}`,
    `Borrower: ${agreement.borrower}`,
    `Agreement: ${agreement.reference}`,
    `Clause: ${CLAUSES[agreement.clause]}`,
    `Agreed effect: ${agreement.effect}`,
    '',
    `Trigger: the cover pays at least ${agreement.minPayoutPercent} % of its sum insured`,
    `Result: it pays ${exactPercent(trigger.payoutWad)}, settled at ${formatUtcSeconds(trigger.settledAt)}`,
    ...trigger.readings.map(
      ({ value, startsAt, endsAt, aepId }) =>
        `Final reading: ${value} from ${formatUtcSeconds(startsAt)} to ${formatUtcSeconds(endsAt)}, evidence ${aepId}`,
    ),
    '',
    `Cover: ${agreement.coverId}`,
    `Contract: ${trigger.contract} on chain ${agreement.chainId}`,
    `Transaction: ${trigger.hash}`,
    proofLine(proof),
    `Signer: ${agreement.signer}`,
  ].join('\n')

export const appendSignature = (text: string, signature: Hex): string => `${text}${SIGNATURE_LABEL}${signature}\n`

/** Accepts the line ends and byte-order mark that mail programs add. @throws NexusError `wrong-notice` */
export function splitSignature(notice: string): { text: string; signature: Hex } {
  const [text = '', signature, ...rest] = notice.replace(/\r\n?/g, '\n').normalize().trim().split(SIGNATURE_LABEL)
  if (isHex(signature) && rest.length === 0) return { text, signature }
  throw verificationError('wrong-notice', 'the notice does not end with one signature: ask its sender for the original')
}
