import type { FeedSpec } from '@nexus/kit/feed'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'

/** The chain records one value for all indexes that pay the same. This gives the measured one, once the evidence is read. */
export function useMeasured(aepId: Hex | undefined, feed: FeedSpec, recorded: bigint): bigint {
  const { relayers } = useSuite().config
  const { data } = useRead(`measured ${aepId}`, async () =>
    aepId && feed.model === 'expression' && !feed.params['table']
      ? (await import('./load.ts')).loadWorking(relayers, aepId, feed, recorded)
      : null,
  )
  return data?.measured ?? recorded
}
