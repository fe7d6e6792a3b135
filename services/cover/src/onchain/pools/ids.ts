/** Checks the IDs that users give. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { coverIdOf, coverPoolsOf, isCoverId, isPoolId, poolIdOf, tokenIdText } from './read.ts'

/** The IDs of a pool's tokens differ in their last 16 bits, of which two are capital and one the premium shares. */
const MAX_OFFERS = 2 ** 16 - 3

/** @throws NexusError `bad-pool-id` */
export function parsePoolId(text: string): Hex {
  if (isPoolId(text)) return tokenIdText(BigInt(text))
  throw inputError('bad-pool-id', `invalid pool ID "${text}": nexus pool audit lists them`, { text })
}

/** Accepts hex, and the decimal number that complaints use. @throws NexusError `bad-cover-id` */
export function parseCoverId(text: string): Hex {
  const id = /^(0x[0-9a-f]{64}|[1-9]\d{0,77})$/i.test(text) ? BigInt(text) : 0n
  if (isCoverId(id)) return tokenIdText(id)
  if (id > 0n && id < 2n ** 256n) {
    const firstCoverId = coverIdOf(poolIdOf(tokenIdText(id)), 0)
    const message = `invalid cover ID "${text}": this is the ID of a pool, its capital or its premium shares. The cover of its first offer is ${firstCoverId}`
    throw inputError('bad-cover-id', message, { text })
  }
  throw inputError(
    'bad-cover-id',
    `invalid cover ID "${text}": expected 0x and 64 hex digits, as \`nexus pool audit\` shows them`,
    { text },
  )
}

/** A cover, by its ID or by its pool and offer. */
export type CoverReference =
  | { coverId: Hex; poolId?: undefined; offer?: undefined }
  | {
      poolId: Hex
      /** The number of the offer, from 0. Required if the pool has several. */
      offer?: number | undefined
      coverId?: undefined
    }

/** @throws NexusError `usage`, `bad-cover-id`, `bad-pool-id`, `bad-offer` */
export async function resolveCoverId(network: Readable, { coverId, poolId, offer }: CoverReference): Promise<Hex> {
  if (coverId !== undefined && poolId === undefined && offer === undefined) return parseCoverId(coverId)
  if (coverId !== undefined || poolId === undefined)
    throw inputError('usage', 'name the cover either by `coverId`, or by `poolId` and `offer`')
  if (offer === undefined) return findOnlyCover(network, parsePoolId(poolId))
  if (Number.isInteger(offer) && offer >= 0 && offer < MAX_OFFERS) return coverIdOf(parsePoolId(poolId), offer)
  throw inputError('bad-offer', `invalid offer ${offer}: expected a whole number from 0`, { offer })
}

async function findOnlyCover({ client, manifest }: Readable, poolId: Hex): Promise<Hex> {
  const args = [BigInt(coverIdOf(poolId, 1))] as const
  const second = await withChainErrors(() =>
    client.readContract({ ...coverPoolsOf(manifest), functionName: 'coverOf', args }),
  )
  if (second.offer.to === 0) return coverIdOf(poolId, 0)
  throw inputError(
    'bad-offer',
    `pool ${poolId} has several offers: pass \`offer\`, a number from 0. getPool lists them`,
    {
      poolId,
    },
  )
}
