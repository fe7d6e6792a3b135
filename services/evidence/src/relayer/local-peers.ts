/** The operators of one node reach each other on its machine. Their published URLs may lead through a firewall, a NAT or a CDN. */
import path from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { localUrl } from '@nexus/runtime/http/listen-address'
import type { Outgoing, Transport } from '@nexus/runtime/http/transport'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { nodeFolder } from '@nexus/runtime/node/environment'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { locateNodeFile } from '@nexus/runtime/service/config'
import { type PeerConfig, readRelayerConfig } from './config.ts'

/** What a relayer and an observatory both have. */
interface Service {
  chain: { chainId: number; registry: Hex }
  databaseFile: string
}

/** A node can gain a relayer, or give one another port, while its other services run on. */
const REREAD_MS = 30_000
const MAX_START_MS = 60_000
const START_POLL_MS = 500

/** The URLs on this machine of the relayers that a service's node runs for the same registry, by operator. */
export async function findLocalRelayers({ chain, databaseFile }: Service): Promise<Map<Hex, string>> {
  const folder = nodeFolder() ?? path.dirname(locateNodeFile(databaseFile))
  const found = new Map<Hex, string>()
  for (const file of listRelayerFiles(folder))
    try {
      const { chain: its, listen, tls, operator } = readRelayerConfig(file)
      const url = localUrl({ listen, tls })
      if (url && its.chainId === chain.chainId && its.registry === chain.registry)
        found.set(await addressIn(operator), url)
    } catch {
      // Such a relayer does not start, which is its own alarm.
    }
  return found
}

function listRelayerFiles(folder: string): string[] {
  try {
    return Object.values(readNodeConfig(folder).roles)
      .filter(([command]) => command === 'relayer')
      .map(words => path.resolve(folder, words[words.indexOf('--config') + 1] ?? ''))
  } catch {
    return [] // there is no node, or the node reports the mistake in its file
  }
}

/** Sends requests for the node's own operators to their ports on this machine. The published URL serves if that fails. */
export function preferLocalPeers(
  transport: Transport,
  service: Service,
  peers: readonly PeerConfig[] = [],
  clock: Pick<Clock, 'nowMs'> = systemClock,
): Transport {
  let known: { relayers: Promise<Map<Hex, string>>; atMs: number } | undefined
  let isClosed = false

  async function request(outgoing: Outgoing) {
    const peer = peers.find(({ url }) => outgoing.url.startsWith(`${url}/`))
    if (!peer) return transport.request(outgoing)
    if (!known || Math.abs(clock.nowMs() - known.atMs) >= REREAD_MS)
      known = { relayers: findLocalRelayers(service), atMs: clock.nowMs() }
    const local = (await known.relayers).get(peer.operator)
    if (local === undefined || local === peer.url) return transport.request(outgoing)
    try {
      return await transport.request({ ...outgoing, url: local + outgoing.url.slice(peer.url.length) })
    } catch (error) {
      // An authority's certificate, for example, is valid only at the published host.
      if (!isClosed && error instanceof NexusError && error.code === 'peer-unreachable')
        return transport.request(outgoing)
      throw error
    }
  }
  return {
    request,
    close() {
      isClosed = true
      transport.close()
    },
  }
}

/**
 * A node starts its observatories together with its relayers. Until those listen, nobody hands out turns, and every observatory would
 * seal the windows that ended while the node was down.
 * @returns a function that waits for the node's relayers, but not beyond the first minute
 */
export function watchLocalStart(
  transport: Pick<Transport, 'request'>,
  service: Service,
  clock: Pick<Clock, 'nowMs'>,
): () => Promise<unknown> {
  const startedAtMs = clock.nowMs()
  const isStarting = () => nodeFolder() !== undefined && Math.abs(clock.nowMs() - startedAtMs) < MAX_START_MS
  const isClosed = (url: string) =>
    transport.request({ method: 'GET', url: `${url}/health`, timeoutMs: 5_000, mostBytes: 10_000 }).then(
      () => false,
      (error: { cause?: { code?: string } }) => error.cause?.code === 'ECONNREFUSED',
    )
  async function wait(): Promise<void> {
    for (const url of (await findLocalRelayers(service)).values())
      while (isStarting() && (await isClosed(url))) await delay(START_POLL_MS)
  }
  let waited: Promise<void> | undefined
  return () => (waited ??= wait())
}
