import type { Manifest } from '@nexus/chain/manifest'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { withFullScan } from '@nexus/runtime/events/reader'
import { commandEndpoint, type IndexOptions } from '@nexus/runtime/rpc/command-endpoint'
import { explainFailure } from '@nexus/runtime/rpc/failures'
import { hostOf } from '@nexus/runtime/service/secrets'
import { createPublicClient, type PublicClient } from 'viem'
import { offerIndexed } from './indexed.ts'
import type { ChainReader } from './reader.ts'

/**
 * @param manifest lets all queries share one cached scan
 * @throws NexusError `rpc-unreachable`, exit 75
 */
export async function openChain(
  rpcUrl: string,
  firstBlock = 0n,
  manifest?: Manifest,
  indexes?: IndexOptions,
): Promise<{ client: PublicClient; indexed(): Promise<PublicClient | undefined> } & ChainReader> {
  const transport = commandEndpoint(rpcUrl, manifest, undefined, undefined, indexes)
  const hinted = createPublicClient({ transport }) as PublicClient // no chain definition: any chain will do
  const client = withFullScan(hinted)
  const ask = async <T>(what: string, read: () => Promise<T>): Promise<T> => {
    try {
      return await read()
    } catch (error) {
      const why = explainFailure(error)
      if (why instanceof NexusError && why.code !== 'chain-unavailable') throw why
      const { message } = why as Error
      throw tryAgainError('rpc-unreachable', `${what}: ${message}`, { endpoint: hostOf(rpcUrl) }, error)
    }
  }
  const termsStores = manifest && [manifest.termsStore, ...(manifest.covers ? [manifest.covers.store] : [])]
  const indexed = offerIndexed(hinted, { firstBlock, ask })
  return { client, indexed, termsStores, chainId: await ask('chain id', () => client.getChainId()), firstBlock, ask }
}
