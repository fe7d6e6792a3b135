import { expect } from 'chai'
import { anchorLie, deploy as deployBonded, listed, payFromBonds, reportHarm, startCommittee } from './bonded.ts'
import {
  deployFacilities,
  JUNIOR,
  layerId,
  NOTICE,
  openFacility,
  openSeasonPool,
  seasonStart,
} from './facility-world.ts'
import { deployFourthRelease } from './fourth-release.ts'
import {
  buy,
  CHALLENGE,
  collect,
  DAY,
  deploy,
  ethers,
  goTo,
  HOUR,
  hash,
  measure,
  networkHelpers,
  open,
  people,
  REPORT,
  roles,
  running,
  Status,
  settle,
  week,
  whole,
  ZeroHash,
} from './world.ts'

const { loadFixture, time } = networkHelpers
const { alice, bob, buyer, carol, holder, manager, stranger } = await people()
const PAUSE = 72 * HOUR

describe('The brake of pools (INV-POOL-25)', () => {
  it('answers only to the roles of the access manager of the registry', async () => {
    const w = await deployFacilities()
    const { authority } = w.evidence
    for (const brake of [w.products, w.facilities]) {
      expect(await brake.authority()).to.equal(authority.target)
      const asCarol = brake.connect(carol)
      const refuses = (call: Promise<unknown>) =>
        expect(call).to.be.revertedWithCustomError(brake, 'AccessManagedUnauthorized')
      await refuses(asCarol.pause(HOUR))
      await authority.setTargetFunctionRole(brake, [ethers.id('pause(uint40)').slice(0, 10)], 77)
      await authority.grantRole(77, carol, 0)
      await asCarol.pause(HOUR)
      await refuses(asCarol.extendPause(HOUR, ZeroHash))
      await refuses(asCarol.endSales())
    }
  })

  it('stops deposits, budgets and purchases until it lapses, and moves neither the start nor the end of sales', async () => {
    const w = await loadFixture(deploy)
    const offers = [{ documentHash: ZeroHash, sponsor: carol.address, subsidyBps: 5_000 }]
    const { junior } = await open(w)
    const sponsored = (await open(w, [{}], {}, { offers })).junior + 2n
    const paused = (call: Promise<unknown>) => expect(call).to.be.revertedWithCustomError(w.products, 'Brake_Paused')
    const deposit = () => w.pools.connect(alice).deposit(junior, whole(1_000), alice)
    await deposit()
    await goTo(w.startsAt - DAY)
    await w.products.pause(PAUSE)
    await paused(deposit())
    await paused(w.pools.connect(carol).fundSubsidy(sponsored, buyer, 1))
    await w.pools.connect(carol).fundSubsidy(sponsored, bob, 0)
    await goTo(w.startsAt)
    await paused(buy(w, junior + 2n, 100))
    await paused(w.pools.connect(buyer).buyMany(junior + 2n, [1], [holder]))
    await time.setNextBlockTimestamp(await w.products.pausedUntil())
    await buy(w, junior + 2n, 100)
    await expect(deposit()).to.be.revertedWithCustomError(w.pools, 'Pools_NoDeposits')

    await goTo(w.startsAt + 8 * DAY)
    await w.products.pause(PAUSE)
    await goTo(w.startsAt + 9 * DAY)
    expect(await collect(w, junior, alice), 'during the pause').to.equal(whole(900))
    await time.increase(PAUSE)
    await expect(buy(w, junior + 2n, 100)).to.be.revertedWithCustomError(w.pools, 'Pools_NotOnSale')
  })

  it('moves no deadline of evidence, and is not the pause of the registry', async () => {
    const w = await loadFixture(deploy)
    const { cover } = await running(w)
    await w.registry.connect((await roles()).guardian).pause(1)
    await time.increase(2)
    await buy(w, cover, 1_000)
    await w.products.pause(PAUSE)
    await w.products.extendPause(PAUSE, hash('cause'))
    await goTo(week(w).to + REPORT + 5)
    await settle(w, cover)
    expect((await w.pools.coverOf(cover)).status).to.equal(Status.refunded)
    expect(await w.registry.pausedSeconds()).to.equal(1)
  })

  it('ends deposits and sales permanently, and lets all money leave', async () => {
    const w = await loadFixture(deploy)
    const offers = [
      { documentHash: ZeroHash, sponsor: carol.address, subsidyBps: 5_000 },
      { documentHash: ZeroHash, sponsor: ethers.ZeroAddress, subsidyBps: 0 },
    ]
    const { junior, senior, cover } = await running(w, [{}, { premiumPpm: 1 }], {}, { offers })
    const later = await open(w, [week(w, 100)], { startsAt: w.startsAt + 100 * DAY })
    await w.pools.connect(carol).fundSubsidy(cover, buyer, whole(500))
    await buy(w, cover, 2_000)
    await expect(w.products.endSales()).to.emit(w.products, 'SalesEnded')
    await expect(w.products.endSales()).not.to.emit(w.products, 'SalesEnded')
    await expect(w.products.pause(1)).to.be.revertedWithCustomError(w.products, 'Pause_NotLonger')
    await expect(w.products.extendPause(1, ZeroHash)).to.be.revertedWithCustomError(w.products, 'Pause_NotPaused')

    const ended = (call: Promise<unknown>) => expect(call).to.be.revertedWithCustomError(w.products, 'Brake_Ended')
    await time.increase(7 * DAY)
    await ended(buy(w, cover + 1n, 1))
    await ended(w.pools.connect(alice).deposit(later.junior, 1, alice))
    await ended(open(w, [week(w, 1)]))
    const pays = (call: Promise<unknown>, to: typeof alice, units: number) =>
      expect(call).to.changeTokenBalance(ethers, w.token, to, whole(units))
    await pays(w.pools.connect(holder).cancel(cover, whole(1_000), holder), holder, 45)
    await pays(w.pools.connect(carol).withdrawSubsidy(cover, carol), carol, 450)
    await w.pools.connect(manager).end(junior)
    expect(await collect(w, senior, bob)).to.be.at.least(whole(800_000))
    await measure(w, cover, 500n)
    expect(await collect(w, cover, holder)).to.equal(whole(500))
    await pays(w.pools.connect(stranger).refund(cover, whole(7)), stranger, -7)
  })

  it('stops neither a proof of false evidence nor compensation from the bonds', async () => {
    const w = await deployBonded()
    const { cover } = await listed(w, 10_000)
    await buy(w, cover, 1_000)
    await w.products.endSales()
    await goTo(week(w).to)
    const lie = await anchorLie(w, 0n, week(w))
    await time.increase(CHALLENGE)
    await settle(w, cover)
    await lie.prove()
    await startCommittee(w, 2n)
    await time.increase(28 * DAY)
    await reportHarm(w, lie.aepId, cover)
    await payFromBonds(w, cover)
    expect(await collect(w, cover, holder), 'the premium, since no true evidence came').to.equal(whole(100))
  })
})

