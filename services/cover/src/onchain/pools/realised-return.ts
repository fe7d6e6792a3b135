import { WAD } from '@nexus/kit/bigint'
import type { OfferDescription } from './describe-offer.ts'
import type { PoolDescription } from './describe-pool.ts'

type Sold = Pick<OfferDescription, 'status' | 'sumInsuredAssets'>

/** Sales have ended, and no cover holds capital. False if an offer is missing. */
export const isSeasonOver = (pool: Pick<PoolDescription, 'state' | 'coverIds'>, offers: readonly Sold[]): boolean =>
  pool.state === 'ended' &&
  offers.length === pool.coverIds.length &&
  offers.every(offer => offer.status !== 'open' || offer.sumInsuredAssets === 0n)

/**
 * The gain or loss of a deposit, for the pool's whole term. Deposits cannot change hands once they are paid out, so all that the account
 * collected belongs to the units that it holds.
 * @param offers all of the pool
 * @returns null while the pool sells, or a cover still holds capital: that is not a loss
 */
export function realisedReturn(
  pool: Pick<PoolDescription, 'state' | 'coverIds'>,
  offers: readonly Sold[],
  deposit: { units: bigint; collectedAssets: bigint; collectableAssets: bigint },
): { gainAssets: bigint; returnWad: bigint } | null {
  if (!isSeasonOver(pool, offers) || deposit.units === 0n) return null
  const gainAssets = deposit.collectedAssets + deposit.collectableAssets - deposit.units
  return { gainAssets, returnWad: (gainAssets * WAD) / deposit.units }
}
