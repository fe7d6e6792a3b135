/** The pool of each cover and plan, in the file's year. */

import { readDocument } from '@nexus/actions/documents'
import { parseMoney } from '@nexus/cover/backtest/money'
import { loadStudy } from '@nexus/cover/backtest/node/load-study'
import { parseSeason, seasonDays, yearsAfter } from '@nexus/cover/backtest/season'
import type { Study } from '@nexus/cover/backtest/study'
import type { WrittenDesign } from '@nexus/cover/design/schema'
import { inAsset } from '@nexus/cover/design/to-terms'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { coverPoolsOf, type OfferPool, viewOfferPool } from '@nexus/cover/onchain/pools/read'
import { readPlan } from '@nexus/cover/plan/read'
import type { Plan } from '@nexus/cover/plan/schema'
import { compileDesign, compilePlan, type DesignContext } from '@nexus/cover/playbooks/compile'
import { listModels } from '@nexus/cover/playbooks/models'
import { requireOwnSignals } from '@nexus/cover/playbooks/pool-signals'
import { compilePublishers } from '@nexus/cover/playbooks/publishers'
import { firstSignal, listPlaybooks, type PlaybookOf } from '@nexus/cover/playbooks/schema'
import { compileStages, hasForecast } from '@nexus/cover/playbooks/stages'
import { type MovedDesign, moveTrigger } from '@nexus/cover/resilience/trigger'
import { earliestSaleAt } from '@nexus/cover/sale/index-consent'
import { decodeDocument } from '@nexus/cover/terms/offer-document'
import { waitingDaysWith } from '@nexus/governance/rail/file/ceding'
import { listProtections } from '@nexus/governance/rail/file/projects'
import { findMotion, hasFailed, motionKey } from '@nexus/governance/rail/file/proposals'
import type { PoolSettings } from '@nexus/governance/rail/file/schema'
import { sum } from '@nexus/kit/bigint'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, zeroAddress } from 'viem'
import { lastDayBefore, yearOf } from './days.ts'
import { badRail } from './input.ts'
import { modelKey } from './models.ts'
import { type RailResults, readPromised, readResults } from './results.ts'
import { amountAt, type RailState } from './state.ts'

const DEFAULT_SALES_SECONDS = 30 * DAY
/** A longer sale is a first day that lies after the last. */
const MAX_SALES_SECONDS = 274 * DAY

/** It pays on a forecast, or else by one design for each stage. */
export type RailPlanTerms = Pick<PlaybookOf<'plan'>, 'stages' | 'payees'> &
  ({ onForecast: Plan } | { designs: WrittenDesign[] })

/** What a playbook sells. Times are unix seconds. */
interface Product {
  study: Study | undefined
  /** Further offers, for the places that a project protects. */
  moved: MovedDesign[]
  plan: RailPlanTerms | undefined
  results?: RailResults
  /** Of the first offers, which the seller sells. */
  places: string[]
  subsidyPercent: number
  capitalAssets: bigint
  startsAt: number
  salesEndAt: number
  seasonEndsAt: number
}

const NOTHING_SOLD = { study: undefined, moved: [], plan: undefined, places: [], subsidyPercent: 0 }

/** Once it is open, its places, manager and times are the chain's. */
export interface RailPool extends Product {
  name: string
  kind: 'cover' | 'plan' | 'results'
  signal: string
  /** Of the motion that endorses it. */
  key: string
  year: number
  settings: PoolSettings
  seller: Address
  manager: Address
  modelKeys: string[]
  /** What the terms of a new pool say of its tables. */
  publishers: NonNullable<WrittenDesign['publishers']>
  /** Of all in the file that makes the pool. A longer history does not change it. */
  termsHash: string
  /** Undefined until it is open. */
  poolId: Hex | undefined
  opened: OfferPool | undefined
  /** A proposal names a pool for this year that the season's contracts lack. */
  isUnknown?: true
}

export const designContext = ({ file, network }: RailState): DesignContext => ({
  railName: file.name,
  register: network.manifest.devices,
  feePercent: file.premiumFeePercent / 100,
})

export const readPools = (state: RailState): Promise<RailPool[]> =>
  Promise.all(
    [
      ...listPlaybooks(state.book, 'cover'),
      ...listPlaybooks(state.book, 'plan'),
      ...listPlaybooks(state.book, 'results'),
    ].map(([name, playbook]) => readPool(state, name, playbook)),
  )

