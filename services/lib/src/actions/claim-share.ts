import type { SentCall } from '@nexus/actions/send-calls'
import { planHouseholdPayouts } from '@nexus/cover/onchain/distribution/claims'
import { readClaim } from '@nexus/cover/terms/distribution/list'
import type { Address, Client } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'

export interface ClaimShareParameters extends WriteParameters {
  /** The parsed JSON of a household's claim: its line of the file that `nexus distribution create --proofs` wrote. */
  claim: unknown
}
export interface PrepareClaimShareReturnType extends Prepared {
  distribution: Address
  /** The base units that the claim pays; null if the distribution must collect its money first. */
  assets: bigint | null
}
export interface ClaimShareReturnType {
  distribution: Address
  /** Empty if the household has claimed all that is due. */
  transactions: SentCall[]
}
export type ClaimShareErrorCode = SendErrorCode | 'bad-list' | 'no-distributions' | 'nothing-paid'

/**
 * Returns the calls of `claimShare`, and what they pay. It sends nothing.
 * @throws NexusError with a `ClaimShareErrorCode`
 * @example
 * const { assets } = await prepareClaimShare(client, { manifest, claim: JSON.parse(line) })
 */
export async function prepareClaimShare(
  client: Client,
  parameters: ClaimShareParameters,
): Promise<PrepareClaimShareReturnType> {
  requireNetwork(client, parameters, '{ manifest, claim }')
  const claim = readClaim(parameters.claim)
  const { calls, assets, at } = await planHouseholdPayouts(await connectSender(client, parameters), claim.terms, [
    claim,
  ])
  return { calls, distribution: at.distribution, assets }
}

/**
 * Pays a household its share of a payout that many households share. Any account can send it: the money goes to the household.
 * It is safe to repeat.
 * @throws NexusError with a `ClaimShareErrorCode`
 * @example
 * await claimShare(client, { manifest, claim: JSON.parse(line) })
 */
export async function claimShare(client: Client, parameters: ClaimShareParameters): Promise<ClaimShareReturnType> {
  return sendAction(client, parameters, 'claimShare', async () => {
    const { calls, distribution } = await prepareClaimShare(client, parameters)
    return { distribution, calls }
  })
}
