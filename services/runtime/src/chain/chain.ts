import { inputError, tryAgainError } from '@nexus/kit/errors'
import { createPublicClient, type Hex, type PublicClient, type Transport } from 'viem'
import { readWithOwnScan } from '../event-index/catch-up.ts'
import { nodeFolder } from '../node/environment.ts'
import { createEndpoints, type Endpoints, type EndpointsOptions } from '../rpc/endpoints.ts'
import { explainFailure } from '../rpc/failures.ts'
import type { ChainConfig } from '../service/config.ts'
import type { Log } from '../service/log.ts'
import { isDevelopmentChain } from './profiles.ts'

export { isDevelopmentChain }

/** The chain as services use it: a client that goes to the next endpoint when one fails. */
export interface Chain {
  readonly client: PublicClient
  readonly config: ChainConfig
  /** Left out where the client reads the chain by other ways than its endpoints. */
  readonly endpoints?: Endpoints
}

export interface Head {
  number: bigint
  hash: Hex
  /** unix seconds */
  timestamp: number
  baseFeePerGas: bigint
}

export interface ConnectOptions extends Pick<EndpointsOptions, 'checksEvents'> {
  /** Told which endpoints fail, and why. */
  log?: Log
  /** Ends a wait for the node's scan of the chain. */
  signal?: AbortSignal | undefined
}

/** @param transport instead of the configured endpoints */
export function connectChain(config: ChainConfig, transport?: Transport, options: ConnectOptions = {}): Chain {
  const folder = nodeFolder()
  const readWith: EndpointsOptions['readWith'] = folder ? source => readWithOwnScan(source, folder, options) : undefined
  const endpoints = transport ? undefined : createEndpoints({ ...config, ...options, readWith })
  const client = createPublicClient({
    transport: transport ?? (endpoints as Endpoints).transport, // one of them is there
    cacheTime: 0, // money depends on the head: never an old one
    pollingInterval: config.pollMs,
  })
  return { client: client as PublicClient, config, ...(endpoints ? { endpoints } : {}) } // no chain definition: only its id matters here
}

const STILL_MS = 300_000

export const maxStillMsOf = ({ maxStillMs, chainId }: ChainConfig): number =>
  maxStillMs ?? (isDevelopmentChain(chainId) ? Number.POSITIVE_INFINITY : STILL_MS)

/** Whether the head has not moved for longer than the configuration allows, at any endpoint that works. */
export function standsStill({ endpoints, config }: Chain): boolean {
  const most = maxStillMsOf(config)
  const good = endpoints?.status().filter(({ state, block }) => state === 'good' && block !== null) ?? []
  return good.length > 0 && good.every(({ stillMs }) => stillMs > most)
}

/** @throws NexusError `wrong-chain` when an endpoint serves another chain, `chain-unavailable` (retryable) when none answers */
export async function requireChainId({ client, config }: Chain): Promise<void> {
  const chainId = await readChain(() => client.getChainId())
  if (chainId !== config.chainId)
    throw inputError('wrong-chain', `the endpoint serves chain ${chainId}, the configuration names ${config.chainId}`, {
      expected: config.chainId,
      actual: chainId,
    })
}

export async function headOf({ client }: Pick<Chain, 'client'>): Promise<Head> {
  const block = await readChain(() => client.getBlock({ blockTag: 'latest' }))
  if (block.number === null || block.hash === null)
    throw tryAgainError('chain-unavailable', 'the latest block has no number')
  return {
    number: block.number,
    hash: block.hash,
    timestamp: Number(block.timestamp),
    baseFeePerGas: block.baseFeePerGas ?? 0n,
  }
}

/**
 * Runs a read. A revert is rethrown as it is: it is an answer.
 * @throws NexusError `chain-unavailable` when nobody answers and `chain-refused` when an endpoint refuses (both retryable), `no-contract`,
 * `no-ether`
 */
export async function readChain<T>(read: () => Promise<T>): Promise<T> {
  try {
    return await read()
  } catch (error) {
    throw explainFailure(error)
  }
}
