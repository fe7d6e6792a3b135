import type { Manifest } from '@nexus/chain/manifest'
import { replayLayers } from '@nexus/cover/onchain/facilities/outlook'
import { collectFromFacility, prepareCollectFromFacility } from '@nexus/lib/actions/collect-from-facility'
import { depositToFacility } from '@nexus/lib/actions/deposit-to-facility'
import { getDirectory } from '@nexus/lib/actions/get-directory'
import { getFacilities } from '@nexus/lib/actions/get-facilities'
import { getFacility } from '@nexus/lib/actions/get-facility'
import { openFacility, prepareOpenFacility } from '@nexus/lib/actions/open-facility'
import { setStandingOrder } from '@nexus/lib/actions/set-standing-order'
import { expect } from 'chai'
import { createPublicClient, createWalletClient, custom, getAddress, toHex } from 'viem'
import { hardhat } from 'viem/chains'
import {
  deployFacilities,
  layerId,
  NOTICE,
  openFacility as openByContract,
  openSeasonPool,
  seasonStart,
} from '../../../contracts/cover/facility-world.ts'
import { buy, DAY, ethers, goTo, measure, networkHelpers, people, whole } from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { dutiesIn } from '../../../support/duties.ts'
import { eventually } from '../../../support/process.ts'
import { useKeeper } from './running.ts'

const transport = custom(connection.provider, { retryCount: 0 })
const as = ({ address }: { address: string }) =>
  createWalletClient({ account: getAddress(address), chain: hardhat, transport, pollingInterval: 10 })

