import { hasFunction } from '@nexus/actions/has-function'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import type { DistributionTerms } from '../../terms/distribution/list.ts'
import { type DistributionAt, factoryOf, type Money } from './read.ts'

/** As in IDistribution.sol. */
export const LATE_CLAIM_SECONDS = 90 * 86_400

/** What the households of a list can still claim. Amounts are base units. */
export interface ClaimWindow {
  /** The list's `claimsEndAt` has passed, and no late payment is open or waits. */
  isOver: boolean
  /** Collected payments whose claims have not ended, claimed or not. */
  openAssets: bigint
  /** What anyone can send to the commons now. */
  restAssets: bigint
  /** The first end of claims on money that is there, in unix seconds; the list's `claimsEndAt` if there is none. */
  endsAt: number
}

/** The end of claims on a payment that is collected at `now`. */
export function claimsEndFor(claimsEndAt: number, now: number): number {
  const periods = Math.floor((now + LATE_CLAIM_SECONDS - claimsEndAt) / LATE_CLAIM_SECONDS) + 1
  return claimsEndAt + Math.max(0, periods) * LATE_CLAIM_SECONDS
}

export async function readClaimWindow(
  network: Readable,
  { claimsEndAt }: DistributionTerms,
  at: DistributionAt,
  money: Money,
): Promise<ClaimWindow> {
  const { client, manifest } = network
  const [{ timestamp }, paysLate] = await Promise.all([
    withChainErrors(() => client.getBlock()),
    hasFunction(network, factoryOf(manifest), 'lateClaimSeconds()'),
  ])
  const hasEnded = timestamp >= claimsEndAt
  if (!paysLate)
    return {
      isOver: hasEnded,
      openAssets: hasEnded ? 0n : money.collected,
      restAssets: hasEnded ? money.waiting + money.unclaimed : 0n,
      endsAt: claimsEndAt,
    }
  const [openAssets, restAssets, endsAt] = at.isOpen
    ? await withChainErrors(() =>
        client.readContract({ address: at.distribution, abi: distributionAbi, functionName: 'claimWindow' }),
      )
    : [0n, hasEnded ? money.unclaimed : 0n, claimsEndAt]
  const isOnlyWaiting = openAssets === 0n && money.waiting > 0n
  return {
    isOver: hasEnded && openAssets === 0n && money.waiting === 0n,
    openAssets,
    restAssets,
    endsAt: isOnlyWaiting ? claimsEndFor(claimsEndAt, Number(timestamp)) : Number(endsAt),
  }
}
