import { createBatchReader } from '@nexus/runtime/batch-reader'
import type { Chain, Head } from '@nexus/runtime/chain'
import { tryMulticall } from '@nexus/runtime/multicall'
import type { View } from './job.ts'

/** Reads the chain at one block. Reads that are made in the same turn of the event loop share a multicall. */
export const createReader = (chain: Chain, head: Head): Pick<View, 'head' | 'read' | 'simulate'> => ({
  head,
  read: createBatchReader(chain, head).read,
  simulate: calls => tryMulticall(chain, head, calls),
})
