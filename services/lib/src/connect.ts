import type { Manifest } from '@nexus/chain/manifest'
import { reading } from '@nexus/cover/onchain/reading'
import { inputError } from '@nexus/kit/errors'
import { type Chain, type Client, createPublicClient, defineChain, type PublicClient, type Transport } from 'viem'

/** Every action that uses a chain takes this. */
export interface NetworkParameters {
  /** The addresses of the contracts: the parsed `manifest.json` that `nexus deploy` writes. */
  manifest: Manifest
}

export interface Network {
  manifest: Manifest
  client: PublicClient<Transport, Chain>
}

/** Checks that a client serves the manifest's chain, and gives it the public actions. @throws NexusError `wrong-chain` */
export async function connect(client: Client, manifest: Manifest): Promise<Network> {
  const transport: Transport = () => ({ config: client.transport, request: client.request, value: client.transport })
  const chain = client.chain ?? {
    id: manifest.chainId,
    name: `chain ${manifest.chainId}`,
    nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
    rpcUrls: { default: { http: [] } },
  }
  const own = createPublicClient({
    chain: defineChain(chain),
    transport,
    cacheTime: 0,
    pollingInterval: client.pollingInterval,
  })
  const chainId = client.chain?.id ?? (await reading(() => own.getChainId()))
  if (chainId !== manifest.chainId)
    throw inputError(
      'wrong-chain',
      `the client is for chain ${chainId}, but the manifest is for chain ${manifest.chainId}: check the client's chain and transport`,
      { expected: { chainId: manifest.chainId }, actual: { chainId } },
    )
  return { manifest, client: own }
}
