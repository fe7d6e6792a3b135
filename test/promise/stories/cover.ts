import * as sdk from '../../../services/lib/src/index.ts'
import { anchorReading } from '../../../services/lib/src/testing.ts'
import { usd } from '../abis.ts'
import { createOffer, weather } from '../network.ts'
import type { Stage } from '../stage.ts'
import { fundPool, keepCover, listPool, SALES_START, sellCover } from './sales.ts'

/** Two covers pay in a dry year. A sponsor subsidises one, and a saver brings capital through a facility. */
export async function cover(stage: Stage) {
  const { client, manifest, pools } = stage
  const saver = stage.cast('saver', { is: ['investor'], keys: ['holder'] })
  const farmer = stage.cast('farmer', { is: ['holder'], keys: ['holder'] })
  const sponsor = stage.cast('sponsor', { is: ['sponsor'], keys: ['sponsor'] })
  const curator = stage.cast('curator', { keys: ['curator'] })
  const spring = {
    ...(await createOffer('04-01..05-31', 'below 130 mm: 100 %')),
    sponsor: { account: sponsor, percent: 50 },
  }
  const { poolId, seller, investor } = await fundPool(stage, {
    offers: [{ ...stage.drought, cancelFeePercent: 10 }, spring],
  })
  const terms = { maxAssets: usd(10_000), pools: [{ poolId, weightBps: 10_000 }] }
  const { facility } = await sdk.openFacility(client, { manifest, ...terms, account: curator })
  await sdk.depositToFacility(client, { manifest, facility, assets: usd(2000), account: saver })
  stage.serve(
    stage.at('Facilities', manifest.contracts.Facilities).call('collect', BigInt(facility) << 8n, saver, saver),
    saver,
  )
  await sdk.fundSubsidy(client, { manifest, poolId, offer: 1, seller, assets: usd(1000), account: sponsor })
  await stage.begin()

  await stage.goTo(SALES_START)
  const first = await sellCover(stage, poolId)
  const purchase = { manifest, poolId, offer: 1, sumInsuredAssets: usd(500), account: seller, holder: farmer }
  const second = { coverId: BigInt((await sdk.buyCover(client, purchase)).coverId), holder: farmer }
  await keepCover(stage, second.coverId, farmer)
  stage.serve(pools.call('withdrawSubsidy', second.coverId, sponsor))
  await pools.may(first.holder, 'cancel', first.coverId, usd(900), first.holder)
  await pools.may(first.holder, 'safeTransferFrom', first.holder, farmer, first.coverId, usd(100), '0x')
  await pools.may(investor, 'safeBatchTransferFrom', investor, saver, [BigInt(poolId)], [usd(100)], '0x')
  await stage.token.write(seller, 'approve', pools.address, usd(100))
  await pools.may(seller, 'buyMany', first.coverId, [usd(100)], [seller])
  await pools.may(seller, 'accept', BigInt(poolId))
  await pools.may(seller, 'end', BigInt(poolId))
  await pools.may(sponsor, 'withdrawSubsidy', second.coverId, sponsor)
  await listPool(stage, poolId)
  for (const { coverId, holder } of [second, first]) {
    await anchorReading(client, { manifest, coverId, data: weather })
    await sdk.settleCover(client, { manifest, coverId })
    await sdk.collect(client, { manifest, coverId, owner: holder })
  }
  for (const owner of [investor, sponsor]) await sdk.collect(client, { manifest, poolId, owner })
  await sdk.collectFromFacility(client, { manifest, facility, account: saver })
  return ['stranger', 'seller', 'investor', 'holder', 'sponsor', 'operator1', 'seat', 'publisher']
}
