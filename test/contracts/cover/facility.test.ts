import { expect } from 'chai'
import {
  deployFacilities,
  JUNIOR,
  layerId,
  NOTICE,
  openFacility,
  openSeasonPool,
  register,
  SENIOR,
  seasonStart,
} from './facility-world.ts'
import { DAY, ethers, goTo, networkHelpers, people, whole, ZeroAddress } from './world.ts'

const { loadFixture, time } = networkHelpers
const { alice, bob, carol, stranger } = await people()

/** Alice has 1,000 of junior capital in the first of two seasons, with a standing order. */
async function funded(token?: string) {
  const w = await deployFacilities(token)
  const [pool, nextPool] = [await openSeasonPool(w, 0, 0), await openSeasonPool(w, 1, 0)]
  const [first, next] = [await openFacility(w, [[pool, 10_000]]), await openFacility(w, [[nextPool, 10_000]])]
  const id = layerId(first, JUNIOR)
  await w.facilities.connect(alice).deposit(id, whole(1_000), alice)
  await w.facilities.connect(alice).setOrder(first, true)
  const refuses = (call: Promise<unknown>, name: string) =>
    expect(call).to.be.revertedWithCustomError(w.facilities, `Facilities_${name}`)
  return { w, facilities: w.facilities, pool, nextPool, first, next, id, refuses }
}
const fixture = () => funded()

