/** It is apart from the scanner in logs.ts, which a page loads only for a long read. */
import { tryAgainError } from '@nexus/kit/errors'
import { askInParts } from '../rpc/filter-parts.ts'

/** Geth and Erigon say so if their operator allows fewer items than the default. */
const TOO_MANY_ITEMS = /addresses or topics per search position/

/**
 * Asks for the events of some blocks: in one request, unless the filter has a list that is too long for one.
 * @throws NexusError `bad-answer` for anything but events of these blocks
 */
export async function askForLogs<L extends { blockNumber: string }>(
  send: (method: string, params: unknown) => Promise<unknown>,
  filter: object,
  { from, to }: { from: bigint; to: bigint },
): Promise<L[]> {
  const range = { fromBlock: `0x${from.toString(16)}`, toBlock: `0x${to.toString(16)}` }
  const isAskedFor = (log: L | null) => Number(log?.blockNumber) >= from && Number(log?.blockNumber) <= to

  async function ask(lists: readonly unknown[]): Promise<L[]> {
    const [address, ...topics] = lists
    const part = { ...filter, ...(address !== undefined && { address }), ...(topics.length > 0 && { topics }) }
    let logs: unknown
    try {
      logs = await send('eth_getLogs', [{ ...part, ...range }])
    } catch (error) {
      const longest = Math.max(...lists.map(list => (Array.isArray(list) ? list.length : 1)))
      if (longest < 2 || !TOO_MANY_ITEMS.test(`${(error as Error).message}`)) throw error
      return askInParts(lists, ask, Math.ceil(longest / 2))
    }
    if (Array.isArray(logs) && logs.every(isAskedFor)) return logs
    throw tryAgainError('bad-answer', `the endpoint's answer is not a list of the events of blocks ${from} to ${to}`)
  }
  const { address, topics } = filter as { address?: unknown; topics?: readonly unknown[] } // as the method is specified
  return askInParts([address, ...(topics ?? [])], ask)
}