describe('The brakes of facilities (INV-POOL-25, INV-FAC-3)', () => {
  /** Alice's 1,000 have returned from the first season, and her standing order can roll them. */
  async function rolling() {
    const w = await deployFacilities()
    const [pool, nextPool] = [await openSeasonPool(w, 0, 0), await openSeasonPool(w, 1, 0)]
    const [first, next] = [await openFacility(w, [[pool, 10_000]]), await openFacility(w, [[nextPool, 10_000]])]
    const [id, nextId] = [layerId(first, JUNIOR), layerId(next, JUNIOR)]
    await w.facilities.connect(alice).deposit(id, whole(1_000), alice)
    await w.facilities.connect(alice).setOrder(first, true)
    await goTo(w.startsAt + 10 * DAY)
    const unnamed = await networkHelpers.takeSnapshot()
    await w.facilities.connect(carol).nameNext(first, next)
    await time.increase(NOTICE)
    const keeperPays = () => w.facilities.connect(stranger).collect(id, alice, alice)
    return { w, nextPool, id, nextId, keeperPays, unnamed }
  }

  for (const name of ['facilities', 'products'] as const) {
    it(`of ${name} stop deposits and rolls, and the order waits for a pause that ends in time`, async () => {
      const { w, id, nextId, keeperPays } = await rolling()
      await w[name].pause(PAUSE)
      for (const call of [() => w.facilities.roll(id, alice), () => w.facilities.connect(bob).deposit(nextId, 1, bob)])
        await expect(call()).to.be.revertedWithCustomError(w.facilities, 'Brake_Paused')
      expect(await w.facilities.maxDeposit(nextId)).to.equal(0)
      await expect(keeperPays()).to.be.revertedWithCustomError(w.facilities, 'Facilities_NotOwner')
      expect(await w.facilities.connect(alice).collect.staticCall(id, alice, alice)).to.equal(whole(1_000))
      await time.increase(PAUSE)
      await w.facilities.roll(id, alice)
      expect(await w.facilities.positions(nextId, alice)).to.deep.equal([whole(1_000), 0n])
    })

    it(`of ${name} let a keeper pay the follower if they stay on until the next facility closes`, async () => {
      const { w, keeperPays } = await rolling()
      await time.setNextBlockTimestamp(seasonStart(w, 1) - PAUSE)
      await w[name].pause(PAUSE - 1)
      await expect(keeperPays()).to.be.revertedWithCustomError(w.facilities, 'Facilities_NotOwner')
      await w[name].extendPause(1, ZeroHash)
      await expect(keeperPays()).to.changeTokenBalance(ethers, w.token, alice, whole(1_000))
    })

    it(`of ${name} let a keeper pay the follower once sales have ended, also without a next facility`, async () => {
      const { w, id, nextPool, keeperPays, unnamed } = await rolling()
      await w[name].endSales()
      await expect(w.facilities.roll(id, alice)).to.be.revertedWithCustomError(w.facilities, 'Brake_Ended')
      await expect(keeperPays()).to.changeTokenBalance(ethers, w.token, alice, whole(1_000))
      await unnamed.restore()
      await w[name].pause(PAUSE)
      await expect(keeperPays()).to.be.revertedWithCustomError(w.facilities, 'Facilities_NotOwner')
      await w[name].endSales()
      await expect(keeperPays()).to.changeTokenBalance(ethers, w.token, alice, whole(1_000))
      await expect(openFacility(w, [[nextPool, 10_000]], { couponBps: 1 })).to.be.revertedWithCustomError(
        w.facilities,
        'Brake_Ended',
      )
    })
  }

  it('work on pools of an earlier release, which have no brake', async () => {
    const old = await deployFourthRelease()
    const w = { ...old, facilities: await ethers.deployContract('Facilities', [old.pools]) }
    const id = layerId(await openFacility(w, [[await openSeasonPool(w, 0, 0), 10_000]]), JUNIOR)
    await w.token.connect(bob).approve(w.facilities, 2)
    await w.facilities.connect(bob).deposit(id, 1, bob)
    await w.facilities.pause(HOUR)
    await expect(w.facilities.connect(bob).deposit(id, 1, bob)).to.be.revertedWithCustomError(
      w.facilities,
      'Brake_Paused',
    )
  })

  it('end a faulty contract of facilities, and leave the pools open to its successor', async () => {
    const { w, nextPool } = await rolling()
    await w.facilities.endSales()
    const successor = { ...w, facilities: await ethers.deployContract('Facilities', [w.pools]) }
    await w.token.connect(bob).approve(successor.facilities, whole(5))
    const facility = await openFacility(successor, [[nextPool, 10_000]])
    await successor.facilities.connect(bob).deposit(layerId(facility, JUNIOR), whole(5), bob)
    expect((await w.pools.poolOf(nextPool)).juniorAssets).to.equal(whole(5))
  })
})
