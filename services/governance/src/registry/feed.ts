import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'

/** The words of a feed, as they were published. @throws NexusError `unknown-feed` */
export async function publishedFeed({ client, manifest }: GovernedNetwork, feedId: Hex): Promise<Hex> {
  const [found] = await readEvents(client, {
    ...{ address: manifest.termsStore, abi: termsStoreAbi, eventName: 'FeedPublished', args: { feedId } },
    ...{ fromBlock: BigInt(manifest.deployedAtBlock), strict: true },
  } as const)
  if (found) return found.args.specification
  throw inputError('unknown-feed', `feed ${feedId} is not published on this chain`, { feedId })
}