describe('facilities', () => {
  const keeper = useKeeper()

  it('carry one deposit through two seasons, with a keeper and no step of the investor', async () => {
    const { alice, bob, carol, stranger, manager } = await people()
    const w = await deployFacilities()
    const chain = { registry: w.registry.target, termsStore: w.store.target }
    const manifest = {
      ...chain,
      chainId: hardhat.id,
      genesis: (await ethers.provider.getBlock(0))?.hash,
      deployedAtBlock: 0,
      accessManager: w.evidence.authority.target,
      pools: {},
      assets: { USD: w.token.target },
      contracts: { CoverPools: w.pools.target, CoverProducts: w.products.target, Facilities: w.facilities.target },
    } as unknown as Manifest // each target is an address
    const [a, b, c] = [await openSeasonPool(w, 0, 0), await openSeasonPool(w, 0, 1), await openSeasonPool(w, 1, 0)]
    const terms = (...ids: bigint[]) => ({
      manifest,
      pools: ids.map(id => ({ poolId: toHex(id, { size: 32 }) })),
      maxAssets: whole(9_000),
      couponBps: 400,
      maxSeniorPercent: 200,
    })
    const { facility } = await openFacility(as(manager), terms(a, b))
    expect((await openFacility(as(manager), terms(b, a))).transactions).to.deep.equal([])
    const deposit = { manifest, facility, assets: whole(1_000) }
    await depositToFacility(as(alice), { ...deposit, roll: true })
    await depositToFacility(as(stranger), deposit)
    await depositToFacility(as(carol), deposit)
    await depositToFacility(as(bob), { ...deposit, assets: whole(3_000), layer: 'senior', roll: true })
    await (await ethers.getContractAt('BlacklistToken', w.token)).setBlacklisted(stranger, true, 0)
    const gain = async (who: typeof bob) =>
      Math.round(Number((await w.token.balanceOf(who)) - whole(10_000_000)) / 1e3) / 1e3
    const gains = (who: typeof bob, units: number) =>
      eventually(`a gain of ${units}`, async () => (await gain(who)) === units || undefined)
    const startKeeper = () => keeper.start({ ...chain, coverPools: w.pools.target, facilities: w.facilities.target })

    // 6,000 + 600 of premium - 780 of payouts: senior gets 3,120, and each junior 900.
    await goTo(w.startsAt)
    for (const pool of [a, b]) await buy(w, pool + 2n, 3_000)
    await measure(w, a + 2n, 260n)
    const readRealised = async () => (await getFacility(as(alice), { manifest, facility })).outlook.realised
    expect(await readRealised()).to.equal(null)
    await measure(w, b + 2n, 0n)
    expect((await readRealised())?.map(({ returnWad }) => (Number(returnWad) / 1e16).toFixed(3))).to.deep.equal([
      '-10.000',
      '4.000',
    ])
    const readWarnings = async (who: typeof bob) =>
      (await prepareCollectFromFacility(as(who), { manifest, facility })).warnings.join()
    expect(await readWarnings(bob)).to.match(/^3120 .* do not roll/)
    expect(await readWarnings(carol)).to.equal('')
    const juniorOnly = { ...terms(c), couponBps: 0, maxSeniorPercent: 0, after: facility }
    expect((await prepareOpenFacility(as(manager), juniorOnly)).warnings.join()).to.include('from 200 % to 0 %')
    expect((await getFacilities(as(alice), { manifest })).facilities).to.have.length(1)
    const { facility: next } = await openFacility(as(manager), { ...terms(c), after: facility })
    const listed = await (await getDirectory(as(alice), { manifest })).facilities()
    expect(listed.rows.map(row => row.facility)).to.deep.equal([next, facility])
    const reader = { client: createPublicClient({ transport, cacheTime: 0 }), manifest }
    const dutiesOf = async (who: typeof bob) =>
      (await dutiesIn(reader, getAddress(who.address), /^holder\./)).map(({ text, deadline }) => [text, deadline])
    const rollsFrom = Number((await w.facilities.getFacility(facility))[1].rollsFrom)
    expect(await dutiesOf(bob)).to.deep.equal([['Check the next season of your 3000 USD', rollsFrom]])
    expect((await dutiesOf(carol)).join()).to.match(/^Collect (900|899\.9+) USD,$/)
    await startKeeper()
    await gains(carol, -100)
    expect(await dutiesOf(carol)).to.deep.equal([])
    await keeper.shows('the refused payment', ({ skipped }) =>
      skipped.find(({ why }) => why === 'the token refuses it'),
    )

    // Alice's 900 make room for 1,800 of Bob's. He is paid the other 1,320 when deposits close.
    await networkHelpers.time.increase(NOTICE)
    await eventually('both rolls', async () => (await w.facilities.getFacility(next))[1].seniorAssets > 0n || undefined)
    expect(await gain(bob)).to.equal(-3_000)
    const { warnings } = await setStandingOrder(as(bob), { manifest, facility, roll: true })
    expect(warnings[0])
      .to.match(/^1320.* have not rolled/)
      .and.not.include('--account')
    await goTo(seasonStart(w, 1))
    await gains(bob, -1_680)
    await keeper.stop()

    // 2,700 + 250 of premium: senior gets 1,872, and junior 1,078.
    await buy(w, c + 2n, 2_500)
    await measure(w, c + 2n, 0n)
    const toToken = { manifest, facility, to: getAddress(await w.token.getAddress()) }
    expect(await collectFromFacility(as(alice), toToken).catch(error => error.code)).to.equal('pays-token')
    await collectFromFacility(as(alice), { manifest, facility })
    expect(await gain(alice)).to.equal(78)
    await setStandingOrder(as(bob), { manifest, facility, roll: false })
    await networkHelpers.time.increase(DAY)
    await startKeeper()
    await gains(bob, 192)
  })

  it('wait for a pause without gas, roll after it, and pay followers once sales have ended', async () => {
    const { alice, bob, buyer, carol } = await people()
    const w = await deployFacilities()
    const [pool, nextPool] = [await openSeasonPool(w, 0, 0), await openSeasonPool(w, 1, 0)]
    const [first, next] = [await openByContract(w, [[pool, 10_000]]), await openByContract(w, [[nextPool, 10_000]])]
    await w.facilities.connect(alice).deposit(layerId(first, 0), whole(1_000), alice)
    await w.facilities.connect(alice).setOrder(first, true)
    await w.facilities.connect(buyer).deposit(layerId(first, 0), whole(20), buyer)
    await w.facilities.connect(bob).deposit(layerId(first, 1), whole(2_000), bob)
    await goTo(w.startsAt + 10 * DAY)
    await w.facilities.connect(carol).nameNext(first, next)
    await networkHelpers.time.increase(NOTICE)
    await w.products.pause(3_600)
    const isWhole = (who: typeof bob) =>
      eventually('a payment', async () => (await w.token.balanceOf(who)) === whole(10_000_000) || undefined)
    const { registry, store, pools, facilities } = w
    const sentBefore = await ethers.provider.getTransactionCount(keeper.address)
    await keeper.start({
      registry: registry.target,
      termsStore: store.target,
      coverPools: pools.target,
      facilities: facilities.target,
    })

    // Nothing was sold, so senior capital gets no coupon, and junior capital loses nothing.
    for (const who of [bob, buyer]) await isWhole(who)
    await networkHelpers.time.increase(3_600)
    const rolled = async () => (await facilities.positions(layerId(next, 0), alice)).depositedAssets
    await eventually('the roll', async () => (await rolled()) === whole(1_000) || undefined)
    expect(await ethers.provider.getTransactionCount(keeper.address, 'pending')).to.equal(sentBefore + 3)

    // The order went along, and no facility follows the next one.
    await facilities.endSales()
    await goTo(seasonStart(w, 1) + 10 * DAY)
    await isWhole(alice)
  })

  it("show each layer's return in the pools' common years", () => {
    const wad = (percent: number) => BigInt(percent) * 10n ** 16n
    const pool = (coverYear: number, firstYear: number, losses: number[]) => ({
      weightBps: 5_000,
      losses: {
        coverYear,
        premiumWad: wad(20),
        expectedLossWad: wad(15),
        years: losses.map((loss, n) => ({ year: firstYear + n, lossWad: wad(loss) })),
      },
    })
    // Of 1,000, these return: 1,200 for 2001, 400 for 2002, and 1,050 on average.
    const pools = [pool(2027, 2000, [90, 0, 100]), pool(2028, 2002, [0, 60, 90])]
    const shown = replayLayers({ junior: 500n, senior: 500n }, 400, pools)
    expect(
      shown.map(one => [one.expectedReturnWad, one.worst.year, one.worst.returnWad, one.unsoldReturnWad]),
    ).to.deep.equal([
      [wad(18), 2002, wad(-100), wad(-4)],
      [wad(-8), 2002, wad(-20), wad(4)],
    ])

    // From premium: each pool earns 100, and would owe 125 of a coupon of 50 %.
    const earned = replayLayers({ junior: 500n, senior: 500n }, 5_000, pools, true)
    expect(earned.map(one => [one.years[0]?.returnWad, one.unsoldReturnWad])).to.deep.equal([
      [0n, 0n],
      [wad(40), 0n],
    ])
  })
})
