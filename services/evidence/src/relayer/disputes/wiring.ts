import type { Hex } from '@nexus/kit/canonical'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { headOf } from '@nexus/runtime/chain/chain'
import type { AnchorRecord } from '@nexus/runtime/evidence-registry/registry'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import type { LoopOptions } from '@nexus/runtime/service/loop'
import { toFunctionSelector } from 'viem'
import { publishedFeeds, type ReadFeed, storedFeeds } from '../../observatory/published-feeds.ts'
import { repeatsByFeed } from '../../scope/repeats.ts'
import { paysOn } from '../../scope/rules.ts'
import { disputesSchema } from '../config.ts'
import { type FindCovers, watchAnchors } from '../dispute.ts'
import { requireComputable } from '../intake.ts'
import { computeMaxLevel } from '../own-level.ts'
import type { Parts } from '../parts.ts'
import { type Contracts, openContracts } from './contracts.ts'
import { createEditions, listRevising } from './editions.ts'

const UNKNOWN_FEED = toFunctionSelector('Terms_UnknownFeed(bytes32)')
/** The search for the dispute contract can be long, so it does not wait for a lie. */
const SEARCH_EVERY_MS = 86_400_000

/** The relayer's loop for disputes. It needs no setting. */
export function createDisputeLoop(parts: Parts): Pick<LoopOptions, 'idleMs' | 'step'> {
  const { config, identity, chain, database, store, registry, sender, evaluation, collection } = parts
  const { clock, log, operator, life } = identity
  const { contract, maxOpen, confirmMs, checkMs, confirmed } = config.disputes ?? disputesSchema.parse({})
  const { registry: address, fromBlock } = config.chain
  const contracts = openContracts(chain, database, { registry: address, fromBlock, preferred: contract })
  const repeats = repeatsByFeed(config.scope?.repeats)
  const watch = watchAnchors({
    clock,
    log,
    chain,
    database,
    store,
    registry,
    sender,
    readings: evaluation.readings,
    operator,
    contracts,
    maxOpen,
    confirmMs,
    confirmed,
    checkedElsewhere: evaluation.checkedElsewhere,
    isOurs: feedId => !config.signedElsewhere.includes(feedId) && (config.feeds?.includes(feedId) ?? true),
    feeds: {
      read: createFeedReader(parts, contracts),
      isServed: (feedId, feed) => isServed(parts, feedId, feed),
      isRevised: async feed => (await listRevising(evaluation.catalogue, feed)).length > 0,
      listEditions: createEditions({ ...evaluation, collection, sources: config.sources, clock }),
      findRepeat: feedId => repeats.get(feedId),
      isSold: anchor => isSold(parts, anchor),
      listed: config.feeds,
      compute: evaluation.compute,
      maxLevel: (feed, own) => computeMaxLevel(evaluation.catalogue, feed, own),
    },
    rank: async anchors => rankBySumInsured(await readCovers(parts), anchors),
    readCovers: () => readCovers(parts),
  })
  life.add('alarms of disputes', async () => watch.clearAlarms())
  parts.agendas.disputes = watch.readAgenda
  let searchAtMs = 0
  return {
    idleMs: checkMs,
    async step(signal) {
      const head = registry.head()
      if (!head) return Math.min(checkMs, config.chain.pollMs)
      await watch.step(signal)
      if (clock.nowMs() < searchAtMs) return undefined
      await contracts.findDisputeBond(head)
      searchAtMs = clock.nowMs() + SEARCH_EVERY_MS
      return undefined
    },
  }
}

function createFeedReader({ chain, config }: Parts, contracts: Contracts): ReadFeed {
  const { coverPools } = config.chain
  const findStore = async () => {
    const termsStore = await contracts.findTermsStore(await headOf(chain))
    if (termsStore) return termsStore
    throw tryAgainError('feed-unavailable', 'published feeds cannot be found: set chain.coverPools')
  }
  const read = coverPools ? publishedFeeds(chain, coverPools) : storedFeeds(chain, findStore)
  return feedId =>
    read(feedId).catch((error: unknown) => {
      if (revertDataOf(error)?.startsWith(UNKNOWN_FEED)) return null
      throw error
    })
}

/** The same rules as for signing: an anchor must not make the relayer read a host that its operator has not allowed. */
function isServed({ intake, scope }: Parts, feedId: Hex, feed: FeedSpec): boolean {
  try {
    requireComputable(intake, feed)
    scope.requireAllowed(feedId, feed)
    return true
  } catch (error) {
    if (error instanceof NexusError) return false
    throw error
  }
}

async function readCovers({ config, registry, unpaid }: Parts): Promise<FindCovers> {
  const head = registry.head()
  // Plain lies are disputed without a list of covers too. Doubts stay alarms, and `/ready` says that it is missing.
  const sold = head && (await unpaid.sold(head, 0).catch(() => undefined))
  const listed = (sold ?? []).filter(({ pool }) => !pool || (config.chain.assets?.includes(pool.asset) ?? true))
  const byFeed = Map.groupBy(listed, ({ feedId }) => feedId)
  const find: FindCovers = anchor => (byFeed.get(anchor.feedId) ?? []).filter(cover => paysOn(cover, anchor))
  return Object.assign(find, { isUnknown: !sold })
}

/** A cover is sold before its window starts, so a list from after the window has it. A closed one counts too, in any token: its signers were honest. */
async function isSold({ config, registry, unpaid }: Parts, anchor: AnchorRecord): Promise<boolean> {
  const head = registry.head()
  if (!head || !config.chain.coverPools)
    throw tryAgainError('covers-unknown', 'the sold covers cannot be read: check chain.coverPools')
  return (await unpaid.sold(head, anchor.to)).some(cover => paysOn(cover, anchor)) || unpaid.wasSold(head, anchor)
}

/** Lies that pay nothing must not take the time and the bonds from one that pays. */
function rankBySumInsured(findCovers: FindCovers, anchors: AnchorRecord[]): AnchorRecord[] {
  const ranked = anchors.map(anchor => {
    const covers = findCovers(anchor)
    // Covers of the earlier books state no sum.
    return { anchor, assets: covers.reduce((sum, { soldAssets }) => sum + (soldAssets || 1n), 0n) }
  })
  return ranked.sort((a, b) => Number(b.assets - a.assets)).map(({ anchor }) => anchor)
}
