import type { Suite } from './open.ts'

const FIRST_BLOCKS = 100n
const GROWTH = 16n

/**
 * Reads events back from the newest block until there are enough, so that a busy chain costs no more than a quiet one.
 * @param read everything from a block on
 * @param count undefined: all since `since`
 */
export async function atLeast<T>(
  { client }: Suite,
  { since, count }: { since: bigint; count: number | undefined },
  read: (fromBlock: bigint) => Promise<T[]>,
): Promise<T[]> {
  if (count === undefined) return read(since)
  const newest = await client.getBlockNumber()
  for (let blocks = FIRST_BLOCKS; newest - blocks > since; blocks *= GROWTH) {
    const found = await read(newest - blocks)
    if (found.length >= count) return found
  }
  return read(since)
}
