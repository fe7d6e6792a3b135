import { withChainErrors } from '@nexus/actions/reading'
import { createWiring, sendCalls } from '@nexus/actions/send-calls'
import { planGate } from '@nexus/funding/chain/new-gate'
import { ensureDeployed, ownArtifact } from '@nexus/runtime/chain/create2'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { connectSender, type WriteParameters } from '../write.ts'

export interface DeployGateParameters extends WriteParameters {
  /** Whose attestations count. By default, the account's. */
  attester?: Address | undefined
  /** The lowest score that a person needs. Default: 1. */
  threshold?: bigint | undefined
}

export type DeployGateErrorCode = SendErrorCode | 'no-funding' | 'no-attestations' | 'bad-address'

/**
 * Deploys an identity check for rounds, which decides who counts as a person. The same parameters give the same contract.
 * @throws NexusError with a `DeployGateErrorCode`
 * @example
 * const { gate } = await deployGate(client, { manifest })
 */
export async function deployGate(client: Client, parameters: DeployGateParameters): Promise<{ gate: Address }> {
  const sender = await connectSender(client, parameters)
  const { threshold = 1n, receiptTimeoutMs: timeoutMs } = parameters
  const attester = parseRecipient(parameters.attester ?? sender.account.address, 'attester')
  const { calls, args } = await planGate(sender.network, { attester, threshold })
  await sendCalls(sender, calls)
  const wiring = { ...createWiring(sender), timeoutMs }
  return { gate: await withChainErrors(() => ensureDeployed(wiring, 'the gate', ownArtifact('AttestationGate'), args)) }
}
