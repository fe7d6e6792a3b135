import { withChainErrors } from '@nexus/actions/reading'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { explainMirrorChain } from '@nexus/chain/mirrors'
import type { ListSource } from '@nexus/cover/runs/list'
import { inputError } from '@nexus/kit/errors'
import { confirmChain, isChainOf } from '@nexus/runtime/chain/identity'
import { chainProfile, nativeCurrencyOf } from '@nexus/runtime/chain/profiles'
import { commandFees } from '@nexus/runtime/gas/command-fees'
import { commandEndpoint, type IndexOptions } from '@nexus/runtime/rpc/command-endpoint'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import { hostOf } from '@nexus/runtime/service/secrets'
import { type Chain, createPublicClient, defineChain, type PublicClient, type Transport } from 'viem'
import { announceTrust, chooseIndexes } from './event-indexes.ts'
import { invocation } from './invocation.ts'
import { lastManifest } from './last-run.ts'
import type { NetworkOptions } from './network-options.ts'
import { requireCommandSystems } from './systems.ts'

export { withChainErrors } from '@nexus/actions/reading'
export type { NetworkOptions } from './network-options.ts'

export function manifestOf({ manifest: file }: NetworkOptions): Manifest {
  const manifest = file ? readManifest(file) : lastManifest()
  requireCommandSystems(manifest, invocation.getStore()?.path ?? [])
  return manifest
}

export interface CommandNetwork {
  manifest: Manifest
  /** Over any transport that has a URL. */
  client: PublicClient<Transport<string, { url?: string | undefined }>, Chain>
  /** In place of the manifest's public stores. */
  listSource?: ListSource
}

/** Names the contracts whose history a command reads, so that they share one scan of the chain. */
export type ListContracts = (manifest: Manifest) => readonly string[]

/** Local chains make a block at once; others take seconds, for which asking this often costs little. */
const POLL_MS = 250

/** @param chainId undefined until it is known */
function clientOf(
  rpc: string,
  chainId: number | undefined,
  manifest?: Manifest,
  sharedScan?: readonly string[],
  indexes?: IndexOptions,
): CommandNetwork['client'] {
  const id = chainId ?? 0
  const client: CommandNetwork['client'] = createPublicClient({
    chain: defineChain({
      id,
      name: chainProfile(id)?.name ?? `chain ${id}`,
      nativeCurrency: nativeCurrencyOf(id),
      rpcUrls: { default: { http: splitRpcUrls(rpc) } },
      fees: commandFees(id, () => client as PublicClient),
    }),
    transport: commandEndpoint(rpc, manifest, chainId, sharedScan, indexes),
    pollingInterval: POLL_MS,
    cacheTime: 0,
  })
  return client
}

/** @throws NexusError `no-rpc`, `bad-rpc` */
export function requireRpc({ rpc }: NetworkOptions): string {
  if (!rpc) throw inputError('no-rpc', 'no chain given: add --rpc URL')
  if (splitRpcUrls(rpc).every(url => /^https?:\/\//.test(url) && URL.canParse(url))) return rpc
  throw inputError('bad-rpc', 'invalid --rpc: expected an http:// or https:// URL')
}

/** A chain on which nothing of the suite needs to be. @throws NexusError `no-rpc`, `bad-rpc`, `chain-unavailable` */
export async function openChain(options: NetworkOptions): Promise<CommandNetwork['client']> {
  const rpc = requireRpc(options)
  return clientOf(rpc, await withChainErrors(() => clientOf(rpc, undefined).getChainId()))
}

/** @throws NexusError `no-rpc`, `wrong-chain`: the manifest is of another chain than the one that answers */
export async function openNetwork(options: NetworkOptions, listContracts?: ListContracts): Promise<CommandNetwork> {
  if (!options.rpc) throw inputError('no-rpc', 'no chain given: add --rpc URL')
  const manifest = manifestOf(options)
  const rpc = requireRpc(options)
  const client = clientOf(rpc, manifest.chainId, manifest, listContracts?.(manifest), chooseIndexes(options.manifest))
  announceTrust(client)
  const [chainId, isSame] = await withChainErrors(() => Promise.all([client.getChainId(), isChainOf(client, manifest)]))
  const [group = '', command] = invocation.getStore()?.path ?? []
  // Only the commands that could create a cover spend a request on this.
  if (chainId === manifest.chainId && (group === 'deploy' || `${group} ${command}` === 'pool create'))
    await (await import('@nexus/runtime/chain/mirror')).requireNoMirror(client, manifest.registry)
  if (chainId === manifest.chainId && isSame) {
    confirmChain(client, manifest)
    if (!manifest.earlier) return { manifest, client }
    const { chooseGeneration } = await import('./generation.ts')
    return { manifest: await chooseGeneration({ manifest, client }), client }
  }
  const genesis = await client.getBlock({ blockNumber: 0n }).catch(() => undefined)
  throw inputError(
    'wrong-chain',
    `${splitRpcUrls(rpc).map(hostOf).join(' or ')} serves chain ${chainId}, but the manifest is for ${chainId === manifest.chainId ? 'another chain with the same ID' : `chain ${manifest.chainId}`}: check --rpc and --manifest${explainMirrorChain(manifest, chainId)}`,
    {
      expected: { chainId: manifest.chainId, genesis: manifest.genesis },
      actual: { chainId, genesis: genesis?.hash ?? null },
    },
  )
}
