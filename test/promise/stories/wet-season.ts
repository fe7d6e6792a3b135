import * as sdk from '../../../services/lib/src/index.ts'
import { usd } from '../abis.ts'
import { history } from '../network.ts'
import type { Stage } from '../stage.ts'
import { collect, fundPool, listPacks, listPool, sellCover, settle, WET } from './sales.ts'

/** A cover pays nothing. The operators get their share of the premium, and a saver's capital rolls into the next facility. */
export async function wetSeason(stage: Stage) {
  const { client, manifest, keeper, operators, pools, stranger, token } = stage
  const facilities = stage.at('Facilities', manifest.contracts.Facilities)
  const fees = stage.at('FeedFees', manifest.feedFees)
  const saver = stage.cast('saver', { is: ['investor'], keys: ['holder'] })
  const curator = stage.cast('curator', { keys: ['curator'] })
  const { poolId, seller, investor } = await fundPool(stage, {
    operatorsPercent: 5,
    offers: [{ ...stage.drought, premiumPercent: 40 }],
  })
  const openFacility = async poolId =>
    (
      await sdk.openFacility(client, {
        manifest,
        maxAssets: usd(10_000),
        pools: [{ poolId, weightBps: 10_000 }],
        account: curator,
      })
    ).facility
  const facility = await openFacility(poolId)
  await sdk.depositToFacility(client, { manifest, facility, assets: usd(2000), account: saver })
  await facilities.write(saver, 'setOrder', facility, true)
  const { offers } = await sdk.createOffers({
    design: { name: 'seattle', season: '06-01..07-31', pays: 'below 35 mm: 100 %', limit: '900 USD' },
    history,
    year: 2016,
  })
  const pool = {
    asset: 'nxUSD',
    startsAt: '2016-02-01',
    complaintBond: '100 nxUSD',
    offers,
    sources: { seattle: history },
  }
  const nextPool = await sdk.openPool(client, { manifest, pool, account: seller })
  const next = await openFacility(nextPool.poolId)
  const { coverId, window } = await sellCover(stage, poolId)
  await listPool(stage, poolId)
  await stage.begin()

  await facilities.write(curator, 'nameNext', facility, next)
  const { aepId, report } = await stage.anchor({ ...window, value: WET })
  await stage.wait(3)
  const listFeed = listed => listPacks(listed, window.feedId, window)
  const packs = listFeed(stage.registry.events('PackListed'))
  const products = stage.at('CoverProducts', manifest.contracts.CoverProducts)
  await products.may(stranger, 'checkpoint', await pools.read('queryOf', coverId), [packs])
  await settle(stage, coverId, window)
  await collect(stage, poolId, investor)
  await facilities.write(keeper, 'roll', BigInt(facility) << 8n, saver)
  for (const one of [facility, next]) stage.serve(facilities.call('collect', BigInt(one) << 8n, saver, saver), saver)

  const book = manifest.contracts.PoolCompensation
  await fees.write(keeper, 'openForCover', book, coverId, packs)
  const [{ budgetId }] = fees.events('CoverBudgetOpened')
  await fees.write(keeper, 'payForCover', budgetId, [aepId], [report])
  stage.serve(({ events }) => [
    fees.call('openForCover', book, coverId, listFeed(events('PackListed'))),
    ...events('CoverBudgetOpened').map(one => fees.call('payForCover', one.budgetId, [aepId], [report])),
    ...operators.map(operator => fees.call('withdraw', token.address, operator)),
  ])
  for (const operator of operators.slice(0, 3)) await fees.write(keeper, 'withdraw', token.address, operator)
  return ['stranger', 'curator', 'holder', 'operator4']
}
