import { inputError } from '@nexus/kit/errors'
import { explainFailure, isAnswer, wordsOf } from '@nexus/runtime/rpc/failures'
import { type Client, createClient } from 'viem'
import { transportFrom } from '../transport.ts'

/** Calls the methods that only development chains have. @throws NexusError `not-local-chain` */
export function createCheatRequest(client: Client) {
  const own = createClient({ transport: transportFrom(client) })
  return async (method: string, ...params: unknown[]): Promise<unknown> => {
    try {
      return await own.request({ method, params } as never) // viem has no types for them
    } catch (error) {
      if (!isAnswer(error)) throw explainFailure(error)
      const message = `the chain refused ${method} (${wordsOf(error)}): nexus/testing needs a local chain, such as Hardhat's or anvil`
      throw inputError('not-local-chain', message, { method }, error)
    }
  }
}
