/** The network's repeating feeds, for commands that need their period, their tolerance or what rests on them. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { generationOf } from '@nexus/chain/generations'
import { listStatedFeeds, type OwnFeeds, type StatedFeed } from '@nexus/evidence/scope/feeds/stated'
import { feedIdOf } from '@nexus/kit/feed'
import type { CommandNetwork } from '../shared/network.ts'

/** The owner has the network's lock beside the manifest. */
async function readOwnFeeds(
  { manifest }: CommandNetwork,
  manifestFile: string | undefined,
): Promise<OwnFeeds | undefined> {
  const root = manifestFile && path.dirname(manifestFile)
  if (!root || !existsSync(path.join(root, 'network.lock.json'))) return undefined
  const { openFolder } = await import('@nexus/deploy/apply/folder')
  const { openGenerationFolder } = await import('@nexus/deploy/apply/generations/folder')
  const { lock } = openGenerationFolder(openFolder(root), generationOf(manifest))
  const feeds = Object.values(lock.feeds ?? {}).map(({ request: { feed, period, tolerance }, valueSecured }) => ({
    feedId: feedIdOf(feed),
    period,
    dataset: feed.source.dataset,
    tolerance,
    valueSecured,
  }))
  return { feeds, accounts: Object.values(lock.keys).map(one => one.toLowerCase()) }
}

export const readStatedFeeds = async (
  network: CommandNetwork,
  manifestFile: string | undefined,
): Promise<StatedFeed[]> => listStatedFeeds(network, await readOwnFeeds(network, manifestFile))
