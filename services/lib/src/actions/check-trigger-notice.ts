import { withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { type LoanAgreement, parseAgreement } from '@nexus/payout/notice/agreement'
import { type CheckedNotice, verifyNotice } from '@nexus/payout/notice/notice'
import type { Client } from 'viem'
import { connectReader } from '../chain-reader.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export interface CheckTriggerNoticeParameters extends NetworkParameters {
  /** Your own copy: never take it from the notice's sender. */
  agreement: LoanAgreement
  /** The content of notice.txt. */
  notice: string
  /** The bytes of proof.json. */
  proof: Uint8Array
}

export type CheckTriggerNoticeReturnType = CheckedNotice
export type CheckTriggerNoticeErrorCode =
  | ChainErrorCode
  | 'bad-agreement'
  | 'bad-proof'
  | 'no-settlement'
  | 'no-such-transaction'
  | 'not-final'
  | 'not-proved'
  | 'trigger-not-met'
  | 'wrong-notice'
  | 'wrong-proof'

/**
 * Checks a notice's signature, recomputes its settlement, and compares each line. It returns only if the notice holds.
 * @throws NexusError with a `CheckTriggerNoticeErrorCode`
 * @example
 * const { noticeId } = await checkTriggerNotice(client, {
 *   manifest,
 *   agreement: JSON.parse(readFileSync('agreement.json', 'utf8')),
 *   notice: readFileSync('notice/notice.txt', 'utf8'),
 *   proof: readFileSync('notice/proof.json'),
 * })
 */
export async function checkTriggerNotice(
  client: Client,
  parameters: CheckTriggerNoticeParameters,
): Promise<CheckTriggerNoticeReturnType> {
  requireNetwork(client, parameters, '{ manifest, agreement, notice, proof }')
  const { manifest, notice, proof } = parameters
  if (typeof notice !== 'string' || !(proof instanceof Uint8Array))
    throw inputError('usage', 'expected the text of the notice in `notice`, and the bytes of its proof file in `proof`')
  const agreement = parseAgreement(parameters.agreement, 'agreement')
  const deps = { ...(await connect(client, manifest, agreement)), chain: await connectReader(client, manifest) }
  return withChainErrors(() => verifyNotice(deps, agreement, notice, proof))
}
