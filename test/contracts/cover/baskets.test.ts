import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import {
  anchorPack,
  buy,
  CHALLENGE,
  Combine,
  collect,
  DAY,
  day,
  deploy,
  goTo,
  hash,
  historyOf,
  networkHelpers,
  open,
  type Part,
  people,
  productIdOf,
  publish,
  publishBasket,
  REPORT,
  running,
  settle,
  type World,
  week,
  whole,
} from './world.ts'

const { time } = networkHelpers

interface Vector {
  name: string
  combine: keyof typeof Combine
  limit: string
  parts: { limit: string; payoutWad: string | null }[]
  payoutWad: string
  refundWad: string
}

const { baskets }: { baskets: Vector[] } = JSON.parse(
  readFileSync(new URL('../../../standards/vectors/covers.json', import.meta.url), 'utf8'),
)

describe('A basket of phases or places (INV-POOL-18)', () => {
  let w: World
  let who: Awaited<ReturnType<typeof people>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
  })
  const phase = (n: number, limit: number | bigint): Part => ({
    productId: productIdOf(w.product),
    ...week(w, 7 * n),
    limit,
  })

  it('locks its one limit, pays each phase as it ends, and never more than that limit', async () => {
    const parts = [0, 1, 2].map(n => phase(n, 200))
    const { junior, cover } = await running(w, [await publishBasket(w, Combine.sum, 200, parts)])
    await buy(w, cover, 200)
    expect(await w.pools.leftOf(junior)).to.equal(whole(1_000_000 - 200))
    const paid: bigint[] = []
    for (const part of parts) {
      await goTo(part.to)
      await anchorPack(w, 750n, part)
      await expect(settle(w, cover)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')
      await time.increase(CHALLENGE)
      await settle(w, cover)
      paid.push(await collect(w, cover, who.holder))
    }
    expect(paid).to.deep.equal([whole(150), whole(50), 0n])
    expect(await w.pools.insuredAssets(w.token)).to.equal(0n)
  })

  for (const { name, combine, limit, parts, payoutWad, refundWad } of baskets)
    it(`reproduces the vector "${name}"`, async () => {
      const all = parts.map((part, n) => phase(n, BigInt(part.limit)))
      const offer = await publishBasket(w, Combine[combine], BigInt(limit), all)
      const { cover } = await running(w, [offer])
      await buy(w, cover, 300)
      await goTo(offer.to)
      for (const [n, part] of parts.entries())
        if (part.payoutWad !== null) await anchorPack(w, BigInt(part.payoutWad) / 10n ** 15n, week(w, 7 * n))
      await time.increase(REPORT)
      await settle(w, cover)
      expect((await w.pools.coverOf(cover)).payoutWad).to.equal(payoutWad)
      expect((await w.pools.coverLedgerOf(cover)).refundWad).to.equal(refundWad)
      const due = (whole(300) * BigInt(payoutWad)) / 10n ** 18n + (whole(30) * BigInt(refundWad)) / 10n ** 18n
      expect(await collect(w, cover, who.holder)).to.equal(due)
    })

  it('gives each part its own windows and fallback, and needs the packs of all', async () => {
    const other = { feedId: hash('other feed') }
    const withFallback = await publish(w, { insteadId: await publish(w, other) })
    const parts = [
      { ...phase(0, 1), productId: withFallback },
      { ...phase(1, 1), productId: withFallback },
      { ...phase(2, 1), productId: await publish(w, { paysAnyReading: true }) },
    ]
    const { cover } = await running(w, [await publishBasket(w, Combine.sum, 3, parts)])
    await buy(w, cover, 3_000)
    await goTo(week(w, 14).to)
    await anchorPack(w, 100n, week(w))
    await anchorPack(w, 900n, week(w), other) // its station works
    await anchorPack(w, 30n, day(w, 15))
    await anchorPack(w, 3n, day(w, 16))
    await goTo(week(w, 7).to + REPORT + 29 * DAY)
    await anchorPack(w, 500n, week(w, 7), other)
    await time.increase(CHALLENGE)
    const packs = await historyOf(w, cover)
    for (const wrong of [...packs.map((_, i) => packs.toSpliced(i, 1)), [...packs, ...packs]])
      await expect(w.pools.settle(cover, wrong)).to.be.revertedWithCustomError(w.products, 'Covers_WrongHistory')
    await expect(w.pools.settle(cover, packs)).to.emit(w.pools, 'CoverClosed')
    // the last part lacks five of seven days, and has a premium of 100
    expect(await collect(w, cover, who.holder)).to.be.closeTo(whole(630) + whole(500) / 7n, 1n)
  })

  it('has 1 to 32 products with limits, and is offered for exactly their period', async () => {
    const refused = (limit: number, parts: Part[], error: string) =>
      expect(publishBasket(w, Combine.sum, limit, parts)).to.be.revertedWithCustomError(w.products, error)
    const phases = (count: number) => Array.from({ length: count }, (_, n) => phase(n, 1))
    await refused(1, [], 'Products_PartCount')
    await refused(1, phases(33), 'Products_PartCount')
    await refused(0, phases(1), 'Products_ZeroLimit')
    await refused(1, [phase(0, 0)], 'Products_ZeroLimit')
    await refused(1, [{ ...phase(0, 1), to: week(w).from }], 'Products_WrongPeriod')
    const offer = await publishBasket(w, Combine.sum, 1, phases(32))
    await expect(w.products.publishBasket({ combine: Combine.sum, limit: 1, parts: phases(32) })).not.to.emit(
      w.products,
      'BasketPublished',
    )
    await refused(1, [{ ...offer, limit: 1 }], 'Products_Unknown')
    // a later start would sell the first phase after its weather is known
    for (const change of [{ from: offer.from + DAY }, { to: offer.to - 1 }])
      await expect(open(w, [{ ...offer, ...change }])).to.be.revertedWithCustomError(w.products, 'Products_WrongPeriod')
    await open(w, [offer])
  })
})
