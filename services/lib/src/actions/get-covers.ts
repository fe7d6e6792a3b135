import { describeHeldCovers, type HeldCovers } from '@nexus/cover/onchain/pools/holdings'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import { connect, eachGeneration, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export interface GetCoversParameters extends NetworkParameters {
  holder: Address
}

export type GetCoversReturnType = HeldCovers
export type GetCoversErrorCode = ChainErrorCode | 'no-cover-pools' | 'bad-address'

/**
 * Describes the covers that an account holds or can collect from, whether it bought them or was given them.
 * @throws NexusError with a `GetCoversErrorCode`
 * @example
 * const { covers } = await getCovers(client, { manifest, holder })
 * const due = covers.filter(cover => cover.holding.collectableAssets > 0n)
 */
export async function getCovers(client: Client, parameters: GetCoversParameters): Promise<GetCoversReturnType> {
  requireNetwork(client, parameters, '{ manifest, holder }')
  const holder = parseRecipient(parameters.holder, 'holder')
  const network = await connect(client, parameters.manifest)
  const all = await Promise.all(eachGeneration(network, 'CoverPools').map(one => describeHeldCovers(one, holder)))
  return { covers: all.flatMap(one => one.covers), unreadable: all.flatMap(one => one.unreadable) }
}