async function readPool(state: RailState, name: string, playbook: PlaybookOf<RailPool['kind']>): Promise<RailPool> {
  const { file, book, catalogue, year, clerk, rail, asset } = state
  const settings = new Map(Object.entries(file.pools)).get(name) ?? {}
  const { seller = clerk, manager = clerk, fullPriceOffers = false, id } = settings
  const product: Product =
    playbook.kind === 'cover'
      ? await readCover(state, name, playbook, settings)
      : playbook.kind === 'results'
        ? { ...NOTHING_SOLD, ...readResults(state, name, settings) }
        : toPlan(state, name, playbook, settings)
  const { study, moved, plan, subsidyPercent, startsAt, salesEndAt } = product
  const isNewPlan = plan !== undefined && book.features.opensPlansEarly
  // Payees have a motion of their own, so another table makes no other pool.
  const terms = isNewPlan ? JSON.stringify(plan, (key, value) => (key === 'payees' ? undefined : value)) : undefined
  const hasMovingStart = isNewPlan && !id && !settings.salesFrom
  const designs = [
    study?.design.written ?? product.results?.written,
    terms ? JSON.parse(terms) : plan,
    ...moved.map(({ written }) => written),
  ]
  const made = id ?? [
    designs,
    subsidyPercent,
    startsAt,
    salesEndAt,
    manager,
    fullPriceOffers,
    file.premiumFeePercent,
    rail?.treasury,
    asset.address,
  ]
  const publishers = id ? {} : compilePublishers(book, playbook)
  const pool: RailPool = {
    ...product,
    startsAt: hasMovingStart ? planSalesStart(state, salesEndAt) : startsAt,
    name,
    kind: playbook.kind,
    signal: firstSignal(playbook),
    key: motionKey('pool', name, year),
    year,
    settings,
    seller,
    manager,
    modelKeys: listModels(catalogue, { ...book, packs: [], playbooks: { [name]: playbook } }).map(one =>
      modelKey(one.codeHash),
    ),
    publishers,
    termsHash: hashTerms(state, made, publishers),
    poolId: undefined,
    opened: undefined,
  }
  const stated = findStated(state, pool)
  const known = stated ?? id ?? state.folder.lock.pools[pool.termsHash]
  if (!known) return pool
  const poolId = parsePoolId(known)
  if (await isOpen(state, poolId)) {
    const open = await withChain(state, pool, poolId)
    const isMissed = !stated && open.opened?.juniorAssets === 0n && state.now + state.seconds.min >= open.startsAt
    // No vote can fund it any more, so a pool with later sales takes its place.
    return hasMovingStart && isMissed ? pool : open
  }
  if (!stated && id) throw badRail(state.fileName, `pools.${name}.id: this network has no such pool`)
  return state.proposals.some(one => !hasFailed(one) && findMotion(one, pool.key)) ? { ...pool, isUnknown: true } : pool
}

/** A pool that an earlier release opened keeps its hash, which leaves out the publishers. */
function hashTerms({ folder, proposals }: RailState, made: unknown, publishers: RailPool['publishers']): string {
  const hash = (json: unknown) => sha256Hex(canonicalBytes(JSON.parse(JSON.stringify(json)))).slice(2, 14)
  const older = hash(made)
  const isKnown = folder.lock.pools[older] || proposals.some(({ description }) => description.includes(older))
  return isKnown || Object.keys(publishers).length === 0 ? older : hash([made, publishers])
}

function readSalesFrom({ fileName }: RailState, name: string, { salesFrom }: PoolSettings, salesEndAt: number) {
  const startsAt = salesFrom === undefined ? undefined : lastDayBefore(salesEndAt, salesFrom)
  if (startsAt === undefined || salesEndAt - startsAt <= MAX_SALES_SECONDS) return startsAt
  throw badRail(
    fileName,
    `pools.${name}.salesFrom must be in the nine months before the sales end, on ${formatUtcSeconds(salesEndAt)}`,
  )
}

/** The sales of a new plan begin 30 days before its season. They end the deposits, so they leave time for two votes if they can. */
export function planSalesStart({ now, seconds }: Pick<RailState, 'now' | 'seconds'>, salesEndAt: number): number {
  const fundedAt = Math.ceil((now + 2 * (seconds.usual + seconds.consent)) / DAY) * DAY
  return Math.min(salesEndAt - DAY, Math.max(salesEndAt - DEFAULT_SALES_SECONDS, fundedAt))
}

