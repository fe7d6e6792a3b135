/** What the seller of a group can do next to get it insured. */
import type { Readable } from '@nexus/actions/reading'
import type { Hex } from 'viem'
import { describeOffer, type OfferDescription } from '../pools/describe-offer.ts'
import { readLackingCapital } from './capital.ts'

export const canInsure = (offer: OfferDescription, limitAssets: bigint): boolean =>
  offer.capacityAssets + offer.sumInsuredAssets >= limitAssets

/** For a group that does not hold its cover. Returns null if no step would succeed now. */
export async function findSellerStep(network: Readable, coverId: Hex, limitAssets: bigint) {
  const offer = await describeOffer(network, coverId)
  const { pool } = offer
  if (offer.sale === 'on-sale' && canInsure(offer, limitAssets)) return { kind: 'buy', pool } as const
  const lackingAssets = pool.state === 'funding' ? await readLackingCapital(network, pool) : 0n
  return lackingAssets > 0n ? ({ kind: 'fund', pool, lackingAssets } as const) : null
}
