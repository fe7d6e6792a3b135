/** The lists of offers, pools, holdings and payouts. */
import { isListedAsset } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { awaitsConsent, poolStateAt } from '@nexus/cover/onchain/pools/describe-pool'
import { capitalIdsOf, isCoverId, poolHoldings, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { saleEndOf } from '@nexus/cover/onchain/pools/sale'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { sumBy } from '@nexus/kit/bigint'
import type { Hex } from 'viem'
import { capitalOf, type ListContext, type MarketView, type OfferRecord, viewMarket } from './market.ts'
import { createScale, type MarketItem, parseAccount, searchItems, selectPools, titleOf } from './market-search.ts'
import { mapInGroups, type Page, readPage, sortItems } from './page.ts'
import type {
  HoldingQuery,
  HoldingRow,
  OfferQuery,
  OfferRow,
  PayoutQuery,
  PayoutRow,
  PayoutTimeline,
  PoolQuery,
  PoolRow,
} from './types.ts'

/** Each row shows its first offer. */
const loadShown = (view: MarketView) => (items: readonly MarketItem[]) =>
  view.load(
    items.flatMap(({ offers }) => offers.slice(0, 1)),
    'documents',
  )

function isOnSale({ now, version }: MarketView, { pool, terms }: OfferRecord): boolean {
  if (saleEndOf(pool, terms) <= Math.max(now, pool.startsAt)) return false
  return now < pool.startsAt || (capitalOf(pool) > 0n && !awaitsConsent(version, pool.terms.manager, pool.isAccepted))
}

export async function listOffers(context: ListContext, query: OfferQuery): Promise<Page<OfferRow>> {
  const sponsor = query.sponsor !== undefined && parseAccount(query.sponsor, 'sponsor')
  const view = await viewMarket(context)
  const items = selectPools(view, query)
    .flatMap(view.offersOf)
    .filter(offer => (!query.isOnSale || isOnSale(view, offer)) && (!sponsor || offer.terms.sponsor === sponsor))
    .map(offer => ({ ...offer, offers: [offer] }))
  const [found, scale] = await Promise.all([searchItems(view, items, query), createScale(view)])
  const sorted = sortItems(found, query.orderBy ?? 'capital', query.direction, {
    capital: ({ pool }) => scale(pool, capitalOf(pool)),
    name: offer => titleOf(view, offer),
    price: ({ terms }) => terms.premiumPpm * (10_000 - terms.subsidyBps),
    saleEndsAt: ({ pool, terms }) => saleEndOf(pool, terms),
    sumInsured: ({ pool, soldAssets }) => scale(pool, soldAssets),
  })
  return readPage(sorted, query, view.summarizeOffer, loadShown(view))
}

export async function listPools(context: ListContext, query: PoolQuery): Promise<Page<PoolRow>> {
  const view = await viewMarket(context)
  const items = selectPools(view, query)
    .filter(pool => !query.states || query.states.includes(poolStateAt(pool, view.now)))
    .filter(pool => !query.hidesEmpty || capitalOf(pool) > 0n || view.now < pool.startsAt)
    .map(pool => {
      const offers = view.offersOf(pool)
      const totals = {
        sumInsuredAssets: sumBy(offers, offer => offer.soldAssets),
        premiumAssets: sumBy(offers, offer => offer.premiumAssets),
        payoutAssets: sumBy(offers, offer => payoutOf(offer.soldAssets, offer.payoutWad ?? 0n)),
      }
      return { id: pool.poolId, pool, offers, totals }
    })
  const [found, scale] = await Promise.all([searchItems(view, items, query), createScale(view)])
  const isFunding = ({ pool }: MarketItem) => view.now < pool.startsAt
  const load = (some: readonly MarketItem[]) =>
    view.load(
      some.flatMap(item => (isFunding(item) ? item.offers : item.offers.slice(0, 1))),
      'documents',
    )
  if (query.orderBy === 'return' || query.orderBy === 'worstYear') await load(found.filter(isFunding))
  const sorted = sortItems(found, query.orderBy ?? 'capital', query.direction, {
    capital: ({ pool }) => scale(pool, capitalOf(pool)),
    return: ({ pool }) => view.returnsOf(pool)[0]?.expectedReturnWad ?? null,
    worstYear: ({ pool }) => view.returnsOf(pool)[0]?.worst.returnWad ?? null,
    name: ({ offers }) => titleOf(view, offers[0]),
    offers: ({ offers }) => offers.length,
    sumInsured: ({ pool, totals }) => scale(pool, totals.sumInsuredAssets),
    premiums: ({ pool, totals }) => scale(pool, totals.premiumAssets),
    payouts: ({ pool, totals }) => scale(pool, totals.payoutAssets),
    startsAt: ({ pool }) => pool.startsAt,
    endsAt: ({ pool }) => pool.endsAt,
  })
  async function readRow({ id, pool, offers: [first], totals }: (typeof items)[number]): Promise<PoolRow> {
    const summary = await view.summarizePool(pool)
    const [firstOffer, freeAssets, capacityAssets] = await Promise.all([
      first ? view.summarizeOffer(first) : null,
      view.readFreeAssets(id),
      view.readCapacity(summary),
    ])
    return { ...summary, ...totals, firstOffer, freeAssets, capacityAssets, layers: view.returnsOf(pool) }
  }
  return readPage(sorted, query, readRow, load)
}

function kindOf(id: Hex): HoldingRow['kind'] {
  if (isCoverId(BigInt(id))) return 'cover'
  const { junior, senior } = capitalIdsOf(poolIdOf(id))
  return id === junior ? 'junior' : id === senior ? 'senior' : 'shares'
}

export async function listHoldings(context: ListContext, query: HoldingQuery): Promise<Page<HoldingRow>> {
  const account = parseAccount(query.account, 'account')
  const [view, movements] = await Promise.all([viewMarket(context), context.source.movements(account)])
  const byToken = Map.groupBy(movements, ({ id }) => id)
  const wanted = [...byToken.keys()].filter(id => !query.kinds || query.kinds.includes(kindOf(id)))
  const byPool = Map.groupBy(wanted.sort(), poolIdOf)
  const received = selectPools(view, { ...query, assets: query.assets ?? 'any' }).flatMap(pool =>
    (byPool.get(pool.poolId) ?? []).map(id => ({ id, pool })),
  )
  const held = await mapInGroups(received, async ({ id, pool }) => {
    const own = byToken.get(id) ?? []
    const payments = own.flatMap(({ payment }) => payment ?? [])
    const kind = kindOf(id)
    return (await poolHoldings(view.live, account, [id])).map(balance => ({
      ...balance,
      kind,
      pool,
      offers: view.offersOf(pool).filter(offer => kind !== 'cover' || offer.id === id),
      paidInAssets: sumBy(own, ({ paidInAssets = 0n }) => paidInAssets),
      collectedAssets: sumBy(payments, ({ assets }) => assets),
      payments,
    }))
  })
  const items = held.flat().filter(one => one.units + one.collectableAssets + one.collectedAssets > 0n)
  const [found, scale] = await Promise.all([searchItems(view, items, query), createScale(view)])
  const sorted = sortItems(found, query.orderBy ?? 'newest', query.direction, {
    paidIn: ({ pool, paidInAssets }) => scale(pool, paidInAssets),
    collected: ({ pool, collectedAssets }) => scale(pool, collectedAssets),
  })
  const readRow = async ({ pool, offers: [first], ...holding }: (typeof items)[number]): Promise<HoldingRow> => ({
    ...holding,
    pool: await view.summarizePool(pool),
    offer: first ? await view.summarizeOffer(first) : null,
  })
  return readPage(sorted, query, readRow, loadShown(view))
}

export async function listPayouts(context: ListContext, query: PayoutQuery): Promise<Page<PayoutRow> & PayoutTimeline> {
  const { chain, source, memory } = context
  const view = await viewMarket(context)
  const offers = new Map(
    selectPools(view, query).flatMap(pool => view.offersOf(pool).map(one => [one.id, one] as const)),
  )
  // The parts of a basket are counted in one transaction.
  const settlements = new Map((await source.readings()).map(one => [`${one.tx} ${one.coverId}`, one]))
  const paid = new Map<Hex, bigint>()
  const items = [...settlements.values()].flatMap(({ coverId, payoutWad, tx, at, blockNumber }) => {
    const offer = offers.get(coverId)
    if (!offer) return []
    const totalAssets = payoutOf(offer.soldAssets, payoutWad)
    const assets = totalAssets - (paid.get(coverId) ?? 0n)
    paid.set(coverId, totalAssets)
    return assets > 0n ? { id: tx, pool: offer.pool, offer, offers: [offer], assets, totalAssets, at, blockNumber } : []
  })
  const [found, scale] = await Promise.all([searchItems(view, items.toReversed(), query), createScale(view)])
  const sorted = sortItems(found, query.orderBy ?? 'newest', query.direction, {
    amount: ({ pool, assets }) => scale(pool, assets),
    name: ({ offer }) => titleOf(view, offer),
  })
  type Item = (typeof items)[number]
  const timeOf = ({ at, blockNumber }: Item) =>
    at ??
    memory.blockTimes(`${blockNumber}`, async () =>
      Number((await withChainErrors(() => chain.client.getBlock({ blockNumber }))).timestamp),
    )
  const readRow = async (item: Item): Promise<PayoutRow> => ({
    tx: item.id,
    at: await timeOf(item),
    offer: await view.summarizeOffer(item.offer),
    assets: item.assets,
    totalAssets: item.totalAssets,
  })
  const page = await readPage(sorted, query, readRow, loadShown(view))
  if (!query.withTimeline) return page
  const counted = found.filter(({ pool }) => isListedAsset(chain.manifest, pool.terms.asset)).reverse()
  const timeline = await mapInGroups(counted, async item => ({
    at: await timeOf(item),
    asset: await view.assetOf(item.pool.terms.asset),
    assets: item.assets,
  }))
  return { ...page, timeline }
}
