/** Checks the IDs that users give. */
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { coverIdOf, isCoverId, isPoolId, tokenIdText } from './read.ts'

/** The IDs of a pool's tokens differ in their last 16 bits, and two of them are capital. */
const MAX_OFFERS = 2 ** 16 - 2

/** @throws NexusError `bad-pool-id` */
export function parsePoolId(text: string): Hex {
  if (isPoolId(text)) return tokenIdText(BigInt(text))
  throw inputError('bad-pool-id', `invalid pool ID "${text}": nexus pool audit lists them`, { text })
}

/** Accepts hex, and the decimal number that complaints use. @throws NexusError `bad-cover-id` */
export function parseCoverId(text: string): Hex {
  const id = /^(0x[0-9a-f]{64}|[1-9]\d{0,77})$/i.test(text) ? BigInt(text) : 0n
  if (isCoverId(id)) return tokenIdText(id)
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
      /** The number of the offer. Default: 0, the first. */
      offer?: number | undefined
      coverId?: undefined
    }

/** @throws NexusError `usage`, `bad-cover-id`, `bad-pool-id`, `bad-offer` */
export function resolveCoverId({ coverId, poolId, offer }: CoverReference): Hex {
  if (coverId !== undefined && poolId === undefined && offer === undefined) return parseCoverId(coverId)
  if (coverId !== undefined || poolId === undefined)
    throw inputError('usage', 'name the cover either by `coverId`, or by `poolId` and `offer`')
  const index = offer ?? 0
  if (Number.isInteger(index) && index >= 0 && index < MAX_OFFERS) return coverIdOf(parsePoolId(poolId), index)
  throw inputError('bad-offer', `invalid offer ${offer}: expected a whole number from 0`, { offer })
}
