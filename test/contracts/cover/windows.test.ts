import { expect } from 'chai'
import {
  anchorPack,
  buy,
  CHALLENGE,
  collect,
  DAY,
  day,
  deploy,
  goTo,
  hash,
  historyOf,
  networkHelpers,
  open,
  people,
  publish,
  REPORT,
  roles,
  running,
  Status,
  settle,
  settleOn,
  type Windows,
  type World,
  week,
  whole,
  ZeroHash,
} from './world.ts'

const { time } = networkHelpers

describe('A cover that pays any reading (INV-POOL-11)', () => {
  let w: World
  let who: Awaited<ReturnType<typeof people>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
  })
  const days = (first: number, count: number) => ({ from: day(w, first).from, to: day(w, first + count).from })
  const season = () => days(0, 20)

  /** A cover of 100,000 for a season of 20 days. */
  async function sold(windows?: Windows) {
    const productId = await publish(w, { paysAnyReading: true }, windows)
    const ids = await running(w, [{ ...season(), productId }])
    await buy(w, ids.cover, 100_000)
    return { ...ids, productId }
  }
  const refuses = (cover: bigint, aepId: string) =>
    expect(settleOn(w, cover, aepId)).to.be.revertedWithCustomError(w.products, 'Products_WrongReading')

  it('pays the highest of the season, once, as soon as it is final, in any order', async () => {
    const { junior, senior, cover } = await sold()
    await goTo(day(w, 15).to)
    const [low, high, middle] = [
      await anchorPack(w, 300n, day(w, 2)),
      await anchorPack(w, 800n, day(w, 10)),
      await anchorPack(w, 500n, day(w, 15)),
    ]
    await refuses(cover, low)
    await time.increase(CHALLENGE)
    await settleOn(w, cover, low)
    expect(await collect(w, cover, who.holder)).to.equal(whole(30_000))
    await settleOn(w, cover, middle, high, low)
    await settleOn(w, cover, middle)
    expect(await collect(w, cover, who.holder)).to.equal(whole(50_000))
    expect(await collect(w, senior, who.bob)).to.equal(whole(800_000))
    await time.setNextBlockTimestamp(season().to + REPORT - 1)
    await expect(settleOn(w, cover)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')
    await time.setNextBlockTimestamp(season().to + REPORT)
    await expect(settle(w, cover)).to.emit(w.pools, 'CoverClosed')
    expect(await collect(w, cover, who.holder)).to.equal(whole(8_500)) // 17 days were not measured
    // 100,000 free, 1,500 premium and 20,000 that the cover left, less the senior part of the premium
    const seniorPremium = (whole(1_500) * 4n) / 7n
    expect(await collect(w, senior, who.bob)).to.equal(seniorPremium)
    expect(await collect(w, junior, who.alice)).to.equal(whole(121_500) - seniorPremium)
  })

  it('counts single days unless its product says otherwise: the true total of 13 days pays nothing', async () => {
    const { cover, productId } = await sold()
    expect(await w.products.windowsOf(productId)).to.deep.equal([DAY, DAY])
    await goTo(season().to)
    const [total] = [await anchorPack(w, 1_000n, days(0, 13)), await anchorPack(w, 0n, day(w, 19))]
    await time.increase(CHALLENGE)
    await refuses(cover, total)
    await goTo(season().to + REPORT)
    await settle(w, cover)
    expect((await w.pools.coverOf(cover)).status).to.equal(Status.paid)
    expect(await collect(w, cover, who.holder), 'the premium of 19 days').to.equal(whole(9_500))
  })

  it('counts only windows of the stated length, step and alignment, inside its period', async () => {
    const { cover } = await sold({ lengthSeconds: 3 * DAY, stepSeconds: 2 * DAY })
    await goTo(day(w, 20).to)
    const shifted = { from: days(2, 3).from + 1, to: days(2, 3).to + 1 }
    const wrong: string[] = []
    for (const window of [days(0, 2), days(0, 4), days(1, 3), shifted, days(-2, 3), days(18, 3)])
      wrong.push(await anchorPack(w, 1_000n, window))
    const [first] = [await anchorPack(w, 200n, days(0, 3)), await anchorPack(w, 400n, days(16, 3))]
    await time.increase(CHALLENGE)
    for (const aepId of wrong) await refuses(cover, aepId)
    await settleOn(w, cover, first)
    await goTo(season().to + REPORT)
    await settle(w, cover)
    expect(await collect(w, cover, who.holder), 'with 7 of 9 premiums').to.equal(whole(40_000) + whole(70_000) / 9n)
  })

  it('refuses evidence of another feed or level, and evidence that is void or provisional', async () => {
    const { cover } = await sold()
    await goTo(season().to)
    const wrong: string[] = []
    for (const choice of [{ eql: 2 }, { flags: 1 }, { feedId: hash('other feed') }])
      wrong.push(await anchorPack(w, 900n, day(w, wrong.length), choice))
    const disputed = await anchorPack(w, 900n, day(w, 3))
    const { disputer, adjudicator } = await roles()
    await w.registry.connect(disputer).dispute(disputed, hash('why'))
    await w.registry.connect(adjudicator).voidDisputed(disputed, hash('why'))
    const right = await anchorPack(w, 0n, day(w, 4))
    await time.increase(CHALLENGE)
    for (const aepId of [...wrong, disputed]) await refuses(cover, aepId)
    await settleOn(w, cover, right)
    expect((await w.pools.coverOf(cover)).hasReading).to.equal(true)
  })

  it('cannot be closed without a reading that nobody had settled, a year later too', async () => {
    const { cover } = await sold()
    await goTo(season().to)
    await anchorPack(w, 100n, day(w, 1))
    await anchorPack(w, 700n, day(w, 5))
    await goTo(season().to + REPORT)
    await anchorPack(w, 1_000n, day(w, 9)) // late
    await time.increase(365 * DAY)
    const packs = await historyOf(w, cover)
    for (const some of [[], packs.slice(0, 1), packs.toSpliced(1, 1), packs.toReversed()])
      await expect(w.pools.settle(cover, some)).to.be.revertedWithCustomError(w.products, 'Covers_WrongHistory')
    await w.pools.settle(cover, packs)
    expect(await collect(w, cover, who.holder), 'with the premium of 18 days').to.equal(whole(79_000))
  })

  it('returns the premium if there was no reading at all', async () => {
    const { cover } = await sold()
    await goTo(season().to + REPORT)
    await settle(w, cover)
    expect((await w.pools.coverOf(cover)).status).to.equal(Status.refunded)
    expect(await collect(w, cover, who.holder)).to.equal(whole(10_000))
  })

  it('is offered only with 1 to 400 windows, those of its fallback included', async () => {
    const daily = await publish(w, { paysAnyReading: true })
    await open(w, [{ productId: daily, ...days(0, 400) }])
    const withFallback = await publish(w, { insteadId: daily })
    await expect(open(w, [{ productId: withFallback, ...days(0, 400) }]))
      .to.be.revertedWithCustomError(w.products, 'Products_TooManyWindows')
      .withArgs(401, 400)
    await expect(open(w, [{ productId: daily, to: day(w, 0).to - 1 }])).to.be.revertedWithCustomError(
      w.products,
      'Products_WrongPeriod',
    )
    for (const [paysAnyReading, lengthSeconds, stepSeconds] of [
      [true, 1, 0],
      [false, 1, 1],
    ] as const)
      await expect(
        w.products.publishWithWindows({ ...w.product, paysAnyReading }, { lengthSeconds, stepSeconds }),
      ).to.be.revertedWithCustomError(w.products, 'Products_BadWindows')
  })

  it('is answered by `answerOf` as callers of the first version expect', async () => {
    const { productId } = await sold()
    const { from, to } = season()
    await goTo(to)
    const aepId = await anchorPack(w, 250n, day(w, 4))
    const packs = [{ aepId, listedAt: await time.latest() }]
    await time.increase(CHALLENGE)
    const reading = [true, aepId, 250n, 25n * 10n ** 16n]
    expect(await w.products.answerOf(productId, from, to, 0, packs)).to.deep.equal([false, ...reading])
    const single = await publish(w)
    const unmeasured = () => w.products.answerOf(single, week(w).from, week(w).to, 0, [])
    await expect(unmeasured()).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')
    await expect(w.products.answerOf(single, to, to, 0, [])).to.be.revertedWithCustomError(
      w.products,
      'Products_WrongPeriod',
    )
    await goTo(to + REPORT)
    expect(await w.products.answerOf(productId, from, to, 0, packs)).to.deep.equal([true, ...reading])
    expect(await unmeasured()).to.deep.equal([true, false, ZeroHash, 0n, 0n])
  })
})
