/** Finds the event that holds a feed's specification. Services, commands and pages all ask here. */
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { readEvents } from '@nexus/runtime/events/read'
import { countsParentBlocks, parentNumberOf } from '@nexus/runtime/rpc/block-numbers'
import type { Hex, PublicClient } from 'viem'

export interface FeedSearch {
  client: Pick<PublicClient, 'getBlock' | 'getContractEvents'>
  chainId: number
  termsStore: Hex
  /** Where a search by topic begins, such as the block of the deployment. */
  fromBlock: bigint
  /** Also gives the other feeds of the blocks that are read, for a reader that keeps them. */
  wantsOthers?: boolean
}

const FIRST_STEP_BLOCKS = 100_000n

/**
 * Reads the block that the store has recorded for a feed. Where that is a block of the parent chain, it searches by the event's topic,
 * which the client answers from the event index. On other chains a miss never becomes a scan.
 * @param recorded the store's `feedPublishedIn`
 * @returns the feed is not among them if the endpoint does not give its event
 */
export async function readFeedEvents(search: FeedSearch, feedId: Hex, recorded: bigint) {
  const { client, chainId, termsStore: address, wantsOthers } = search
  const read = (fromBlock: bigint, toBlock: bigint | 'latest') =>
    readEvents(client, {
      address,
      abi: termsStoreAbi,
      eventName: 'FeedPublished',
      args: wantsOthers ? undefined : { feedId },
      fromBlock,
      toBlock,
      strict: true,
    })
  if (!(await countsParentBlocks(client, chainId))) return read(recorded, recorded)

  let start = search.fromBlock
  let events = await read(start, 'latest')
  // The store can be older than the start of the search. The headers show whether the feed is.
  for (
    let step = FIRST_STEP_BLOCKS;
    start > 1n && !events.some(({ args }) => args.feedId === feedId.toLowerCase());
    step *= 2n
  ) {
    const reached = parentNumberOf(await client.getBlock({ blockNumber: start }))
    if (reached === undefined || reached < recorded) break
    const end = start - 1n
    start = start > step ? start - step : 1n
    events = [...(await read(start, end)), ...events]
  }
  return events
}
