/** Buys a layer for each cover that the file cedes, once its sales have ended. */

import { amountText } from '@nexus/actions/asset'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import type { Study } from '@nexus/cover/backtest/study'
import { describeOffer, describeOffers, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool, readDeposits } from '@nexus/cover/onchain/pools/describe-pool'
import { indexKey } from '@nexus/cover/resilience/curve'
import {
  chooseLayer,
  type DepositorExposure,
  findWorstYears,
  type Layer,
  maxGross,
} from '@nexus/cover/resilience/layer'
import { readBoughtLayers } from '@nexus/cover/resilience/layer-offers'
import { isLongTable } from '@nexus/cover/sheet/long-table'
import { triggerOf } from '@nexus/cover/terms/trigger'
import { type Ceding, LAYER_LIMITS } from '@nexus/governance/rail/file/ceding'
import { findMotion, isUnderWay, motionKey } from '@nexus/governance/rail/file/proposals'
import type { RailView } from '@nexus/governance/rail/read'
import { max, min } from '@nexus/kit/bigint'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { wait, warning } from '../../engine/items.ts'
import { badRail } from '../input.ts'
import { findLayerOffers, listSeasonPools } from '../layers.ts'
import type { Motion } from '../motion.ts'
import type { RailPool } from '../pools.ts'
import { amountAt } from '../state.ts'
import { callsOf, fact, type RailItem, type RailStep } from '../step.ts'
import type { RailWorld } from '../world.ts'

const MAX_REFUSALS = 3

/** One cover that the file cedes. */
interface Treaty {
  world: RailWorld
  pool: RailPool
  ceding: Ceding
  retentionAssets: bigint
  /** Of each past year with a result. */
  indexes: ReadonlyMap<number, bigint>
  /** Without calls. Its text has only what the file says, so that a change at the reinsurer brings no defeated motion back. */
  motion: Motion
}

type BoughtLayer = Omit<Layer<OfferDescription>, 'maxNetAssets'>

export const planCeding: RailStep = async world => {
  const items: RailItem[] = []
  for (const pool of world.pools)
    if (pool.settings.cede) items.push(...(await planTreaty(world, pool, pool.settings.cede)))
  return items
}

async function planTreaty(world: RailWorld, pool: RailPool, ceding: Ceding): Promise<RailItem[]> {
  const { name, year, study, poolId, salesEndAt, capitalAssets } = pool
  const [phase, second] = study?.design.phases ?? []
  if (!study || !phase || second || isLongTable(phase.formula) || phase.limit.assets !== study.design.limit.assets)
    throw badRail(
      world.fileName,
      `pools.${name}.cede: remove it, because a layer needs a cover with one phase, one limit and no long table`,
    )
  const treaty: Treaty = {
    world,
    pool,
    ceding,
    retentionAssets: amountAt(world, `pools.${name}.cede.above`, ceding.above),
    indexes: await world.once(`indexes ${name}`, () => readIndexes(study)),
    motion: {
      kind: 'motion',
      key: motionKey('cede', name, year),
      text: `cede the rail's loss on ${name} ${year} above ${ceding.above} to ${ceding.to}${ceding.maxPremiumPercent ? `, for at most ${ceding.maxPremiumPercent} %` : ''}`,
      // During the vote, the layer's seller can end its pool, and anybody can buy the rest of it.
      canBeStopped: true,
      needsConsent: true,
      notBefore: salesEndAt,
      deadline: salesEndAt + ceding.days * DAY,
    },
  }
  if (world.rail && poolId) return planLayer(treaty, world.rail, poolId)
  if (world.now >= salesEndAt) return []
  const stake = { juniorAssets: capitalAssets, ownJuniorAssets: capitalAssets, seniorAssets: 0n, ownSeniorAssets: 0n }
  const book = { stake, covers: [{ formula: phase.formula, sumInsuredAssets: capitalAssets }] }
  if (maxGross(book) <= treaty.retentionAssets) return [describeNoExcess(treaty, book)]
  // A layer for this season runs on its last day, and last year's does not.
  const lastDay = { windowStartsAt: pool.seasonEndsAt - DAY, windowEndsAt: pool.seasonEndsAt }
  const offered = await listSeasonPools(world.network, ceding, lastDay)
  return [
    fact(`${name} ${year}, if it sells out: ${describePast(treaty, book, null)}. ${LAYER_LIMITS}`),
    ...(offered.length === 0 ? [warnOfNoLayer(treaty, book)] : []),
    treaty.motion,
  ]
}

