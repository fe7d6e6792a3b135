import type { Hex, PublicClient } from 'viem'
import { readChain } from './chain.ts'

export interface FinalBlock {
  number: bigint
  hash: Hex
}

/** An endpoint's `finalized` block, or why its answer says nothing. */
export type Finalized = { block: FinalBlock } | { problem: string }

/** Development chains, and chains whose BFT consensus commits each block before it is served. They need no `finalized` tag. */
const FINAL_AT_ONCE: ReadonlySet<number> = new Set([
  31_337, // Hardhat, Anvil
  1_337, // Geth's and Besu's development mode, Ganache
  146, // Sonic
  57_054, // Sonic Blaze
  1_329, // Sei
  1_328, // Sei testnet
  80_094, // Berachain
  80_069, // Berachain Bepolia
])

export const isFinalAtOnce = (chainId: number): boolean => FINAL_AT_ONCE.has(chainId)

/**
 * Asks an endpoint for its `finalized` block. Nodes refuse or answer null after a restart, in the same way as nodes without the tag.
 * @param head the latest block that the caller knows
 * @throws NexusError `chain-unavailable`, retryable
 */
export async function readFinalized(client: Pick<PublicClient, 'getBlock'>, head: bigint): Promise<Finalized> {
  try {
    const { number, hash } = await readChain(() => client.getBlock({ blockTag: 'finalized' }))
    if (typeof number !== 'bigint') return { problem: 'its `finalized` block has no number' }
    // The chain may have moved on since the caller looked.
    const latest = number > head ? (await readChain(() => client.getBlock({ blockTag: 'latest' }))).number : head
    if (number > latest) return { problem: `its \`finalized\` block ${number} is ahead of its latest block ${latest}` }
    return { block: { number, hash } }
  } catch (error) {
    const { code, message } = error as { code?: unknown; message: string } // `readChain` throws errors only
    if (code !== 'chain-refused' && code !== 'not-on-chain' && code !== 'bad-answer') throw error
    return { problem: code === 'not-on-chain' ? 'it has no `finalized` block' : message }
  }
}
