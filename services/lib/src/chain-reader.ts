import type { Manifest } from '@nexus/chain/manifest'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { offerIndexed } from '@nexus/payout/reconstruct/indexed'
import type { ChainReader } from '@nexus/payout/reconstruct/reader'
import { isChainOf } from '@nexus/runtime/chain/identity'
import type { ReaderTransport } from '@nexus/runtime/events/reader'
import { explainFailure } from '@nexus/runtime/rpc/failures'
import { type Client, createClient } from 'viem'
import {
  getBlock,
  getBlockNumber,
  getChainId,
  getCode,
  getContractEvents,
  getTransaction,
  getTransactionReceipt,
  readContract,
} from 'viem/actions'
import { eventTransport } from './event-transport.ts'
import { requireChain, requireSameChain } from './require-chain.ts'

type Action = (client: unknown, parameters: unknown) => unknown

/** A read that fails is never a verdict on a payout: it throws. */
async function ask<T>(what: string, read: () => Promise<T>): Promise<T> {
  try {
    return await read()
  } catch (error) {
    const why = explainFailure(error)
    if (why instanceof NexusError) throw why
    throw tryAgainError('chain-refused', `${what}: ${(why as Error).message}`, {}, error)
  }
}

/**
 * Does what `connect` does, with only the actions that the check of a payout needs: all of viem's would double its size in a page.
 * @throws NexusError `wrong-chain`
 */
export async function connectReader(client: Client, manifest: Manifest): Promise<ChainReader> {
  const own = createClient({ transport: eventTransport(client, manifest), cacheTime: 0 })
  const chainId = await ask('chain id', () => getChainId(own))
  requireChain(chainId, manifest)
  const { hints, fullScan }: ReaderTransport = own.transport as object
  const actions = bindActions(hints && fullScan ? createClient({ transport: fullScan, cacheTime: 0 }) : own)
  const identity = { getBlock: actions.getBlock, getCode: getCode.bind(null, own) }
  await requireSameChain(client, manifest, () => ask('first block', () => isChainOf(identity, manifest)))
  const firstBlock = BigInt(manifest.deployedAtBlock)
  return {
    client: actions,
    chainId,
    firstBlock,
    indexed: offerIndexed(bindActions(own), { firstBlock, ask }),
    termsStores: [manifest.termsStore, ...(manifest.covers ? [manifest.covers.store] : [])],
    ask,
  }
}

function bindActions(own: Client) {
  const bind = (action: unknown) => ((parameters: unknown) => (action as Action)(own, parameters)) as never // each keeps its type
  return {
    transport: own.transport, // `readEvents` keeps the range that it accepts
    getBlock: bind(getBlock),
    getBlockNumber: bind(getBlockNumber),
    getContractEvents: bind(getContractEvents),
    getTransaction: bind(getTransaction),
    getTransactionReceipt: bind(getTransactionReceipt),
    readContract: bind(readContract),
  }
}
