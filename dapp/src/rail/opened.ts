import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { listRailFactories } from '@nexus/chain/generations'
import { readEvents } from '@nexus/runtime/events/read'
import { getAddress } from 'viem'
import type { Suite } from '../chain/open.ts'
import { askSubgraph } from '../chain/subgraph.ts'

/** All rails, oldest first. */
export async function readRails(suite: Suite) {
  const { client, chain, manifest } = suite
  if (!manifest.rails) return []
  const indexed = await askSubgraph<{ rails: { governor: string; name: string }[] }>(
    suite,
    'rails(first: 1000, orderBy: openedAt) { governor name }',
  )
  // A full answer may lack rails.
  if (indexed && indexed.rails.length < 1000)
    return indexed.rails.map(({ governor, name }) => ({ governor: getAddress(governor), name }))
  const opened = await readEvents(client, {
    ...{ address: listRailFactories(manifest.rails), abi: railFactoryAbi, eventName: 'RailOpened' },
    ...{ fromBlock: chain.firstBlock, strict: true },
  } as const)
  return opened.map(({ args: { governor, name } }) => ({ governor, name }))
}