describe('Facilities', () => {
  it('refuses pools that rank before it or have no seller, and wrong lists', async () => {
    const { w, pool, nextPool, refuses } = await loadFixture(fixture)
    const senior = await openSeasonPool(w, 0, 1, { seniorPerJunior: 1 })
    await refuses(register(w, senior), 'PoolHasSenior')
    await refuses(openFacility(w, [], { allocations: [{ poolId: senior, weightBps: 10_000 }] }), 'NotRegistered')
    for (const manager of [ZeroAddress, bob.address])
      await refuses(register(w, await openSeasonPool(w, 0, 1, { manager })), 'NoSeller')
    const pair = (other: bigint, bps = 5_000) =>
      openFacility(w, [
        [pool, 10_000 - bps],
        [other, bps],
      ])
    await refuses(pair(pool), 'BadAllocations')
    await refuses(pair(nextPool, 0), 'BadAllocations')
    await refuses(openFacility(w, [[pool, 9_999]]), 'BadAllocations')
    const allocations = Array.from({ length: 20 }, (_, poolId) => ({ poolId, weightBps: 500 }))
    await refuses(openFacility(w, [], { allocations }), 'BadAllocations')
    await refuses(pair(await openSeasonPool(w, 0, 1, { asset: bob.address })), 'OtherAsset')
    await refuses(openFacility(w, [[pool, 10_000]]), 'AlreadyOpen')
    expect((await w.facilities.getFacility(await pair(nextPool)))[1].closesAt).to.equal(w.startsAt)
    await goTo(w.startsAt)
    await refuses(pair(nextPool, 1), 'PoolStarted')
  })

  it('refuses deposits that nobody could get back, or that come with news', async () => {
    const { w, facilities, first, id, refuses } = await loadFixture(fixture)
    for (const to of [ZeroAddress, first, facilities])
      await refuses(facilities.connect(bob).deposit(id, 1, to), 'BadReceiver')
    await refuses(facilities.deposit(layerId(first, 2), 1, bob), 'UnknownLayer')
    await refuses(facilities.deposit(layerId(bob.address, SENIOR), 1, bob), 'UnknownFacility')
    await goTo(w.startsAt)
    await refuses(facilities.connect(bob).deposit(id, 1, bob), 'DepositsClosed')
  })

  it('lets no curator roll money to its own contract, token, seller or layer (INV-FAC-3)', async () => {
    const { w, facilities, first, next, nextPool, refuses } = await loadFixture(fixture)
    const name = (facility: string) => facilities.connect(carol).nameNext(first, facility)
    await refuses(name(next), 'StillFunding')
    await goTo(w.startsAt)
    await refuses(facilities.connect(stranger).nameNext(first, next), 'NotCurator')
    await refuses(name(carol.address), 'UnknownFacility')
    const own = await openSeasonPool(w, 1, 1, { manager: carol.address })
    await w.pools.connect(carol).accept(own)
    await refuses(
      name(
        await openFacility(w, [
          [own, 9_999],
          [nextPool, 1],
        ]),
      ),
      'OtherSellers',
    )
    const foreign = await openSeasonPool(w, 1, 1, { asset: carol.address })
    await refuses(name(await openFacility(w, [[foreign, 10_000]])), 'OtherAsset')
    for (const changes of [{ couponBps: 601 }, { couponBps: 199 }, { maxSeniorPercent: 201 }])
      await refuses(name(await openFacility(w, [[nextPool, 10_000]], changes)), 'OtherLayers')
    await goTo(seasonStart(w, 1) - NOTICE - DAY)
    await name(await openFacility(w, [[nextPool, 10_000]], { couponBps: 0, maxSeniorPercent: 0 }))
    await name(await openFacility(w, [[nextPool, 10_000]], { couponBps: 600, maxSeniorPercent: 100 }))
    await goTo(seasonStart(w, 1) - NOTICE)
    await refuses(name(next), 'NextClosesTooSoon')
  })

  it('starts the notice again when the curator swaps the next facility (INV-FAC-3)', async () => {
    const { w, facilities, first, next, nextPool, id, refuses } = await loadFixture(fixture)
    const other = await openFacility(w, [
      [nextPool, 5_000],
      [await openSeasonPool(w, 1, 1), 5_000],
    ])
    await goTo(w.startsAt)
    await facilities.connect(carol).nameNext(first, next)
    await time.increase(NOTICE - 10)
    await facilities.connect(carol).nameNext(first, other)
    await time.increase(NOTICE - 10)
    await refuses(facilities.roll(id, alice), 'NotRolling')
    await time.increase(10)
    await refuses(facilities.connect(carol).nameNext(first, next), 'NoticeEnded')
    await facilities.roll(id, alice)
    expect(await facilities.positions(layerId(other, JUNIOR), alice)).to.deep.equal([whole(1_000), 0n])
  })

  it('lets no roll renew an order that its owner has withdrawn in the next facility (INV-FAC-3)', async () => {
    const { w, facilities, first, next, id } = await loadFixture(fixture)
    await facilities.connect(bob).deposit(id, whole(10), bob)
    await facilities.connect(bob).setOrder(first, true)
    await facilities.connect(alice).setOrder(next, false)
    await goTo(w.startsAt)
    await facilities.connect(carol).nameNext(first, next)
    await time.increase(NOTICE)
    for (const who of [alice, bob]) await facilities.connect(stranger).roll(id, who)
    const [withdrawn, standing] = [2n, 1n]
    expect([await facilities.orders(next, alice), await facilities.orders(next, bob)]).to.deep.equal([
      withdrawn,
      standing,
    ])
  })

  it('pays nobody but the owner, also through its account or a token that calls back', async () => {
    const { w, facilities, first, id, refuses } = await funded('ReentrantToken')
    await goTo(w.startsAt + 10 * DAY)
    await facilities.connect(alice).setOrder(first, false)
    await refuses(facilities.connect(stranger).collect(id, alice, stranger), 'NotOwner')
    const account = await ethers.getContractAt('FacilityAccount', first)
    await expect(account.pay(w.token, stranger, 0)).to.be.revertedWithCustomError(account, 'FacilityAccount_NotLedger')
    const token = await ethers.getContractAt('ReentrantToken', w.token)
    await token.arm(facilities, facilities.interface.encodeFunctionData('collect', [id, alice.address, alice.address]))
    await expect(facilities.collect(id, alice, alice)).to.changeTokenBalance(ethers, w.token, alice, whole(1_000))
    expect(await token.outcome()).to.equal(ethers.id('ReentrancyGuardReentrantCall()').slice(0, 10))
  })
})
