/** What the stories about covers share: a pool with capital, and a keeper that settles a cover. */
import type { Hex } from 'viem'
import { buyCover, deposit, openPool } from '../../../services/lib/src/index.ts'
import { usd } from '../abis.ts'
import { history } from '../network.ts'
import type { Stage } from '../stage.ts'

export const SALES_START = '2015-02-01'

/** Opens a pool of a seller, in which an investor has 5,000 nxUSD. @param terms replace those of a pool with the one dry summer */
export async function fundPool(stage: Stage, terms = {}) {
  const { client, manifest, pools } = stage
  const seller = stage.cast('seller', { is: ['seller'], keys: ['manager', 'seller'] })
  const investor = stage.cast('investor', { is: ['investor'], keys: ['holder'] })
  const common = { asset: 'nxUSD', startsAt: SALES_START, complaintBond: '100 nxUSD', sources: { seattle: history } }
  const pool = { ...common, offers: [stage.drought], ...terms }
  const { poolId } = await openPool(client, { manifest, pool, account: seller })
  await deposit(client, { manifest, poolId, assets: usd(5000), account: investor })
  stage.serve(pools.call('collect', BigInt(poolId), investor, investor))
  return { poolId, seller, investor }
}

/** Lists the packs of a feed within a window. A keeper reads them anew, because one that came late has another time. */
export const listPacks = (listed, feedId: Hex, { from, to }) =>
  listed.filter(pack => pack.feedId === feedId && pack.from >= from && pack.to <= to).sort((a, b) => a.to - b.to)

/** Has the keeper settle a cover and pay its holder whenever it can. @returns the cover's feed and window */
export async function keepCover(stage: Stage, coverId: bigint, holder: Hex) {
  const { manifest, pools } = stage
  const { offer } = await pools.read('coverOf', coverId)
  const { feedId } = await stage
    .at('CoverProducts', manifest.contracts.CoverProducts)
    .read('productOf', offer.productId)
  stage.serve(({ events }) => [pools.call('settle', coverId, listPacks(events('PackListed'), feedId, offer))])
  stage.serve(pools.call('collect', coverId, holder, holder))
  return { feedId, from: offer.from, to: offer.to }
}

/** Sells a holder 900 nxUSD of a pool's first offer. */
export async function sellCover(stage: Stage, poolId: Hex) {
  const { client, manifest } = stage
  const holder = stage.cast('holder', { is: ['holder'], keys: ['holder'] })
  await stage.goTo(SALES_START)
  const purchase = { manifest, poolId, offer: 0, sumInsuredAssets: usd(900), account: holder }
  const coverId = BigInt((await buyCover(client, purchase)).coverId)
  return { holder, coverId, window: await keepCover(stage, coverId, holder) }
}

/** Has the seats list a pool, so that the operators' bonds stand behind its covers. */
export const listPool = (stage: Stage, poolId: Hex) =>
  stage.decide(stage.at('PoolCompensation', stage.manifest.contracts.PoolCompensation).call('listPool', BigInt(poolId)))

/** Settles a cover on its feed's packs so far. */
export const settle = (stage: Stage, coverId: bigint, window) =>
  stage.pools.write(
    stage.keeper,
    'settle',
    coverId,
    listPacks(stage.registry.events('PackListed'), window.feedId, window),
  )

export const collect = (stage: Stage, id: bigint | Hex, owner: Hex) =>
  stage.pools.write(stage.keeper, 'collect', BigInt(id), owner, owner)

/** The rain of Seattle's summer in 2015, and that of a wet one, in tenths of a millimetre. */
export const [DRY, WET] = [82, 9000]

/** Anchors the dry summer, and pays the holder and the investor. */
export async function payDrought(stage: Stage, { poolId, investor }, { coverId, holder, window }) {
  await stage.anchor({ ...window, value: DRY })
  await stage.wait(3)
  await settle(stage, coverId, window)
  await collect(stage, coverId, holder)
  await collect(stage, poolId, investor)
}
