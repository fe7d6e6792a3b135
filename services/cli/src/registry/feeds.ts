/** The commands that act on feeds: a link to a model, a stop of the evidence, and the end of an old registry's cap. */
import { listOpenCovers, sumCovers } from '@nexus/cover/recall/exposure'
import { listFeedsToSwitch, requireStops } from '@nexus/governance/registry/actions'
import { findComponent, listLinkedFeeds, modelOfFeed, withStanding } from '@nexus/governance/registry/component'
import { coversOfFeeds } from '@nexus/governance/registry/exposure'
import { publishedFeed } from '@nexus/governance/registry/feed'
import { requireHarmlessLink } from '@nexus/governance/registry/link'
import { inputError } from '@nexus/kit/errors'
import { feedSpecBytes } from '@nexus/kit/feed'
import { bytesToHex, type Hex } from 'viem'
import { optional, optionalList, required } from '../shared/fields.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { reasonHashOf, reasonOptions } from '../shared/reason.ts'
import { parseHash } from '../shared/release.ts'
import { transaction } from '../shared/transaction.ts'
import { refundText, totalText } from './exposure.ts'
import { registryCall } from './plan.ts'

const FEED = '0x3be07d5c914fa268e0c7b35d18f942a6cd03e7718b5f94a2d6c0e18f7a35b94d'

async function readFeedSpec(file: string): Promise<Hex> {
  const { readFeedFile } = await import('../feed/specification.ts')
  return bytesToHex(feedSpecBytes(await readFeedFile(file)))
}

const linkFeed = transaction({
  description:
    'Link a feed to the certified model that it runs, so that a rail can endorse pools on it. Anyone can do this.',
  example: `--feed ${FEED}`,
  options: {
    feed: optional('id', 'ID of a published feed', parseHash),
    spec: optional('file', 'Instead of --feed: specification of the feed (JSON)'),
  },
  async plan({ feed, spec }, { network }) {
    if ((feed === undefined) === (spec === undefined))
      throw inputError('usage', 'no feed given: use either --feed ID or --spec FILE')
    const specification = feed
      ? await withChainErrors(() => publishedFeed(network, feed))
      : await readFeedSpec(`${spec}`)
    await withChainErrors(() => requireHarmlessLink(network, specification))
    return {
      title: 'Link a feed to its model',
      calls: [registryCall('linkFeed', specification)],
      effects: {},
      rows: [],
      result: value => {
        const [feedId, componentId] = value as readonly [Hex, Hex] // what linkFeed returns
        return {
          effects: { feedId, componentId },
          rows: [
            ['feed', feedId],
            ['model', componentId],
          ],
        }
      },
    }
  },
})

async function isCappedTooLow(network: CommandNetwork, feedId: Hex): Promise<boolean> {
  const componentId = await modelOfFeed(network, feedId)
  if (!componentId) return false
  const model = await withStanding(network, await findComponent(network, componentId))
  return (await listLinkedFeeds(network, model)).some(one => one.feedId === feedId && !one.inLine)
}

const enforce = transaction({
  description:
    'Lift the cap of a feed to what its model is certified for now, on a network from before 0.6.0. Anyone can do this.',
  example: FEED,
  args: { feed: required('feed', 'ID of a linked feed', parseHash) },
  plan: async ({ feed: feedId }, { network }) => ({
    title: 'Lift the cap of a feed',
    calls: [registryCall('enforce', feedId)],
    effects: { feedId },
    rows: [['feed', feedId]],
    alreadyDone: (await withChainErrors(() => isCappedTooLow(network, feedId)))
      ? undefined
      : "The feed is not capped below its model's certificate",
    result: mostEql => ({
      effects: { mostEql },
      rows: [['result', mostEql === 4 ? 'no limit' : `new reports have level ${mostEql} at most`]],
    }),
  }),
})

const RULING = 'Needs the role RULING, which also voids evidence.'

const switching = (stop: boolean, description: string, exampleReason: string) =>
  transaction({
    description: `${description} ${RULING}`,
    example: `--component seismic@1.1.0 --reason "${exampleReason}"`,
    options: {
      component: optional(
        'component',
        'Take the feeds of the open covers and repeating feeds that rest on this component',
      ),
      feeds: optionalList('ids', 'Instead of --component: IDs of published feeds', parseHash),
      ...reasonOptions,
    },
    sender: 'role',
    async plan(input, { network }) {
      const { component, feeds } = input
      if ((component === undefined) === (feeds === undefined))
        throw inputError('usage', 'no feeds given: use either --component COMPONENT or --feeds IDS')
      const reasonHash = await reasonHashOf(input)
      return withChainErrors(async () => {
        await requireStops(network)
        const found = component && (await findComponent(network, component, { preferCertified: true }))
        const feedIds = found ? await listFeedsToSwitch(network, found.componentId, stop) : (feeds ?? [])
        const totals = sumCovers(coversOfFeeds(await listOpenCovers(network), feedIds))
        const covers = totals.map((total): Row => ['open covers', stop ? refundText(total) : totalText(total)])
        return {
          title: stop ? 'Stop the evidence of feeds' : 'Resume the evidence of feeds',
          calls: [registryCall(stop ? 'stopFeeds' : 'resumeFeeds', feedIds, reasonHash)],
          effects: { feedIds, covers: totals, reasonHash },
          rows: [
            ...feedIds.map((feedId): Row => ['feed', feedId]),
            ...(covers.length > 0 ? covers : [['open covers', 'none'] as const]),
            ['reason', reasonHash],
          ],
        }
      })
    },
  })

export const feedCommands = {
  'link-feed': linkFeed,
  enforce,
  'stop-feeds': switching(
    true,
    'Stop the evidence of feeds, so that their open covers are refunded instead of paid.',
    'It counts each day twice',
  ),
  'resume-feeds': switching(false, 'Let operators sign evidence of stopped feeds again.', 'The source was at fault'),
}
