import { withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { type LoanAgreement, parseAgreement } from '@nexus/payout/notice/agreement'
import { type CheckedNotice, draftNotice } from '@nexus/payout/notice/notice'
import { appendSignature } from '@nexus/payout/notice/text'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import type { Account, Address, Client } from 'viem'
import { signMessage } from 'viem/actions'
import { connectReader } from '../chain-reader.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export interface SignTriggerNoticeParameters extends NetworkParameters {
  agreement: LoanAgreement
  /** The agreement's signer. Default: the client's account. */
  account?: Account | Address | undefined
  /** Folders or URLs with evidence packs. Default: the manifest's `publicStores`. */
  packs?: string | readonly string[] | undefined
}

export interface SignTriggerNoticeReturnType extends CheckedNotice {
  /** The signed text. */
  notice: string
  /** The proof file, with its packs. */
  proof: Uint8Array
}

export type SignTriggerNoticeErrorCode =
  | ChainErrorCode
  | 'bad-agreement'
  | 'no-account'
  | 'no-cover-pools'
  | 'no-such-cover'
  | 'no-such-store'
  | 'not-final'
  | 'not-proved'
  | 'not-settled'
  | 'store-unreachable'
  | 'trigger-not-met'
  | 'wrong-signer'

/**
 * Recomputes a cover's settlement, and signs a notice to a lender if it meets the agreed trigger. It sends no transaction.
 * @throws NexusError with a `SignTriggerNoticeErrorCode`
 * @example
 * const agreement = JSON.parse(readFileSync('agreement.json', 'utf8'))
 * const { notice, proof } = await signTriggerNotice(client, { manifest, agreement })
 */
export async function signTriggerNotice(
  client: Client,
  parameters: SignTriggerNoticeParameters,
): Promise<SignTriggerNoticeReturnType> {
  requireNetwork(client, parameters, '{ manifest, agreement }')
  const { manifest, account = client.account, packs = manifest.publicStores ?? [] } = parameters
  const agreement = parseAgreement(parameters.agreement, 'agreement')
  if (!account) throw inputError('no-account', 'there is no account to sign with: pass `account`')
  const address = typeof account === 'string' ? account : account.address
  if (address.toLowerCase() !== agreement.signer.toLowerCase())
    throw inputError(
      'wrong-signer',
      `the agreement names ${agreement.signer} as its signer, but the key is that of ${address}`,
    )
  const deps = { ...(await connect(client, manifest, agreement)), chain: await connectReader(client, manifest) }
  const { text, ...draft } = await withChainErrors(() =>
    draftNotice(deps, agreement, firstOf([packs].flat().map(packSource))),
  )
  return { ...draft, notice: appendSignature(text, await signMessage(client, { account, message: text })) }
}
