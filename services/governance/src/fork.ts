import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import type { Network } from './contracts.ts'
import type { Request } from './rail/simulate.ts'
import type { Caller } from './try-calls.ts'

/** Starts a fork of a chain that answers Hardhat's RPC methods. */
export type OpenFork = (source: {
  url: string
  chainId: number
  blockNumber: number
}) => Promise<{ request: Request; close(): Promise<void> }>

export type SimulationNetwork = Network & {
  client: Caller & { transport: Readonly<Record<string, unknown>> }
}

/** Runs `use` on a fork at a block, and closes the fork. @throws NexusError `no-rpc`; `cannot-fork`, retryable */
export async function withFork<T>(
  { client, manifest }: SimulationNetwork,
  openFork: OpenFork,
  blockNumber: bigint,
  use: (request: Request) => Promise<T>,
): Promise<T> {
  const { url } = client.transport
  if (typeof url !== 'string')
    throw inputError('no-rpc', 'a fork needs the URL of an endpoint: use a client with an HTTP transport')
  try {
    const fork = await openFork({ url, chainId: manifest.chainId, blockNumber: Number(blockNumber) })
    return await use(fork.request).finally(() => fork.close())
  } catch (cause) {
    if (cause instanceof NexusError) throw cause
    // The endpoint may go away meanwhile, or not serve the state that a fork needs.
    throw tryAgainError(
      'cannot-fork',
      `cannot fork the chain: ${cause instanceof Error ? cause.message : String(cause)}. Try again, or use an endpoint that serves its latest state`,
      {},
      cause,
    )
  }
}
