import { describeOffer, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool, type PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { feedOf } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'

/** Products, formulas and the terms of a pool never change, and all its offers need them: each is read once. */
export function keepingTerms(suite: Suite): Suite {
  const { client } = suite
  const readContract = (call: Parameters<typeof client.readContract>[0]) =>
    ['version', 'products', 'productOf', 'basketOf', 'windowsOf', 'formulaOf'].includes(call.functionName)
      ? keepOnce(`${call.address} ${call.functionName} ${call.args}`, () => client.readContract(call))
      : client.readContract(call)
  async function getContractEvents(wanted: Parameters<typeof client.getContractEvents>[0]) {
    const read = () => readEvents(client, wanted)
    const { poolId } = (wanted.args ?? {}) as { poolId?: bigint }
    const isOpening = wanted.eventName === 'PoolOpened' && poolId !== undefined
    const kept = isOpening ? await keepOnce(`${wanted.address} opened ${poolId}`, read) : []
    return kept.length > 0 ? kept : read()
  }
  return { ...suite, client: { ...client, readContract, getContractEvents } as Suite['client'] } // with the same answers
}

/** Reads each feed once, and loads the names of its places. */
export const cachedFeeds = (suite: Suite) => (feedId: Hex) =>
  keepOnce(`feed ${feedId}`, () => feedOf(suite, feedId).catch(unlessUnreadable))

export const readOffer = (suite: Suite, coverId: Hex, pool?: PoolDescription): Promise<OfferDescription> =>
  describeOffer(keepingTerms(suite), coverId, { pool, readFeed: cachedFeeds(suite) })

/** @param max only the first offers */
export async function readPoolWithOffers(suite: Suite, poolId: Hex, max?: number) {
  const pool = await describePool(keepingTerms(suite), poolId)
  return { pool, offers: await Promise.all(pool.coverIds.slice(0, max).map(id => readOffer(suite, id, pool))) }
}
