import { hasIndex } from '@nexus/runtime/event-index/available'
import type { ReaderTransport } from '@nexus/runtime/events/reader'
import type { ChainReader } from './reader.ts'

/** Makes `ChainReader.indexed` from a client that may use the operators' indexes. */
export function offerIndexed<C extends ChainReader['client'] & { transport: object }>(
  client: C,
  { firstBlock, ask }: Pick<ChainReader, 'firstBlock' | 'ask'>,
): () => Promise<C | undefined> {
  const { hints }: ReaderTransport = client.transport
  let blocks: bigint | undefined
  return async () => {
    if (!hints) return undefined
    blocks ??= (await ask('newest block', () => client.getBlockNumber())) - firstBlock
    return (await hasIndex({ hints }, blocks)) ? client : undefined
  }
}
