import { expect } from 'chai'
import { State } from '../evidence/world.ts'
import { BOND, LIABILITY, REWARD } from '../staking/world.ts'
import { anchorLie, type Bonded, deploy, encoded, startCommittee, truth } from './bonded.ts'
import {
  anchorPack,
  CHALLENGE,
  collect,
  DAY,
  goTo,
  hash,
  historyOf,
  networkHelpers,
  type Offer,
  people,
  productIdOf,
  REPORT,
  roles,
  running,
  Status,
  settle,
  termsOf,
  UNIT,
} from './world.ts'

const { time } = networkHelpers
const whole = (x: number) => BigInt(x) * UNIT
const WHY = hash('why')
/** Four fifths of the bonds of a quorum of three. */
const BACKED = (3n * BOND * 4n) / 5n

describe('A cover whose evidence is in a brief dispute (INV-POOL-10)', () => {
  let w: Bonded
  let who: Awaited<ReturnType<typeof people>>
  let holders: Awaited<ReturnType<typeof roles>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
    holders = await roles()
  })
  const window = (days = 0) => ({ from: w.startsAt + (10 + days) * DAY, to: w.startsAt + (17 + days) * DAY })
  const disputer = () => w.registry.connect(holders.disputer)
  const seats = () => w.registry.connect(holders.adjudicator)
  const waits = (cover: bigint) =>
    expect(settle(w, cover)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')

  /** For each sum a pool within the bonds, which sold it to the holder. @returns their covers */
  async function sold(sums: readonly bigint[], offers: readonly Partial<Offer>[] = [], isListed = true) {
    const pools: bigint[] = []
    for (const [n] of sums.entries()) {
      const within = [await termsOf(w, [offers[n] ?? {}]), w.bonds, 100 + n] as const
      const poolId = await w.pools.poolIdWithin(...within)
      await w.pools.openWithin(...within)
      await w.pools.connect(who.alice).deposit(poolId, whole(100_000), who.alice.address)
      pools.push(poolId)
    }
    await goTo(w.startsAt)
    for (const [n, poolId] of pools.entries()) {
      if (isListed) await w.compensation.connect(who.admin).listPool(poolId)
      await w.pools.connect(who.buyer).buy(poolId + 2n, sums[n] ?? 0n, who.holder.address)
    }
    return pools.map(poolId => poolId + 2n)
  }
  const soldOne = async (offer: Partial<Offer> = {}, isListed = true) =>
    (await sold([whole(1_000)], [offer], isListed))[0] ?? 0n

  /** Anchors a value, has a stranger dispute it, and lets the challenge window pass. */
  async function disputed(value: bigint, of = window(), choice = {}) {
    await goTo(of.to)
    const aepId = await anchorPack(w, value, of, choice)
    await disputer().disputeBriefly(aepId, WHY)
    await time.increase(CHALLENGE)
    return aepId
  }

  it('pays in the second in which it would have without the dispute, and once', async () => {
    const cover = await soldOne()
    await goTo(window().to)
    const aepId = await anchorPack(w, 400n, window())
    const anchoredAt = await time.latest()
    await disputer().disputeBriefly(aepId, WHY)
    await time.setNextBlockTimestamp(anchoredAt + CHALLENGE - 1)
    await waits(cover)
    await time.setNextBlockTimestamp(anchoredAt + CHALLENGE)
    await expect(settle(w, cover)).to.emit(w.pools, 'PaidDuringDispute').withArgs(cover, aepId, whole(400))
    expect(await w.registry.stateOf(aepId)).to.equal(State.disputed)
    expect(await collect(w, cover, who.holder)).to.equal(whole(400))
    await waits(cover)

    await time.increase(2 * DAY)
    await expect(settle(w, cover)).to.emit(w.pools, 'CoverClosed').withArgs(cover, Status.paid, whole(600), whole(100))
    expect(await collect(w, cover, who.holder)).to.equal(0n)
  })

  it('pays on a disputed revision only after its own challenge window, and not on what it revises', async () => {
    const cover = await soldOne()
    await goTo(window().to)
    await anchorPack(w, 900n, window())
    await time.increase(DAY)
    await disputer().disputeBriefly(await anchorPack(w, 300n, window()), WHY)
    await time.increase(CHALLENGE - 60)
    await waits(cover)
    await time.increase(60)
    await settle(w, cover)
    expect(await collect(w, cover, who.holder)).to.equal(whole(300))
  })

  it('gets the rest if the dispute was right and the truth pays more', async () => {
    const cover = await soldOne()
    const aepId = await disputed(200n)
    await settle(w, cover)
    await seats().rule(aepId, false, WHY)
    await anchorPack(w, 900n, window())
    await time.increase(CHALLENGE)
    await settle(w, cover)
    expect(await collect(w, cover, who.holder)).to.equal(whole(900))
  })

  it('leaves its pool whole if the evidence was a lie: the bonds pay it back', async () => {
    const [cover = 0n] = await sold([BACKED])
    await goTo(window().to)
    const { aepId, prove } = await anchorLie(w, 1_000n, window())
    await disputer().disputeBriefly(aepId, WHY)
    await time.increase(CHALLENGE)
    await settle(w, cover)
    expect(await collect(w, cover, who.holder)).to.equal(BACKED)
    expect(BACKED, 'the liars lose more').to.be.lessThan(3n * (BOND - 2n * REWARD))
    await truth(w, 0n, window())
    await prove()
    await startCommittee(w, 2n)
    await time.increase(CHALLENGE)
    await settle(w, cover)
    await w.bonds.reportHarm(aepId, w.compensation, cover, encoded(await historyOf(w, cover)))
    await time.increase(LIABILITY)
    await w.bonds.divide(2)
    await w.bonds.compensate(w.compensation, cover)
    expect(await collect(w, cover - 2n, who.alice)).to.equal(whole(100_000) + BACKED / 10n)
  })

  it('keeps what it was paid if no evidence ever counts, so it is paid early only more than its premium', async () => {
    const [paid = 0n, small = 0n] = await sold([whole(1_000), whole(1_000)], [{ premiumPpm: 99_999 }, {}])
    const aepId = await disputed(100n)
    await settle(w, paid)
    await waits(small)
    await seats().rule(aepId, false, WHY)
    await time.increase(REPORT)
    for (const cover of [paid, small]) await settle(w, cover)
    for (const cover of [paid, small]) expect(await collect(w, cover, who.holder)).to.equal(whole(100))
    expect(await collect(w, paid - 2n, who.alice)).to.equal(whole(100_000) - 1_000n)
  })

  it('shares the bonds with all other pools for 30 days', async () => {
    const later = [window(29), window(31)]
    const [first = 0n, tooMuch = 0n, rest = 0n, tooSoon = 0n, again = 0n] = await sold(
      [BACKED - 100n, 101n, 100n, 100n, BACKED],
      [{}, {}, {}, ...later],
    )
    await disputed(1_000n)
    await settle(w, first)
    await waits(tooMuch)
    await settle(w, rest)
    await disputed(1_000n, later[0])
    await waits(tooSoon)
    await disputed(1_000n, later[1])
    await settle(w, again)
    expect(await collect(w, again, who.holder)).to.equal(BACKED)
  })

  it('waits for a dispute of an operator, or one that somebody holds or extends', async () => {
    const windows = [window(), window(3), window(6)]
    const [ofOperator = 0n, held = 0n, extended = 0n] = await sold([100n, 100n, 100n], windows)
    await goTo(window().to)
    await disputer().dispute(await anchorPack(w, 900n, window()), WHY)
    await disputer().holdDispute(await disputed(900n, windows[1]), WHY)
    await seats().extendDispute(await disputed(900n, windows[2]), WHY)
    await time.increase(4 * DAY)
    for (const cover of [ofOperator, held, extended]) await waits(cover)
  })

  it('waits in a pool whose depositors did not name the bonds', async () => {
    const { junior, cover } = await running(w)
    await w.compensation.connect(who.admin).listPool(junior)
    await w.pools.connect(who.buyer).buy(cover, whole(1_000), who.holder.address)
    await disputed(900n)
    await waits(cover)
  })

  it('waits in a pool that bonds would not pay back, whoever claims to be their book', async () => {
    const cover = await soldOne({}, false)
    await w.pools.connect(who.stranger).setBook(cover - 2n)
    await disputed(900n)
    await waits(cover)
    await w.compensation.connect(who.admin).listPool(cover - 2n) // after the window
    await waits(cover)
  })

  it('waits if bonds cannot compute the loss: where any reading pays, or another product can count', async () => {
    const any = { ...w.product, paysAnyReading: true }
    const withOther = { ...w.product, insteadId: productIdOf(any) }
    for (const product of [any, withOther]) await w.products.publish(product)
    const offers = [any, withOther].map(product => ({ productId: productIdOf(product) }))
    const [ofAny = 0n, ofOther = 0n] = await sold([100n, 100n], offers)
    await disputed(900n)
    await expect(settle(w, ofAny)).to.be.revertedWithCustomError(w.products, 'Products_WrongReading')
    await waits(ofOther)
  })

  it('waits if another committee may have signed than the one whose bonds are counted', async () => {
    const cover = await soldOne()
    await goTo(window().to)
    await startCommittee(w, 2n)
    await disputed(900n, window(), { configVersion: 3 })
    await waits(cover)
  })

  it('cannot be delayed by a stranger who uses up the bonds with a call', async () => {
    await expect(w.compensation.connect(who.stranger).backDisputed(0n, 0, w.bonds, BACKED))
      .to.be.revertedWithCustomError(w.compensation, 'Pools_NotThePools')
      .withArgs(who.stranger.address)
  })
})