async function readCover(
  state: RailState,
  name: string,
  playbook: PlaybookOf<'cover'>,
  settings: PoolSettings,
): Promise<Product> {
  const { book, file, fileName, year } = state
  const written = compileDesign(book, name, designContext(state))
  const study = await state.once(`study ${name}`, () => loadStudy(JSON.stringify(written), fileName))
  // A later year's project is checked now, before residents fund it.
  moveTrigger(study.design, listProtections(file.projects, firstSignal(playbook), Number.POSITIVE_INFINITY))
  const moved = moveTrigger(study.design, listProtections(file.projects, firstSignal(playbook), year))
  const seasons = study.design.phases.map(({ season }, _, [first]) =>
    seasonDays(season, year + yearsAfter(first?.season ?? season, season)),
  )
  const salesEndAt =
    (Math.min(...seasons.map(({ first }) => first)) - waitingDaysWith(settings.cede, settings.waitingDays)) * DAY
  const { indexPin } = written
  const earliest = indexPin ? earliestSaleAt(Math.max(...seasons.map(({ first }) => first)) * DAY, indexPin) : 0
  const startsAt =
    readSalesFrom(state, name, settings, salesEndAt) ?? Math.max(earliest, salesEndAt - DEFAULT_SALES_SECONDS)
  const { subsidyPercent } = playbook
  const refuse = (problem: string) => badRail(fileName, `pools.${name}.${problem}`)
  if (startsAt < earliest || earliest >= salesEndAt)
    throw badRail(
      fileName,
      `playbooks.${name}: a member could leave its index until ${formatUtcSeconds(earliest)}, so nothing can be sold before: raise its "noticeDays"${earliest < salesEndAt ? `, or write a later pools.${name}.salesFrom` : ''}`,
    )
  if (subsidyPercent > 0 && settings.subsidy === undefined)
    throw refuse(
      `subsidy is missing: write the most that the treasury pays for its ${subsidyPercent} % of the premiums`,
    )
  if (subsidyPercent === 0 && settings.subsidy !== undefined)
    throw refuse(`subsidy has no effect without playbooks.${name}.subsidyPercent`)
  return {
    study,
    moved,
    plan: undefined,
    places: [study.design.place ?? study.design.name, ...moved.map(({ place }) => place)],
    subsidyPercent,
    capitalAssets: amountAt(state, `pools.${name}.capital`, settings.capital),
    startsAt,
    salesEndAt,
    seasonEndsAt: Math.max(...seasons.map(({ end }) => end)) * DAY,
  }
}

function toPlan(state: RailState, name: string, playbook: PlaybookOf<'plan'>, settings: PoolSettings): Product {
  const { book, fileName } = state
  const { season, stages, payees } = playbook
  const unused = Object.keys(settings).find(field => !['capital', 'manager', 'id', 'salesFrom'].includes(field))
  if (unused) throw badRail(state.fileName, `pools.${name}.${unused} has no effect on a plan: remove it`)
  const context = designContext(state)
  const plan = hasForecast(book, name)
    ? { stages, payees, onForecast: readPlan(JSON.stringify(compilePlan(book, name, context)), fileName) }
    : { stages, payees, designs: compileStages(book, name, context).map(({ written }) => written) }
  const { first, end } = seasonDays(parseSeason(season), state.year)
  return {
    study: undefined,
    moved: [],
    plan,
    places: [],
    subsidyPercent: 0,
    capitalAssets: settings.capital
      ? amountAt(state, `pools.${name}.capital`, settings.capital)
      : sum(stages.map(({ budget }) => inAsset(parseMoney(budget, 'budget'), state.asset))),
    startsAt: readSalesFrom(state, name, settings, first * DAY) ?? (first - 1) * DAY,
    salesEndAt: first * DAY,
    seasonEndsAt: end * DAY,
  }
}

/** The pool on which the members vote stays that of its year, whatever the file says later. */
function findStated({ proposals }: RailState, { key, termsHash }: RailPool): Hex | undefined {
  const [stated] = [
    ...proposals.filter(one => one.state === 'executed'),
    ...proposals.filter(one => !hasFailed(one)),
    ...proposals.filter(one => findMotion(one, key)?.text.includes(termsHash)),
  ].flatMap(one => findMotion(one, key)?.poolId ?? [])
  return stated
}

async function isOpen({ network }: RailState, poolId: Hex): Promise<boolean> {
  const { asset } = await network.client.readContract({
    ...coverPoolsOf(network.manifest),
    functionName: 'poolOf',
    args: [BigInt(poolId)],
  })
  return asset !== zeroAddress
}

async function withChain(state: RailState, pool: RailPool, poolId: Hex): Promise<RailPool> {
  const { network, catalogue, book, rail, year, fileName } = state
  const opened = await viewOfferPool(network, poolId)
  const { offers } = opened.terms
  if (pool.settings.id?.toLowerCase() === poolId) {
    await state.once(`signals ${poolId}`, () => requireOwnSignals(network, catalogue, book, poolId))
    const from = Math.min(...offers.map(offer => offer.from))
    if (yearOf(from) !== year)
      throw badRail(fileName, `pools.${pool.name}.id is a pool of ${yearOf(from)}: name that of ${year}, or remove it`)
  }
  const soldCount = offers.findLastIndex(({ sponsor }) => sponsor === rail?.treasury) + 1 || offers.length
  const places = offers.slice(0, pool.kind === 'cover' ? soldCount : 0).map(async ({ documentHash }, n) => {
    const bytes = documentHash && (await readDocument(network, documentHash))
    return (bytes && decodeDocument(bytes)?.place.name) ?? `offer ${n}`
  })
  return {
    ...pool,
    poolId,
    opened,
    places: await Promise.all(places),
    ...(pool.results && { capitalAssets: sum((await readPromised(state, poolId)).map(({ assets }) => assets)) }),
    manager: opened.manager,
    startsAt: opened.startsAt,
    salesEndAt: Math.min(opened.endsAt, ...offers.map(({ from, waitingSeconds }) => from - waitingSeconds)),
  }
}
