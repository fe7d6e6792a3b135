import type { BatchReader } from '@nexus/runtime/rpc/batch-reader'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import type { PublicClient, ReadContractParameters } from 'viem'
import { withChainErrors } from './reading.ts'

/** Lets code that services run on batches read through any client. Only a revert is a refusal: any other failure throws. */
export function createClientReader(client: Pick<PublicClient, 'readContract'>): BatchReader {
  // A `BatchReader`'s caller states the type of the result.
  const read = <T>(call: object) => client.readContract(call as ReadContractParameters) as Promise<T>
  return {
    read: call => withChainErrors(() => read(call)),
    async ask<T>(call: object) {
      try {
        return { ok: true, result: await read<T>(call) }
      } catch (error) {
        if (revertDataOf(error) === undefined) throw explainFailure(error)
        return { ok: false, refusal: undefined }
      }
    },
  }
}
