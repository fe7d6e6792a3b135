import { expect } from 'chai'
import { deployFacilities, JUNIOR, layerId, openFacility, openSeasonPool, SENIOR } from './facility-world.ts'
import { buy, DAY, goTo, measure, networkHelpers, open, people, week, whole } from './world.ts'

const { alice, holder, manager, stranger } = await people()

/** Two pools share 100,000 of Alice's junior capital and 200,000 of the seller's senior capital. The whole coupon is 8,000. */
async function funded() {
  const w = await deployFacilities()
  const [a, b] = [await openSeasonPool(w, 0, 0), await openSeasonPool(w, 0, 1)]
  const weights: [bigint, number][] = [
    [a, 2_500],
    [b, 7_500],
  ]
  const facility = await openFacility(w, weights, { maxAssets: whole(300_000) })
  const [junior, senior] = [layerId(facility, JUNIOR), layerId(facility, SENIOR)]
  await w.facilities.connect(alice).deposit(junior, whole(100_000), alice)
  await w.facilities.connect(manager).deposit(senior, whole(200_000), manager)
  async function expectDue(juniorUnits: number, seniorUnits: number) {
    expect(await w.facilities.collectable(junior, alice), 'junior').to.be.closeTo(whole(juniorUnits), 2n)
    expect(await w.facilities.collectable(senior, manager), 'senior').to.equal(whole(seniorUnits))
  }
  const end = (pool: bigint) => w.pools.connect(manager).end(pool)
  return { w, a, b, facility, junior, senior, expectDue, end }
}
const load = () => networkHelpers.loadFixture(funded)

describe('The coupon of a facility (INV-FAC-4)', () => {
  for (const [when, seconds] of [
    ['before', -10],
    ['just after', 10],
  ] as const)
    it(`is not paid for a season that the seller calls off ${when} its start`, async () => {
      const { w, a, b, expectDue, end } = await load()
      await goTo(w.startsAt + seconds)
      for (const pool of [a, b]) await end(pool)
      await goTo(w.startsAt)
      await expectDue(100_000, 200_000)
    })

  it('is not paid for a season in which the brake, or the seller, lets nothing be sold', async () => {
    for (const isBraked of [true, false]) {
      const { w, expectDue } = await load()
      if (isBraked) await w.products.endSales()
      await goTo(w.startsAt + 10 * DAY)
      await expectDue(100_000, 200_000)
    }
  })

  it('is not paid for a pool that was called off, whatever the others earn', async () => {
    const { w, a, b, expectDue, end } = await load()
    await end(a)
    await goTo(w.startsAt)
    await buy(w, b + 2n, 225_000)
    await measure(w, b + 2n, 0n)
    await expectDue(100_000 + 22_500 - 6_000, 206_000)
  })

  it('gives a seller with senior capital no more than the premium of a token sale', async () => {
    const { w, a, b, expectDue, end } = await load()
    await goTo(w.startsAt)
    await buy(w, a + 2n, 10)
    for (const pool of [a, b]) await end(pool)
    await measure(w, a + 2n, 0n)
    await expectDue(100_000, 200_001)
  })

  it('is paid whole if a seller with junior capital sells, and then ends the pools at once', async () => {
    const { w, a, b, expectDue, end } = await load()
    await goTo(w.startsAt)
    await buy(w, a + 2n, 20_000)
    await buy(w, b + 2n, 60_000)
    for (const pool of [a, b]) await end(pool)
    await measure(w, a + 2n, 1_000n)
    await measure(w, b + 2n, 0n)
    await expectDue(80_000, 208_000)
  })

  it("counts only the facility's part of a premium, and only once it has returned", async () => {
    const { w, a, b, facility, expectDue, end } = await load()
    await w.pools.connect(stranger).deposit(b, whole(225_000), stranger)
    await end(a)
    await goTo(w.startsAt)
    await buy(w, b + 2n, 100_000)
    await w.pools.connect(holder).cancel(b + 2n, whole(100_000), holder) // for a fee of 1,000
    expect(await w.facilities.earnedCoupon(facility)).to.equal(0)
    await end(b)
    expect(await w.facilities.earnedCoupon(facility)).to.be.closeTo(whole(500), 1n)
    await expectDue(100_000, 200_500)
  })

  for (const first of ['junior', 'senior'])
    it(`is not paid from premium that a later cover has paid out, if ${first} collects first (INV-FAC-2)`, async () => {
      const w = await deployFacilities()
      const idle = await openSeasonPool(w, 0, 0)
      const { junior: pool } = await open(w, [week(w, 1), week(w, 40)], { seniorPerJunior: 0 })
      const weights: [bigint, number][] = [
        [idle, 7_500],
        [pool, 2_500],
      ]
      const facility = await openFacility(w, weights, { maxAssets: whole(400_000) })
      const [junior, senior] = [layerId(facility, JUNIOR), layerId(facility, SENIOR)]
      await w.facilities.connect(alice).deposit(junior, whole(200_000), alice)
      await w.facilities.connect(manager).deposit(senior, whole(200_000), manager)
      await goTo(w.startsAt)
      await buy(w, pool + 2n, 100_000) // earns 10,000, and pays all capital
      await measure(w, pool + 2n, 1_000n)
      await buy(w, pool + 3n, 10_000) // earns 1,000, and pays that premium
      if (first === 'junior') await w.facilities.connect(alice).collect(junior, alice, alice)
      await measure(w, pool + 3n, 1_000n)
      expect(await w.facilities.collectable(senior, manager)).to.equal(whole(201_000))
    })

  it('never makes a collection fail by rounding, whoever collects first (INV-FAC-1)', async () => {
    const { w, a, b, junior, senior, facility, end } = await load()
    await w.pools.connect(stranger).deposit(b, whole(112_500), stranger) // the facility has two thirds
    await end(a)
    await goTo(w.startsAt)
    await w.pools.connect(stranger).buy(b + 2n, 1_000_020n, holder)
    await w.pools.connect(holder).cancel(b + 2n, 10n, holder)
    await end(b)
    const collect = async (id: bigint, who: typeof alice) => {
      if ((await w.facilities.collectable(id, who)) > 0n) await w.facilities.connect(who).collect(id, who, who)
    }
    await collect(junior, alice)
    await collect(senior, manager)
    // A total loss: only premium returns. The coupon then grows by a unit more than the returns.
    await measure(w, b + 2n, 1_000n)
    const [[, paid], returned] = [await w.facilities.getFacility(facility), await w.facilities.returnedAssets(facility)]
    const [, seniorPaid] = await w.facilities.positions(senior, manager)
    const claim = whole(200_000) + (await w.facilities.earnedCoupon(facility)) - seniorPaid
    expect(claim).to.be.above(returned - paid.paidAssets)
    await collect(senior, manager)
    expect(await w.token.balanceOf(facility)).to.equal(0n)
  })
})
