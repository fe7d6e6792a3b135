/** Each signal with `publish` is a repeating feed on chain, with a table of its past for those who build on it. */

import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { compilePublished, type PublishedSignal } from '@nexus/cover/playbooks/published-feed'
import type { Playbooks } from '@nexus/cover/playbooks/schema'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { feedIdOf, feedSpecBytes } from '@nexus/kit/feed'
import { withText } from '@nexus/kit/refusal'
import { toHex } from 'viem'
import { planFile } from '../../engine/files.ts'
import { toJson } from '../../engine/folder.ts'
import { designContext } from '../pools.ts'
import { fact, type RailItem, type RailStep, send } from '../step.ts'
import type { RailWorld } from '../world.ts'

/** @throws NexusError what a signal or its history is refused for, with the signal's name */
export function readPublished(world: RailWorld, book: Playbooks): Promise<(PublishedSignal & { name: string })[]> {
  const { folder, year, catalogue, once } = world
  const context = { ...designContext(world), folder: folder.at(), year, catalogue }
  const published = Object.entries(book.signals).filter(([, { publish }]) => publish)
  return Promise.all(
    published.map(async ([name, signal]) => {
      try {
        return {
          name,
          ...(await once(`feed ${name} ${JSON.stringify(signal)}`, () => compilePublished(book, name, context))),
        }
      } catch (error) {
        if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input) throw error
        if (error.message.startsWith('signals.')) throw error
        throw withText(error, `signals.${name}.publish: ${error.message}`)
      }
    }),
  )
}

export const planFeeds: RailStep = async world => {
  const { network, rail, folder, book } = world
  const items: RailItem[] = []
  for (const { name, feed, period, dueAfterDays, history } of await readPublished(world, book)) {
    const feedId = feedIdOf(feed)
    const [evidence, table] = [`feeds/${name}.json`, `feeds/${name}.csv`]
    items.push(
      fact(
        `The signal ${name} is the feed ${feedId}, with a value ${dueAfterDays} days after each ${period}. A regional rail needs ${evidence} and ${table}`,
      ),
    )
    if (!rail) continue
    items.push(
      ...planFile(folder, evidence, toJson({ rail: Number(rail.id), feed: feedId })),
      ...planFile(folder, table, history),
    )
    if (await readFeed(network, feedId)) continue
    const text = `publish the signal ${name} as the feed ${feedId}`
    const store = { address: network.manifest.termsStore, abi: termsStoreAbi }
    const call = { label: text, ...store, functionName: 'publishFeed', args: [toHex(feedSpecBytes(feed))] }
    items.push({ kind: 'change', text, run: clerk => send(clerk, [call]) })
  }
  return items
}
