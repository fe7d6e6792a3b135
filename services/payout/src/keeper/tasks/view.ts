import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { tryMulticall } from '@nexus/runtime/rpc/multicall'
import type { View } from './job.ts'

/** Reads the chain at one block. Reads that are made in the same turn of the event loop share a multicall. */
export const createReader = (chain: Chain, head: Head): Pick<View, 'head' | 'read' | 'simulate'> => ({
  head,
  read: createBatchReader(chain, head).read,
  simulate: calls => tryMulticall(chain, head, calls),
})
