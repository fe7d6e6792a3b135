/** Puts the event reader below a user's client. Its code loads only once the endpoint has refused a request for events. */
import type { Manifest } from '@nexus/chain/manifest'
import type { Hints } from '@nexus/runtime/event-index/hints'
import { askForLogs } from '@nexus/runtime/events/ask-for-logs'
import type { ReadCached } from '@nexus/runtime/events/cache'
import type { EventFilter } from '@nexus/runtime/events/late-events'
import type { LogRange } from '@nexus/runtime/events/logs'
import { type Client, type EIP1193RequestFn, type Transport, zeroAddress } from 'viem'
import { transportFrom } from './transport.ts'

type Call = { method: string; params?: unknown }

/** By a client's `request`, which the clients that extend it share, and then by manifest. */
const opened = new WeakMap<object, Map<string, Transport>>()

/** The transports of our commands and pages have the reader already. */
const hasReader = ({ transport }: Client) => ['endpoints', 'events'].includes(transport.type)

export function eventTransport(client: Client, manifest: Manifest): Transport {
  if (!client.transport || hasReader(client)) return transportFrom(client)
  const known = opened.get(client.request) ?? new Map<string, Transport>()
  const key = JSON.stringify(manifest)
  const transport = known.get(key) ?? openTransport(client, manifest)
  opened.set(client.request, known.set(key, transport))
  return transport
}

/** Lists the transports through which a client has read events. */
export const listEventTransports = (client: Client): object[] =>
  hasReader(client)
    ? [client.transport]
    : [...(opened.get(client.request)?.values() ?? [])].map(transport => transport({}).value ?? {})

function openTransport(client: Client, manifest: Manifest): Transport {
  const ask = transportFrom(client)({}).request as (call: Call) => Promise<unknown> // any method passes
  const send = (method: string, params: unknown) => ask({ method, params })
  const usesIndexes = !client.transport['isFullScan'] && Boolean(manifest.publicStores?.length)
  let loaded: Hints | undefined

  async function loadHints(): Promise<Hints> {
    const { createHints } = await import('@nexus/runtime/event-index/hints')
    loaded ??= createHints(manifest)
    return loaded
  }

  function transportWith(value: { hints?: Pick<Hints, 'load' | 'use'>; fullScan?: Transport }): Transport {
    let reader: ReadCached | undefined
    const read: ReadCached = async (filter, blocks) => {
      const { openReader } = await import('./open-reader.ts')
      const hints = value.hints && (await loadHints())
      reader ??= openReader(send, manifest, hints)
      return reader(filter, blocks).catch(error => {
        // The reader has narrowed its range to one block, but the range was not the problem.
        if (error?.code === 'logs-refused') reader = undefined
        throw error
      })
    }
    async function request(call: Call): Promise<unknown> {
      if (call.method !== 'eth_getLogs') return ask(call)
      const [{ fromBlock, toBlock = 'latest', ...filter }] = call.params as [EventFilter & LogRange] // as the method is specified
      // The zero address has no events: with it, a caller tries whether the endpoint limits ranges.
      if (!fromBlock?.startsWith('0x') || !/^(0x|latest)/.test(toBlock) || filter.address === zeroAddress)
        return ask(call)
      const to = toBlock === 'latest' ? String(await ask({ method: 'eth_blockNumber' })) : toBlock
      const blocks = { from: BigInt(fromBlock) || 1n, to: BigInt(to) } // block 0 has no events, and not every node has it
      if (blocks.from > blocks.to) return []
      // Only the reader compares the events of payout runs with their contract's state.
      const isOfRuns = `${filter.address}`.toLowerCase() === manifest.payoutRuns?.toLowerCase()
      if (reader || isOfRuns) return read(filter, blocks)
      return askForLogs(send, filter, blocks).catch(() => read(filter, blocks))
    }
    const config = { ...client.transport, type: 'events' }
    return () => ({ config, request: request as EIP1193RequestFn, value }) // the endpoint's answers have the methods' types
  }

  const fullScan = transportWith({})
  const hints = {
    load: async () => (await loadHints()).load(),
    use: () => loaded?.use() ?? { trusted: [], ignored: [], reads: [] },
  }
  return usesIndexes ? transportWith({ hints, fullScan }) : fullScan
}
