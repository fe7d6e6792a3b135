import { expect } from 'chai'
import { State } from '../evidence/world.ts'
import { BOND, REWARD } from '../staking/world.ts'
import { anchorLie, type Bonded, deploy, listed, payFromBonds, reportHarm, startCommittee, truth } from './bonded.ts'
import {
  anchorPack,
  buy,
  CHALLENGE,
  Combine,
  collect,
  DAY,
  day,
  goTo,
  hash,
  networkHelpers,
  type Offer,
  open,
  people,
  publish,
  publishBasket,
  REPORT,
  roles,
  Status,
  settle,
  settleOn,
  week,
  whole,
  ZeroHash,
} from './world.ts'

const { time } = networkHelpers
const WHY = hash('why')

describe('A cover whose evidence is disputed (INV-POOL-10)', () => {
  let w: Bonded
  let who: Awaited<ReturnType<typeof people>>
  let holders: Awaited<ReturnType<typeof roles>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
    holders = await roles()
  })
  const disputer = () => w.registry.connect(holders.disputer)
  const seats = () => w.registry.connect(holders.adjudicator)
  const waits = (cover: bigint) =>
    expect(settle(w, cover)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')

  /** A listed pool that pays during disputes, and has sold all its capital as one cover. */
  async function sold(sum = 1_000, offer: Partial<Offer> = {}) {
    const ids = await listed(w, sum, [offer], { paysDuringDispute: true })
    await buy(w, ids.cover, sum)
    return ids
  }

  /** Anchors a value, has a stranger dispute it, and lets a challenge window pass. */
  async function disputed(value: bigint, window = week(w)) {
    await goTo(window.to)
    const aepId = await anchorPack(w, value, window)
    await disputer().disputeBriefly(aepId, WHY)
    await time.increase(CHALLENGE)
    return aepId
  }

  it('waits for the end of the dispute by default, whatever the calls of the first version say', async () => {
    const { junior, cover } = await listed(w, 1_000, [{}], { bonds: await w.bonds.getAddress(), maxBondPercent: 100 })
    await buy(w, cover, 1_000)
    await w.pools.setBook(junior)
    expect(await w.compensation.backDisputed.staticCall(junior, week(w).to, w.bonds, 1n)).to.equal(false)
    expect((await w.pools.poolLedgerOf(junior)).paysDuringDispute).to.equal(false)
    await disputed(900n)
    await waits(cover)
    await time.increase(2 * DAY)
    await expect(settle(w, cover)).not.to.emit(w.pools, 'PaidDuringDispute')
    expect(await collect(w, cover, who.holder)).to.equal(whole(900))
  })

  for (const kind of ['brief', 'held', 'long', 'extended'] as const)
    it(`pays one challenge window after the dispute began, and once: ${kind}`, async () => {
      const { cover } = await sold()
      await goTo(week(w).to)
      const aepId = await anchorPack(w, 400n, week(w))
      await time.increase(DAY)
      await disputer()[kind === 'brief' || kind === 'held' ? 'disputeBriefly' : 'dispute'](aepId, WHY)
      const disputedAt = await time.latest()
      if (kind === 'held') await disputer().holdDispute(aepId, WHY)
      if (kind === 'extended') await seats().extendDispute(aepId, WHY)
      await time.setNextBlockTimestamp(disputedAt + CHALLENGE - 1)
      await waits(cover)
      await time.setNextBlockTimestamp(disputedAt + CHALLENGE)
      await expect(settle(w, cover)).to.emit(w.pools, 'PaidDuringDispute').withArgs(cover, aepId, whole(400))
      expect(await w.registry.stateOf(aepId)).to.equal(State.disputed)
      expect(await collect(w, cover, who.holder)).to.equal(whole(400))
      expect(await w.compensation.paidDuringDispute(cover)).to.equal(whole(400))
      await waits(cover)

      await time.increase(26 * DAY)
      await expect(settle(w, cover))
        .to.emit(w.pools, 'CoverClosed')
        .withArgs(cover, Status.paid, whole(600), whole(100))
      expect(await collect(w, cover, who.holder)).to.equal(0n)
    })

  it('pays on a disputed revision only after its own challenge window, and not on what it revises', async () => {
    const { cover } = await sold()
    await goTo(week(w).to)
    await anchorPack(w, 900n, week(w))
    await time.increase(DAY)
    await disputer().disputeBriefly(await anchorPack(w, 300n, week(w)), WHY)
    await time.increase(CHALLENGE - 60)
    await waits(cover)
    await time.increase(60)
    await settle(w, cover)
    expect(await collect(w, cover, who.holder)).to.equal(whole(300))
  })

  it('pays early action although every reading is disputed, and counts a final reading as final', async () => {
    const { cover } = await sold(1_000, { productId: await publish(w, { paysAnyReading: true }) })
    const [first, second] = [await disputed(300n, day(w, 0)), await disputed(800n, day(w, 1))]
    await expect(settleOn(w, cover, first)).not.to.emit(w.pools, 'PaidDuringDispute') // its dispute has timed out
    await expect(settleOn(w, cover, second))
      .to.emit(w.pools, 'PaidDuringDispute')
      .withArgs(cover, second, whole(500))
    expect(await collect(w, cover, who.holder)).to.equal(whole(800))
  })

  it('pays the disputed part of a basket', async () => {
    const productId = await publish(w)
    const parts = [0, 7].map(days => ({ productId, ...week(w, days), limit: 1 }))
    const { cover } = await sold(1_000, await publishBasket(w, Combine.sum, 2, parts))
    await disputed(600n)
    await expect(settle(w, cover)).to.emit(w.pools, 'PaidDuringDispute').withArgs(cover, ZeroHash, whole(300))
  })

  it('gets the rest if the dispute was right and the truth pays more', async () => {
    const { cover } = await sold()
    const aepId = await disputed(200n)
    await settle(w, cover)
    await seats().rule(aepId, false, WHY)
    await anchorPack(w, 900n, week(w))
    await time.increase(CHALLENGE)
    await settle(w, cover)
    expect(await collect(w, cover, who.holder)).to.equal(whole(900))
  })

  it('keeps the payment and gets its premium back if the pack is voided without fault: the pool bears that', async () => {
    const { junior, cover } = await sold()
    const aepId = await disputed(400n)
    await settle(w, cover)
    await seats().rule(aepId, false, WHY)
    await time.increase(REPORT + 6 * DAY)
    await expect(settle(w, cover)).to.emit(w.pools, 'CoverClosed').withArgs(cover, Status.paid, whole(600), 0n)
    expect(await collect(w, cover, who.holder)).to.equal(whole(500))
    expect(await collect(w, junior, who.alice)).to.equal(whole(600))
  })

  for (const isClosed of [true, false])
    it(`costs its pool nothing if a dead station's reading was invented, reported ${isClosed ? 'after' : 'before'} closing`, async () => {
      const { junior, cover } = await sold(20_000)
      await goTo(week(w).to)
      const { aepId, prove } = await anchorLie(w, 1_000n, week(w))
      await disputer().disputeBriefly(aepId, WHY)
      await time.increase(CHALLENGE)
      await settle(w, cover)
      expect(await collect(w, cover, who.holder)).to.equal(whole(20_000))
      await prove()
      await startCommittee(w, 2n)
      await time.increase(40 * DAY)
      if (isClosed) await settle(w, cover)
      await reportHarm(w, aepId, cover)
      await payFromBonds(w, cover)
      if (!isClosed) await settle(w, cover)
      expect(await collect(w, junior, who.alice)).to.equal(whole(20_000))
    })

  it('has its payment returned to the pool before other covers are compensated', async () => {
    const other = { feedId: hash('other feed') }
    const dry = await open(w, [{ productId: await publish(w, other) }])
    const [dryCover = 0n] = dry.covers
    await w.pools.connect(who.bob).deposit(dry.junior, whole(30_000), who.bob)
    const wet = await sold(20_000)
    await w.compensation.connect(who.admin).listPool(dry.junior)
    await buy(w, dryCover, 30_000)
    await goTo(week(w).to)
    const [tooHigh, tooLow] = [await anchorLie(w, 1_000n, week(w)), await anchorLie(w, 0n, week(w), other)]
    await disputer().disputeBriefly(tooHigh.aepId, WHY)
    await time.increase(CHALLENGE)
    for (const cover of [wet.cover, dryCover]) await settle(w, cover)
    for (const { prove } of [tooHigh, tooLow]) await prove()
    await startCommittee(w, 2n)
    await truth(w, 0n, week(w))
    await anchorPack(w, 1_000n, week(w), other)
    await time.increase(CHALLENGE)
    await settle(w, wet.cover)
    await reportHarm(w, tooLow.aepId, dryCover)
    await reportHarm(w, tooHigh.aepId, wet.cover)
    await payFromBonds(w, dryCover, wet.cover)
    expect(await collect(w, wet.junior, who.alice), 'capital and premium').to.equal(whole(22_000))
    expect(await collect(w, dryCover, who.holder)).to.be.closeTo(3n * (BOND - REWARD) - whole(20_000), 1n)
  })
})
