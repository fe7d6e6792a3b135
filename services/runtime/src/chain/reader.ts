import type { Manifest } from '@nexus/chain/manifest'
import type { PublicClient } from 'viem'

/** A chain that can be asked, and what is where on it. */
export interface ChainReader {
  client: PublicClient
  manifest: Manifest
}

/** The part of a chain reader that a browser has as well: clients there have only the actions that they use. */
export interface SmallChainReader {
  client: Pick<PublicClient, 'getBlock' | 'getContractEvents' | 'getTransaction' | 'readContract'>
  manifest: Manifest
}

/** When something happened, by the block it is in. Each block is asked for once. */
export function blockTimes({
  client,
}: {
  client: Pick<PublicClient, 'getBlock'>
}): (blockNumber: bigint) => Promise<number> {
  const known = new Map<bigint, Promise<number>>()
  return blockNumber => {
    const time = known.get(blockNumber) ?? client.getBlock({ blockNumber }).then(({ timestamp }) => Number(timestamp))
    known.set(blockNumber, time)
    time.catch(() => known.delete(blockNumber)) // the next caller asks again
    return time
  }
}
