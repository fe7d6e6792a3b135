/** Finds the offers to which a rail can cede one of its covers. */
import { describeOffers, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { coverPoolsOf, findOpening, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { indexKey } from '@nexus/cover/resilience/curve'
import { findObstacle } from '@nexus/cover/resilience/layer-offers'
import type { GovernedNetwork, Rail } from '@nexus/governance/contracts'
import { readEndorsements } from '@nexus/governance/rail/dealings'
import type { Ceding } from '@nexus/governance/rail/file/ceding'
import { listRails } from '@nexus/governance/rail/list'
import { railNumberIn } from '@nexus/governance/rail/rail-file'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, isAddress, isAddressEqual } from 'viem'

const PPM_PER_PERCENT = 10_000

/** Anybody can name a manager, so only its consent counts. */
async function listPools(network: GovernedNetwork, to: string): Promise<Hex[]> {
  const number = railNumberIn(to)
  if (number) {
    const rail = (await listRails(network)).find(({ id }) => `${id}` === number)
    const endorsements = rail ? await readEndorsements(network, rail) : []
    return endorsements.filter(({ inForce }) => inForce).map(({ poolId }) => poolId)
  }
  if (!isAddress(to, { strict: false })) return [parsePoolId(to)]
  const accepted = await readEvents(network.client, {
    ...coverPoolsOf(network.manifest),
    eventName: 'PoolAccepted',
    fromBlock: BigInt(network.manifest.deployedAtBlock),
    strict: true,
  })
  return accepted.filter(({ args }) => isAddressEqual(args.manager, to)).map(({ args }) => tokenIdText(args.poolId))
}

type Season = Pick<OfferDescription, 'windowStartsAt' | 'windowEndsAt'>

/** The reinsurer's pools that have an offer for any part of that time. */
export async function listSeasonPools(network: GovernedNetwork, ceding: Ceding, season: Season): Promise<Hex[]> {
  const pools: Hex[] = []
  for (const poolId of await listPools(network, ceding.to)) {
    const offered = (await findOpening(network, poolId))?.terms.offers
    if (offered?.some(({ from, to }) => from < season.windowEndsAt && to > season.windowStartsAt)) pools.push(poolId)
  }
  return pools
}

/** What could let the rail's cover pay while the layer does not, or breaks the file's limits. */
function findMismatch(
  own: OfferDescription,
  layer: OfferDescription,
  { maxPremiumPercent = 100 }: Ceding,
): string | null {
  if (layer.windowStartsAt !== own.windowStartsAt || layer.windowEndsAt !== own.windowEndsAt)
    return 'it has another season'
  if (indexKey(layer) !== indexKey(own))
    return "it measures another signal or index. Only the payout may differ: even the history's file needs the same name"
  if (layer.pool.asset.address !== own.pool.asset.address) return 'it pays in another token'
  if (layer.minEql > own.minEql)
    return `it needs evidence of level ${layer.minEql}, and the cover pays at ${own.minEql}`
  if (own.parts[0].fallbacks.length > layer.parts[0].fallbacks.length) return "it lacks the cover's fallback"
  if (layer.saleEndsAt <= own.saleEndsAt) return "its sale ends no later than the rail's own"
  const percent = layer.premiumPpm / PPM_PER_PERCENT
  return percent > maxPremiumPercent ? `it costs ${percent} %, and maxPremiumPercent is ${maxPremiumPercent}` : null
}

/** @returns the reinsurer's usable offers, and why its others for that time are not */
export async function findLayerOffers(
  network: GovernedNetwork,
  rail: Rail,
  ceding: Ceding,
  own: OfferDescription,
): Promise<{ offers: OfferDescription[]; refusals: string[] }> {
  const offers: OfferDescription[] = []
  const refusals: string[] = []
  for (const poolId of await listSeasonPools(network, ceding, own)) {
    if (poolId === own.pool.poolId) continue
    for (const offer of await describeOffers(network, await describePool(network, poolId))) {
      const refusal = findMismatch(own, offer, ceding) ?? (await findObstacle(network, rail.treasury, offer))
      if (refusal) refusals.push(`${offer.coverId}: ${refusal}`)
      else offers.push(offer)
    }
  }
  return { offers, refusals }
}
