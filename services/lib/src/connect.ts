import { withChainErrors } from '@nexus/actions/reading'
import { listGenerations } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { isChainOf } from '@nexus/runtime/chain/identity'
import { nativeCurrencyOf } from '@nexus/runtime/chain/profiles'
import { type Chain, type Client, createPublicClient, defineChain, type PublicClient, type Transport } from 'viem'
import { eventTransport } from './event-transport.ts'
import { findOwnManifest } from './generation.ts'
import { requireChain, requireSameChain } from './require-chain.ts'
import { transportFrom } from './transport.ts'
import { requireClientAndManifest } from './usage.ts'

/** Every action that uses a chain takes this. */
export interface NetworkParameters {
  /** The addresses of the contracts: the parsed `manifest.json` that `nexus deploy` writes. */
  manifest: Manifest
}

export interface Network {
  manifest: Manifest
  client: PublicClient<Transport, Chain>
}

/**
 * Checks that a client serves the manifest's chain, and gives it the public actions.
 * @param subject parameters that may name something of an earlier generation
 * @throws NexusError `usage`, `wrong-chain`
 */
export async function connect(client: Client, manifest: Manifest, subject: object = {}): Promise<Network> {
  requireClientAndManifest(client, manifest)
  const own = createChainClient(client, manifest.chainId, eventTransport(client, manifest))
  requireChain(client.chain?.id ?? (await withChainErrors(() => own.getChainId())), manifest)
  await requireSameChain(client, manifest, () => withChainErrors(() => isChainOf(own, manifest)))
  return { manifest: await findOwnManifest({ client: own, manifest }, subject), client: own }
}

/** The network with the newest contracts, and then with each earlier generation that has this one. */
export const eachGeneration = ({ client, manifest }: Network, contract: 'CoverPools' | 'Facilities'): Network[] =>
  listGenerations(manifest)
    .filter(one => one === manifest || one.contracts?.[contract])
    .reverse()
    .map(one => ({ client, manifest: one }))

/** The network with each registry of evidence that it has had, oldest first. Generations can share one. */
export const eachRegistry = ({ client, manifest }: Network): Network[] =>
  listGenerations(manifest)
    .filter((one, n, all) => one.registry !== all[n - 1]?.registry)
    .map(one => ({ client, manifest: one }))

/** Gives a user's client the public actions of our viem. */
export function createChainClient(
  client: Client,
  chainId: number,
  transport = transportFrom(client),
): Network['client'] {
  const chain = client.chain ?? {
    id: chainId,
    name: `chain ${chainId}`,
    nativeCurrency: nativeCurrencyOf(chainId),
    rpcUrls: { default: { http: [] } },
  }
  return createPublicClient({
    chain: defineChain(chain),
    transport,
    cacheTime: 0,
    pollingInterval: client.pollingInterval,
  })
}
