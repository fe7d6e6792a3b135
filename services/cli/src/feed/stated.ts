/** The network's repeating feeds, for commands that show their tolerance or what rests on them. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { type FeedStatement, listStatedFeeds, type StatedFeed } from '@nexus/evidence/scope/feeds/stated'
import { feedIdOf } from '@nexus/kit/feed'
import type { Network } from '../shared/network.ts'

/** The owner has the network's lock beside the manifest. */
async function readOwnFeeds(manifestFile: string | undefined): Promise<FeedStatement[]> {
  const root = manifestFile && path.dirname(manifestFile)
  if (!root || !existsSync(path.join(root, 'network.lock.json'))) return []
  const { openFolder } = await import('@nexus/deploy/apply/folder')
  return Object.values(openFolder(root).lock.feeds ?? {}).map(({ request: { feed, tolerance }, valueSecured }) => ({
    feedId: feedIdOf(feed),
    dataset: feed.source.dataset,
    tolerance,
    valueSecured,
  }))
}

export const readStatedFeeds = async (network: Network, manifestFile: string | undefined): Promise<StatedFeed[]> =>
  listStatedFeeds(network, await readOwnFeeds(manifestFile))
