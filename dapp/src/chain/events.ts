import { askForLogs } from '@nexus/runtime/events/ask-for-logs'
import type { ReadCached } from '@nexus/runtime/events/cache'
import type { EventFilter } from '@nexus/runtime/events/late-events'
import type { LogRange } from '@nexus/runtime/events/logs'
import type { History } from './history.ts'

export interface RpcRequest {
  method: string
  params?: unknown
}
export type Ask = (request: RpcRequest) => Promise<unknown>

/** Most endpoints give the events of so many blocks at once, and a page that needs no more never loads the reader. */
export const MAX_DIRECT_BLOCKS = 10_000n

export const loadIndexes = async (history: History) => (await import('./reader.ts')).openHints(history)?.load() ?? []

/** Lets one endpoint answer for events of any number of blocks, through the event reader. */
export function withEvents(ask: Ask, url: string, history: History): Ask {
  const send = (method: string, params: unknown) => ask({ method, params })
  let reader: ReadCached | undefined

  return async request => {
    if (request.method !== 'eth_getLogs') return ask(request)
    const [{ fromBlock = '0x0', toBlock = 'latest', blockHash, ...filter }] = request.params as [EventFilter & LogRange]
    // The zero address has no events: with it, a caller tries whether the endpoint limits ranges.
    if (blockHash || /^0x0+$/.test(`${filter.address}`)) return ask(request)
    const to = toBlock === 'latest' ? ((await ask({ method: 'eth_blockNumber' })) as string) : toBlock
    const blocks = { from: BigInt(fromBlock) || 1n, to: BigInt(to) } // block 0 has no events, and not every node has it
    if (blocks.from > blocks.to) return []
    const read = async () => {
      const { openReader } = await import('./reader.ts')
      reader ??= openReader({ host: new URL(url).host, send }, history)
      return reader(filter, blocks)
    }
    // Only the reader compares the events of payout runs with their contract's state.
    const isOfRuns = `${filter.address}`.toLowerCase() === history.manifest?.payoutRuns?.toLowerCase()
    return reader || isOfRuns || blocks.to - blocks.from >= MAX_DIRECT_BLOCKS
      ? read()
      : askForLogs(send, filter, blocks).catch(read)
  }
}
