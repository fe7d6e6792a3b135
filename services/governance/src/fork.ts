import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { simulateV1 } from '@nexus/runtime/localchain/simulate'
import { createClient, custom } from 'viem'
import { simulateBlocks } from 'viem/actions'
import type { GovernedNetwork } from './contracts.ts'
import type { Request } from './rail/simulate.ts'
import type { Caller } from './try-calls.ts'

/** Starts a fork of a chain that answers Hardhat's RPC methods. */
export type OpenFork = (source: {
  url: string
  chainId: number
  blockNumber: number
}) => Promise<{ request: Request; close(): Promise<void> }>

export type SimulationNetwork = GovernedNetwork & {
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

/** The same network, with `eth_simulateV1` answered by a fork of it. The endpoint then need not have that method. */
export function simulatingOn(request: Request, { client, manifest }: GovernedNetwork): GovernedNetwork {
  const transport = custom({ request: ({ params }) => simulateV1(request, params) }, { retryCount: 0 })
  const fork = createClient({ transport })
  return { manifest, client: { ...client, simulateBlocks: parameters => simulateBlocks(fork, parameters) } }
}
