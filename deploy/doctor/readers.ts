import { RAIL_FILE_VERSION } from '@nexus/actions/rail-features'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { modelRisksText } from '@nexus/cover/design/model-risks'
import { describeFeedFaults, describeFeeds } from '@nexus/cover/design/reader-faults'
import { feedSpecOf, unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { fromHex } from '@nexus/kit/canonical'
import { type Finding, warning } from '@nexus/runtime/doctor/finding'
import { readEvents } from '@nexus/runtime/events/read'
import type { DeployedNetwork } from '../network/network.ts'
import { checkSharedFeeds } from './shared-feeds.ts'

const MAX_NAMED = 20
const REMEDY =
  'Sold covers keep this code: look for such values in their data, and make up a lost payout. Renew with `nexus cover renew --upgrade`.'
const MODEL_REMEDY = `Sold covers keep their model: watch their data, and ask the publisher to mend a fault before the season ends. Sell the next season as a term sheet with bounds; a rail gets these with "version": ${RAIL_FILE_VERSION} in its file.`

/** The published feeds whose reader or model has known faults, the newest first, and the pools whose places share one. */
export async function checkReaders(network: DeployedNetwork): Promise<Finding[]> {
  const { client, manifest } = network
  const published = await readEvents(client, {
    address: manifest.termsStore,
    abi: termsStoreAbi,
    eventName: 'FeedPublished',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const feeds = published.toReversed().flatMap(({ args }) => {
    try {
      return feedSpecOf(args.feedId, fromHex(args.specification))
    } catch (error) {
      return unlessUnreadable(error) ?? []
    }
  })
  return [
    ...describeFeedFaults(loadCatalogue(), feeds, MAX_NAMED).map(found => warning('readers', found, REMEDY)),
    ...describeFeeds(feeds, feed => modelRisksText([feed]), MAX_NAMED).map(found =>
      warning('readers', found, MODEL_REMEDY),
    ),
    ...(await checkSharedFeeds(network, feeds)),
  ]
}
