import type { Client } from 'viem'
import { multicall, readContract } from 'viem/actions'
import { type Call, toBatches } from './multicall-batches.ts'

/** Reads many calls at one block, through any client. A call that fails in a multicall is asked alone, and may then throw. */
export async function readCalls<T>(client: Client, calls: readonly Call[], blockNumber: bigint): Promise<T[]> {
  const results: unknown[] = []
  for (const contracts of toBatches(calls)) {
    const answers =
      contracts.length > 1 ? await multicall(client, { contracts, blockNumber, deployless: true, batchSize: 0 }) : []
    for (const [n, call] of contracts.entries()) {
      const answer = answers[n]
      results.push(answer?.status === 'success' ? answer.result : await readContract(client, { ...call, blockNumber }))
    }
  }
  return results as T[] // the caller knows the functions
}
