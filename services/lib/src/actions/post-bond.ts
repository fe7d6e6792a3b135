import type { SentCall } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import { checkBondPost, planBondPost } from '@nexus/staking/operator-bonds/post'
import { readCommitteeId } from '@nexus/staking/operator-bonds/terms'
import type { Address, Client, Hex } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { throwForSdk } from '../remedies.ts'
import { requireParameters } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'

export interface PostBondParameters extends WriteParameters {
  /** The committee exactly as it will be announced, with the operators in ascending order. */
  committee: { operators: readonly Address[]; pqKeyHashes: readonly Hex[]; quorum: number; number: number }
  /** Whose bond it is. By default, the account's. */
  operator?: Address | undefined
}

export interface PostBondReturnType {
  committeeId: Hex
  transactions: SentCall[]
}

export type PostBondErrorCode = SendErrorCode | 'no-bonds' | 'bad-address' | 'not-a-member' | 'not-enough'

/**
 * Checks a bond, and returns the calls of `postBond`. It sends nothing.
 * @throws NexusError with a `PostBondErrorCode`
 * @example
 * const { calls } = await preparePostBond(client, { manifest, committee })
 */
export async function preparePostBond(
  client: Client,
  parameters: PostBondParameters,
): Promise<Prepared & { committeeId: Hex }> {
  const { network, account } = await connectSender(client, parameters)
  requireParameters(parameters.committee, '{ committee: { operators, pqKeyHashes, quorum, number } }')
  const { operators, pqKeyHashes, quorum, number } = parameters.committee
  // The registry would refuse another order, and the bond would be locked for a month.
  if (operators.some((one, n) => BigInt(one) <= BigInt(operators[n - 1] ?? 0)))
    throw inputError('usage', 'list the operators of `committee` once each, in ascending order of their addresses')
  const operator = parseRecipient(parameters.operator ?? account.address, 'operator')
  const committeeId = await readCommitteeId(network, [operators, pqKeyHashes, quorum, BigInt(number)])
  await checkBondPost(network, { committeeId, members: operators, operator, activeFrom: undefined }).catch(throwForSdk)
  const { calls } = await planBondPost({ chain: network, account: account.address }, committeeId, operator)
  return { calls, committeeId }
}

/**
 * Posts an operator's bond for a committee that the admin will announce. If a decision names the committee, use `staking.bond`.
 * @throws NexusError with a `PostBondErrorCode`
 * @example
 * await postBond(client, { manifest, committee: { operators, pqKeyHashes, quorum: 3, number: 2 } })
 */
export async function postBond(client: Client, parameters: PostBondParameters): Promise<PostBondReturnType> {
  return sendAction(client, parameters, 'postBond', () => preparePostBond(client, parameters))
}