/** By the rail's own history: the reinsurer's back-test is only its claim. */
async function readIndexes(study: Study): Promise<Map<number, bigint>> {
  const { pricing: _, ...written } = study.design.written
  const { years } = await requireSinglePlace({ ...study, design: { ...study.design, written } })
  return new Map(
    years.flatMap(({ year, phases: [phase] }) => (phase && phase.x !== null ? [[year, phase.x] as const] : [])),
  )
}

async function planLayer(treaty: Treaty, rail: RailView, poolId: Hex): Promise<RailItem[]> {
  const { world, pool, ceding, retentionAssets, motion } = treaty
  const { network, now, asset } = world
  const covers = await describeOffers(network, await describePool(network, poolId))
  const [own] = covers
  if (!own || covers.some(one => indexKey(one) === null || indexKey(one) !== indexKey(own)))
    return [warning(`pools.${pool.name}.cede: the offers of pool ${poolId} pay on several indexes, so no layer fits`)]
  const finalAt = Math.max(...covers.map(one => one.cancellationEndsAt ?? one.saleEndsAt))
  const book = await readBook(treaty, rail, own, covers)
  const title = `${pool.name} ${pool.year}${own.pool.state === 'ended' ? '' : ', if it sells out'}`
  const bought = await findBought(treaty, rail, own)
  if (bought) return [fact(`${title}: the treasury holds ${describeLayer(treaty, book, bought)}`)]
  if (maxGross(book) <= retentionAssets) return [describeNoExcess(treaty, book)]
  if (covers.every(({ status, sumInsuredAssets }) => status !== 'open' || sumInsuredAssets === 0n) && now >= finalAt)
    return []
  if (now >= own.windowStartsAt)
    return [
      warning(
        `${title} has no layer, and its season has begun: the rail can lose ${amountText(maxGross(book), asset)}`,
      ),
    ]

  const { offers, refusals } = await findLayerOffers(network, rail, ceding, own)
  const byHand = world.proposals
    .filter(one => !one.fileHash && isUnderWay(one))
    .find(({ calls }) => calls.some(({ data }) => offers.some(({ coverId }) => data.includes(coverId.slice(2)))))
  if (byHand) return [wait(`${title}: the members decide proposal ${byHand.number}, which names a layer already`)]
  const layer = chooseLayer(book, retentionAssets, offers)
  if (!layer) {
    const useless = offers.map(
      ({ coverId }) => `${coverId}: it pays before the rail loses, or costs more than it takes`,
    )
    const reasons = [...useless, ...refusals].slice(0, MAX_REFUSALS).map(text => `. Not ${text}`)
    return [
      fact(`${title}: ${describePast(treaty, book, null)}. ${LAYER_LIMITS}`),
      warnOfNoLayer(treaty, book),
      wait(
        `${ceding.to} must offer a layer on the signal, index and season of the cover ${own.coverId}${reasons.join('')}`,
      ),
      motion,
    ]
  }
  const { offer, sumInsuredAssets, premiumAssets, maxNetAssets } = layer
  const notBefore = Math.max(finalAt, offer.pool.startsAt)
  const text = `${title}: the rail buys ${describeLayer(treaty, book, layer)}`
  const doubts = await listDoubts(treaty, rail, offer, maxNetAssets)
  const action = { kind: 'cede', coverId: offer.coverId, assets: sumInsuredAssets } as const
  return [
    fact(text),
    ...doubts.map(doubt => warning(`${title}: ${doubt}`)),
    {
      ...motion,
      notBefore,
      deadline: offer.saleEndsAt,
      assets: premiumAssets,
      createCalls: now >= notBefore ? callsOf(world, action) : undefined,
      readNotes: async () => [text, ...doubts],
    },
  ]
}

