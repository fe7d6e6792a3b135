import type { ReaderTransport } from '../events/reader.ts'

/** Most endpoints give the events of fewer blocks in four requests. */
const MIN_BLOCKS = 40_000n

/** Says whether a transport has an index that is worth using for so many blocks. */
export async function hasIndex(transport: object, blocks: bigint, minBlocks = MIN_BLOCKS): Promise<boolean> {
  const { hints, ownScan }: ReaderTransport = transport
  return blocks >= minBlocks && (ownScan?.() !== undefined || Boolean((await hints?.load())?.length))
}
