import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Claim, DistributionTerms } from '../../terms/distribution/list.ts'
import { claimCall, preparation } from './calls.ts'
import { readClaimWindow } from './claim-window.ts'
import { type DistributionAt, findDistribution, moneyOf } from './read.ts'

export interface PlannedClaims {
  calls: PlannedCall[]
  /** The base units that they pay; null if the distribution must collect its money first. */
  assets: bigint | null
}

/** Keeps the claims that would pay now. If the distribution must collect its money first, it keeps all. */
export async function planClaims(
  sender: Sender,
  at: DistributionAt,
  claims: readonly Claim[],
  isPrepared: boolean,
): Promise<PlannedClaims> {
  const calls = claims.map(claim => claimCall(at.distribution, claim))
  if (!isPrepared)
    return { calls: calls.map(call => Object.assign(call, { afterOthers: true as const })), assets: null }
  const paying: PlannedCall[] = []
  let assets = 0n
  for (const call of calls) {
    const paid = await simulateCall(sender, call).catch(error => {
      if (error instanceof NexusError && error.details['reason'] === 'Distributions_NothingPaid') return 0n
      throw error
    })
    if (paid === 0n) continue
    assets += paid as bigint // what claim returns
    paying.push(call)
  }
  return { calls: paying, assets }
}

/**
 * Plans all calls that pay households: open the distribution, collect its money, claim. No call is planned if all was claimed.
 * @throws NexusError `no-distributions`, `nothing-paid`, `would-revert`
 */
export async function planHouseholdPayouts(
  sender: Sender,
  terms: DistributionTerms,
  claims: readonly Claim[],
): Promise<PlannedClaims & { at: DistributionAt; waitingAssets: bigint }> {
  const { network } = sender
  const at = await findDistribution(network, terms)
  const money = await moneyOf(network, terms, at)
  if (money.waiting === 0n && money.collected === 0n)
    throw inputError('nothing-paid', `nothing was paid to ${at.holder} yet: claim after the cover is settled`, {
      ...at,
    })
  const before = preparation(network, terms, at, money)
  const { calls, assets } = await planClaims(sender, at, claims, before.length === 0)
  return { calls: calls.length === 0 ? [] : [...before, ...calls], assets, at, waitingAssets: money.waiting }
}

/** Plans the calls that send the commons what can no longer be claimed. No call is planned if nothing is left. */
export async function planRest(
  network: Readable,
  terms: DistributionTerms,
): Promise<{ calls: PlannedCall[]; assets: bigint; at: DistributionAt }> {
  const at = await findDistribution(network, terms)
  const money = await moneyOf(network, terms, at)
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  // Before the end, the contract refuses the call and names the date.
  const assets =
    timestamp < terms.claimsEndAt
      ? money.waiting + money.unclaimed
      : (await readClaimWindow(network, terms, at, money)).restAssets
  const open = preparation(network, terms, at, { ...money, waiting: 0n })
  const call: PlannedCall = {
    label: 'send the rest to the commons',
    address: at.distribution,
    abi: distributionAbi,
    functionName: 'sendRest',
    args: [terms.asset],
    ...(at.isOpen ? {} : { afterOthers: true }),
  }
  return { calls: assets === 0n ? [] : [...open, call], assets, at }
}
