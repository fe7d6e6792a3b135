import { rpcHeaders } from '../rpc/headers.ts'
import { openSimulated, type SimulatedChain } from './simulated.ts'

export type Fork = SimulatedChain

export interface ForkOptions {
  /** Endpoint of the chain to fork; it has to serve the state of that block, and to keep serving it meanwhile. */
  url: string
  chainId: number
  blockNumber: number
}

/**
 * A chain in this process that has the state of another after a block; what happens here, happens only here. Gas may cost
 * nothing, so that balances change by what is done alone, and several blocks may have the same time.
 */
export async function openFork({ url, chainId, blockNumber }: ForkOptions): Promise<Fork> {
  const fork = await openSimulated({ chainId, forking: { url, blockNumber, httpHeaders: rpcHeaders(url) } })
  try {
    // by which rules the other chain's own blocks were made is not known here: the first block on top is ours
    const { timestamp } = (await fork.request('eth_getBlockByNumber', 'latest', false)) as { timestamp: string }
    await fork.request('evm_setNextBlockTimestamp', Number(timestamp))
    await fork.request('evm_mine')
    return fork
  } catch (error) {
    await fork.close()
    throw error
  }
}