/** What was sold. Until the sales end, the first offer takes all that is left, and the file's capital counts as deposited. */
async function readBook(
  { world, pool: planned }: Treaty,
  rail: RailView,
  own: OfferDescription,
  covers: readonly OfferDescription[],
): Promise<DepositorExposure> {
  const { pool } = own
  const held = await readDeposits(world.network, pool.poolId, rail.treasury)
  const comingAssets = pool.state === 'funding' ? max(0n, planned.capitalAssets - held.juniorAssets) : 0n
  return {
    stake: {
      juniorAssets: pool.juniorAssets + comingAssets,
      seniorAssets: pool.seniorAssets,
      ownJuniorAssets: held.juniorAssets + comingAssets,
      ownSeniorAssets: held.seniorAssets,
    },
    covers: [...covers, { formula: own.formula, sumInsuredAssets: pool.capacityAssets + comingAssets }],
  }
}

/** Also a layer that the members bought without the file; but not one for another cover on the same index. */
async function findBought(
  { world, motion }: Treaty,
  rail: RailView,
  own: OfferDescription,
): Promise<BoughtLayer | null> {
  for (const layer of await readBoughtLayers(world.network, rail)) {
    const buyers = world.proposals.filter(
      ({ state, fileHash, description }) => state === 'executed' && fileHash && description.includes(layer.coverId),
    )
    if (buyers.length > 0 && !buyers.some(proposal => findMotion(proposal, motion.key))) continue
    const offer = await describeOffer(world.network, layer.coverId)
    if (indexKey(offer) === indexKey(own)) return { ...layer, offer }
  }
  return null
}

async function listDoubts(
  { world, ceding, retentionAssets }: Treaty,
  rail: RailView,
  offer: OfferDescription,
  maxNetAssets: bigint,
) {
  const doubts: string[] = []
  // Less than one token is rounding.
  if (maxNetAssets - retentionAssets >= 10n ** BigInt(world.asset.decimals))
    doubts.push(
      `with this layer the rail can still lose ${amountText(maxNetAssets, world.asset)}, which is above ${ceding.above}: ask ${ceding.to} for one that fits better`,
    )
  const { juniorAssets, seniorAssets } = await readDeposits(world.network, offer.pool.poolId, rail.treasury)
  if (juniorAssets + seniorAssets > 0n)
    doubts.push("the rail has capital in the layer's pool, so it bears a part of what it cedes")
  return doubts
}

const warnOfNoLayer = ({ world, pool, ceding }: Treaty, book: DepositorExposure) =>
  warning(
    `${ceding.to} offers no layer for ${pool.name} ${pool.year} yet. Without one, the rail can lose ${amountText(maxGross(book), world.asset)}: ask it to open or renew one`,
  )

const describeNoExcess = ({ world, pool, ceding }: Treaty, book: DepositorExposure) =>
  fact(
    `${pool.name} ${pool.year}: the rail's capital can lose ${amountText(maxGross(book), world.asset)} at most, so nothing above ${ceding.above} is ceded`,
  )

function describeLayer(treaty: Treaty, book: DepositorExposure, layer: BoughtLayer): string {
  const { offer, sumInsuredAssets, premiumAssets } = layer
  const { asset } = treaty.world
  const pays = triggerOf(offer.formula, treaty.pool.study?.design.index.unit ?? null)
  return `${amountText(sumInsuredAssets, asset)} of the layer ${offer.coverId} (${pays}) for ${amountText(premiumAssets, asset)}; ${describePast(treaty, book, layer)}. ${LAYER_LIMITS}`
}

function describePast(
  { world, indexes, retentionAssets }: Treaty,
  book: DepositorExposure,
  layer: BoughtLayer | null,
): string {
  const worst = findWorstYears(book, layer, indexes)
  if (!worst) return 'no past year has a result'
  const { gross, net } = worst
  const amount = (assets: bigint) => amountText(assets, world.asset)
  const text = `the worst of ${indexes.size} past years, ${gross.year}, would cost the rail ${amount(gross.grossAssets)} gross`
  if (!layer) return `${text}, and ${amount(min(gross.grossAssets, retentionAssets))} net if a layer fits exactly`
  return `${text} and ${amount(gross.netAssets)} net${net === gross ? '' : `, and ${net.year} ${amount(net.netAssets)} net`}`
}
