import { type SentCall, simulateCall } from '@nexus/actions/send-calls'
import { registerAsPerson } from '@nexus/funding/actions/gifts'
import { readRoundTokens } from '@nexus/funding/chain/tokens'
import type { Address, Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetRoundErrorCode } from './get-round.ts'

export interface RegisterDonorParameters extends WriteParameters {
  /** The address of the round. */
  round: Address
  /** The UID of the attestation that the account is one person. By default it is looked up. */
  attestation?: Hex
}
export interface PrepareRegisterDonorReturnType extends Prepared {
  attestation: Hex
}
export interface RegisterDonorReturnType {
  attestation: Hex
  transactions: SentCall[]
}
export type RegisterDonorErrorCode =
  SendErrorCode | GetRoundErrorCode | 'no-attestation' | 'lookup-failed' | 'other-account'

/**
 * Simulates `registerDonor` and returns its call. It sends nothing.
 * @throws NexusError with a `RegisterDonorErrorCode`
 * @example
 * const { calls, attestation } = await prepareRegisterDonor(client, { manifest, round })
 */
export async function prepareRegisterDonor(
  client: Client,
  parameters: RegisterDonorParameters,
): Promise<PrepareRegisterDonorReturnType> {
  const sender = await connectSender(client, parameters)
  const round = await readRoundTokens(sender.network, parameters.round)
  const context = { chain: sender.network, account: sender.account.address }
  const input = { round: round.address, attestation: parameters.attestation }
  const { calls, attestation } = await registerAsPerson.prepare(context, input)
  const [call] = calls
  await simulateCall(sender, call)
  return { calls: [call], attestation }
}

/**
 * Registers an account as a person in a round. The first `contribute` does this too. An account whose attestation was revoked keeps
 * its donations if it registers with a new one before the review ends. The person's new account takes them over in the same way.
 * @throws NexusError with a `RegisterDonorErrorCode`
 * @example
 * await registerDonor(client, { manifest, round })
 */
export async function registerDonor(
  client: Client,
  parameters: RegisterDonorParameters,
): Promise<RegisterDonorReturnType> {
  return sendAction(client, parameters, 'registerDonor', async () => {
    const { calls, attestation } = await prepareRegisterDonor(client, parameters)
    return { attestation, calls }
  })
}
