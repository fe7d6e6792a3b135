/** Reads the contract. Requests grow with groups, and never with people. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, encodeFunctionData, type Hex, isAddressEqual, type PublicClient, parseAbi } from 'viem'
import { poolIdOf } from '../onchain/pools/read.ts'
import { sha256Of } from './bytes.ts'
import { lruCache } from './cache.ts'
import type { Payer } from './groups.ts'
import { type GroupRecord, RUN_EVENTS, type RunEvent } from './history.ts'
import type { ListSource } from './list.ts'
import { recipientIdOf } from './order.ts'
import type { Basis } from './run.ts'
import { type RunsContext, type RunsView, viewOf } from './view.ts'

export interface RunsOptions {
  client: Pick<PublicClient, 'getContractEvents' | 'readContract'>
  chainId: number
  payoutRuns: Address
  /** Saves one request. */
  coverPools?: Address | undefined
  fromBlock: bigint
  lists: ListSource
}

export interface RunsReader {
  /** @param options `toBlock` must be final: events up to it are never read again. Without it, up to the latest block */
  read(options?: { toBlock?: bigint | undefined }): Promise<RunsView>
  /** For a service that follows the events itself. */
  view(events: readonly RunEvent[]): RunsView
}

const CACHED_BLOB_BYTES = 32 * 2 ** 20

function cacheBlobs(lists: ListSource): ListSource {
  const blobs = lruCache<Uint8Array>(CACHED_BLOB_BYTES)
  return {
    async get(hash) {
      const known = blobs.get(hash)
      if (known) return known
      const bytes = await lists.get(hash)
      if (bytes && sha256Of(bytes) === hash) blobs.set(hash, bytes, bytes.length)
      return bytes
    },
  }
}

function basisReader({ client, payoutRuns: address, coverPools }: RunsOptions): RunsContext['readBasis'] {
  const abi = payoutRunsAbi
  const assets = new Map<Hex, Address>()
  let pools = coverPools

  async function readAsset(poolId: Hex): Promise<Address> {
    const known = assets.get(poolId)
    if (known) return known
    pools ??= await client.readContract({ address, abi, functionName: 'pools' })
    const args = [BigInt(poolId)] as const
    const { asset } = await client.readContract({ address: pools, abi: coverPoolsAbi, functionName: 'poolOf', args })
    assets.set(poolId, asset)
    return asset
  }

  /** Simulates the collection, so that a token's fee is counted. */
  async function readReceived({ initiator, approver, asset }: Payer, id: Hex): Promise<bigint> {
    const recipient = { initiator, approver, id }
    const args = [recipientIdOf(recipient), asset] as const
    const calls = [
      encodeFunctionData({ abi, functionName: 'collect', args: [recipient, asset] }),
      encodeFunctionData({ abi, functionName: 'owedOf', args }),
      encodeFunctionData({ abi, functionName: 'spentOf', args }),
    ]
    const simulated = parseAbi(['function multicall(bytes[]) view returns (bytes[])'])
    const results = await client.readContract({ address, abi: simulated, functionName: 'multicall', args: [calls] })
    return results.slice(1).reduce((sum, word) => sum + BigInt(word), 0n)
  }

  async function read(payer: Payer, id: Hex, group: GroupRecord | undefined): Promise<Basis> {
    if (!group) return { receivedAssets: await readReceived(payer, id), coverId: 0n, coverAssets: 0n }
    const { initiator, approver, seller, cover } = group
    const coverId = BigInt(cover)
    const args = [{ initiator, approver, seller, coverId }] as const
    const state = await client.readContract({ address, abi, functionName: 'groupOf', args })
    const isPoolAsset = isAddressEqual(await readAsset(poolIdOf(cover)), payer.asset)
    const receivedAssets = isPoolAsset ? state.receivedAssets : await readReceived(payer, id)
    return { receivedAssets, coverId, coverAssets: state.coverAssets }
  }
  return (payer, id, group) => withChainErrors(() => read(payer, id, group))
}

/** Keep the reader: it caches what cannot change. */
export function openRuns(options: RunsOptions): RunsReader {
  const { client, chainId, payoutRuns } = options
  const context = { chainId, payoutRuns, lists: cacheBlobs(options.lists), readBasis: basisReader(options) }
  const abi = payoutRunsAbi.filter(item => item.type === 'event' && RUN_EVENTS.includes(item.name))
  let final: { events: RunEvent[]; nextBlock: bigint } = { events: [], nextBlock: options.fromBlock }

  async function readUntil(toBlock: bigint | undefined): Promise<RunEvent[]> {
    const { events: known, nextBlock } = final
    if (toBlock !== undefined && toBlock < nextBlock) return known.filter(event => event.blockNumber <= toBlock)
    // The latest block may be the last final one, and some endpoints refuse a range that begins after it.
    const fromBlock = toBlock === undefined && nextBlock > options.fromBlock ? nextBlock - 1n : nextBlock
    const found = await withChainErrors(() =>
      readEvents(client, { address: payoutRuns, abi, fromBlock, toBlock: toBlock ?? 'latest', strict: true }),
    )
    const events = [...known, ...found.filter(event => event.blockNumber >= nextBlock)]
    if (toBlock !== undefined) final = { events, nextBlock: toBlock + 1n }
    return events
  }
  return {
    read: async ({ toBlock } = {}) => viewOf(context, await readUntil(toBlock)),
    view: events => viewOf(context, events),
  }
}

/** @throws NexusError `no-payout-runs` */
export function runsOf(
  { client, manifest }: Pick<Readable, 'manifest'> & Pick<RunsOptions, 'client'>,
  lists: ListSource,
): RunsReader {
  const { chainId, payoutRuns } = manifest
  if (!payoutRuns)
    throw inputError('no-payout-runs', 'this network has no payout runs: its manifest does not list them')
  const coverPools = manifest.contracts?.['CoverPools']
  return openRuns({ client, chainId, payoutRuns, coverPools, fromBlock: BigInt(manifest.deployedAtBlock), lists })
}
