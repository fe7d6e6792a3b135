/**
 * Tells apart the chains on which a contract's `block.number` is not the number that blocks and events have. On Arbitrum, and on the
 * chains built with its software, it is the parent chain's. It runs in browsers too.
 */
import type { PublicClient } from 'viem'
import { chainProfile, isDevelopmentChain } from '../chain/profiles.ts'

/** What contracts saw as `block.number` in a block, if its header says so. */
export function parentNumberOf(header: object): bigint | undefined {
  const { l1BlockNumber } = header as { l1BlockNumber?: unknown } // viem passes on the fields that it does not know
  return typeof l1BlockNumber === 'string' ? BigInt(l1BlockNumber) : undefined
}

/** Only a public chain without a profile costs a request. */
export async function countsParentBlocks(client: Pick<PublicClient, 'getBlock'>, chainId: number): Promise<boolean> {
  const profile = chainProfile(chainId)
  if (profile || isDevelopmentChain(chainId)) return profile?.countsParentBlocks === true
  return parentNumberOf(await client.getBlock()) !== undefined
}
