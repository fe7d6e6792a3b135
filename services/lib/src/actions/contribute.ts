import { planChecked } from '@nexus/actions/check-again'
import { type Sender, type SentCall, simulateCall } from '@nexus/actions/send-calls'
import { type Contribution, type ContributionRequest, planContribution } from '@nexus/funding/chain/contribution'
import { requireBalances } from '@nexus/funding/chain/payment'
import { readRoundTokens } from '@nexus/funding/chain/tokens'
import type { Address, Client } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { connectSender, sendAction, type WriteParameters } from '../write.ts'
import type { GetRoundErrorCode } from './get-round.ts'

export interface ContributeParameters extends WriteParameters, ContributionRequest {
  /** The address of the round. */
  round: Address
}
export interface PrepareContributeParameters extends ContributeParameters {
  /** False skips the simulation and the check of balances, for callers that do both themselves. */
  simulate?: boolean
}
export type PrepareContributeReturnType = Contribution
export interface ContributeReturnType extends Omit<Contribution, 'calls'> {
  transactions: SentCall[]
}
export type ContributeErrorCode =
  | SendErrorCode
  | GetRoundErrorCode
  | 'bad-gift'
  | 'no-such-token'
  | 'no-attestation'
  | 'lookup-failed'
  | 'other-account'
  | 'paid-by-other'
  | 'old-wallet'
  | 'too-little'

/**
 * Checks donations and returns the calls of `contribute`. It sends nothing. An account with a local key signs a permit for the amount
 * that is due, if the token has permits; any other account gets an approval as the first call.
 * @throws NexusError with a `ContributeErrorCode`
 * @example
 * const { calls, changes } = await prepareContribute(client, { manifest, round, donations: [{ projectId: 0, assets: 40_000_000n }] })
 */
export async function prepareContribute(
  client: Client,
  parameters: PrepareContributeParameters,
): Promise<PrepareContributeReturnType> {
  const sender = await connectSender(client, parameters)
  return planChecked(() => planAndSimulate(sender, parameters))
}

async function planAndSimulate(sender: Sender, parameters: PrepareContributeParameters): Promise<Contribution> {
  const { network, account } = sender
  const round = await readRoundTokens(network, parameters.round)
  const contribution = await planContribution(network, round, account, parameters)
  const [first] = contribution.calls
  if (parameters.simulate !== false && first) {
    await requireBalances(network, round, account.address, contribution.changes)
    await simulateCall(sender, first)
  }
  return contribution
}

/**
 * Donates to projects of a quadratic funding round, or changes or withdraws donations. The first donation also registers the account
 * as a person, with the attestation that the round's attester made.
 * @throws NexusError with a `ContributeErrorCode`
 * @example
 * const { transactions } = await contribute(client, {
 *   manifest,
 *   round,
 *   donations: [
 *     { projectId: 0, assets: 40_000_000n },
 *     { projectId: 2, assets: 10_000_000n },
 *   ],
 * })
 */
export async function contribute(client: Client, parameters: ContributeParameters): Promise<ContributeReturnType> {
  return sendAction(client, parameters, 'contribute', () => prepareContribute(client, parameters))
}
