import type { Suite } from '../chain/open.ts'

/** About a month of Ethereum: older ones are found by their link. */
const RECENT_BLOCKS = 200_000n

/** The first block that lists of recent events read. */
export async function sinceWhen({ chain, client }: Suite): Promise<bigint> {
  const newest = await client.getBlockNumber()
  const recent = newest - RECENT_BLOCKS
  return recent > chain.firstBlock ? recent : chain.firstBlock
}
