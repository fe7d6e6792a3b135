import { causeOf } from '../rpc/failures.ts'
import { queues } from '../service/queues.ts'
import type { EventSource } from './cache-types.ts'
import { matches, type RpcEvent } from './late-events.ts'

export const isLogsRefused = (error: Error): error is Error => 'code' in error && error.code === 'logs-refused'

/** Scans of whole contracts over the same blocks take turns, and those that wait share the next one. */
export function batchScans({ scan, pace }: EventSource): EventSource['scan'] {
  const waiting = new Map<string, { addresses: Set<string>; events: Promise<readonly RpcEvent[] | undefined> }>()
  const inTurn = queues()
  let isRefused = false

  return async (filter, blocks, whole) => {
    if (isRefused || filter.topics || !filter.address?.length) return scan(filter, blocks, whole)
    const key = `${blocks.from}-${blocks.to}`
    const addresses = waiting.get(key)?.addresses ?? new Set()
    for (const address of [filter.address].flat()) addresses.add(address)

    async function scanAll() {
      waiting.delete(key)
      const before = { ...pace }
      try {
        return await scan({ address: [...addresses] }, blocks, whole)
      } catch (error) {
        if (addresses.size === 1 || !causeOf(error, isLogsRefused)) throw error
        // Some endpoints limit the addresses in a filter. The range was not the problem.
        Object.assign(pace, before)
        isRefused = true
        return undefined
      }
    }
    const batch = waiting.get(key) ?? { addresses, events: inTurn(key, scanAll) }
    waiting.set(key, batch)
    return (await batch.events)?.filter(event => matches(filter, event)) ?? scan(filter, blocks, whole)
  }
}
