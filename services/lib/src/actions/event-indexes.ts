import type { ReaderTransport } from '@nexus/runtime/events/reader'
import { type Client, createClient, type Transport } from 'viem'
import { listEventTransports } from '../event-transport.ts'
import { requireClient } from '../usage.ts'

/**
 * Lists the URLs of the operators whose event indexes a client has relied on. Its results lack no event if one of them is honest.
 * @example
 * console.log(getTrustedIndexes(client))
 */
export function getTrustedIndexes(client: Client): string[] {
  requireClient(client)
  const transports: ReaderTransport[] = listEventTransports(client)
  return [...new Set(transports.flatMap(({ hints }) => hints?.use().trusted ?? []))]
}

const scanning = new WeakMap<Client, Client>()

/**
 * Returns a client with the same account and endpoint that trusts no event index, and scans every block.
 * @example
 * const pools = await getPools(withFullScan(client), { manifest })
 */
export function withFullScan(client: Client): Client {
  requireClient(client)
  const { account, chain, pollingInterval, transport: config } = client
  const { fullScan }: ReaderTransport = config as object
  // Readers are kept by `request`, so the copy needs its own.
  const transport = fullScan ?? (() => ({ config, request: client.request.bind(null), value: { isFullScan: true } }))
  const copy =
    scanning.get(client) ?? createClient({ account, chain, pollingInterval, transport: transport as Transport })
  scanning.set(client, copy)
  return copy
}
