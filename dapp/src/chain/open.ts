import type { ChainReader } from '@nexus/payout/reconstruct/reader'
import { confirmChain, isChainOf } from '@nexus/runtime/chain/identity'
import { type Client, createClient, type PublicClient } from 'viem'
import {
  call,
  getBlock,
  getBlockNumber,
  getChainId,
  getCode,
  getContractEvents,
  getTransaction,
  getTransactionCount,
  getTransactionReceipt,
  readContract,
} from 'viem/actions'
import type { Config } from '../config.ts'
import { endpoints } from './endpoints.ts'
import { type History, openHistory } from './history.ts'

/** A chain, and what is where on it. */
export interface Suite extends Pick<Config, 'manifest'> {
  config: Config
  chain: ChainReader
  history: History
  /** A viem client without actions, for the SDK. */
  base: Client
  client: ChainReader['client'] & Pick<PublicClient, 'call' | 'getCode' | 'getTransactionCount'>
}

type Action = (client: unknown, args: unknown) => unknown

export class WrongChainError extends Error {}

/** @throws WrongChainError when another chain answers than the manifest is of */
export async function openSuite(config: Config): Promise<Suite> {
  const { manifest, rpcUrls } = config
  const history = openHistory(config)
  const base = createClient({ transport: endpoints(rpcUrls, history), cacheTime: 0 })
  // Each action keeps its own type: a client with all of viem's actions is three times as large.
  const bind = (action: unknown) => ((args: unknown) => (action as Action)(base, args)) as never
  const client: Suite['client'] = {
    getBlock: bind(getBlock),
    getBlockNumber: bind(getBlockNumber),
    call: bind(call),
    getCode: bind(getCode),
    getContractEvents: bind(getContractEvents),
    getTransaction: bind(getTransaction),
    getTransactionCount: bind(getTransactionCount),
    getTransactionReceipt: bind(getTransactionReceipt),
    readContract: bind(readContract),
  }
  const [chainId, isSame] = await Promise.all([getChainId(base), isChainOf(client, manifest)])
  if (chainId !== manifest.chainId || !isSame) throw new WrongChainError()
  confirmChain(base, manifest)
  const chain: ChainReader = {
    client,
    chainId,
    firstBlock: BigInt(manifest.deployedAtBlock),
    ask: (_, read) => read(),
  }
  return { config, manifest, chain, history, base, client }
}
