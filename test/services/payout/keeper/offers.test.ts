import { expect } from 'chai'
import { anchorLie, type Bonded, deploy } from '../../../contracts/cover/bonded.ts'
import {
  anchorPack,
  CHALLENGE,
  DAY,
  goTo,
  networkHelpers,
  productIdOf,
  publish,
  publishBasket,
  REPORT,
  Status,
  UNIT,
} from '../../../contracts/cover/world.ts'
import { eventually } from '../../../support/process.ts'
import { OTHER_FEED, sellWithDetails, voidPack } from './pool-worlds.ts'
import { receives, useKeeper } from './running.ts'

const { time } = networkHelpers
const SUM = 0

describe('a keeper of pools of the second version (long)', () => {
  const keeper = useKeeper()
  let w: Bonded
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
  })

  const start = (others?: object) =>
    keeper.start({ registry: w.registry.target, termsStore: w.store.target, coverPools: w.pools.target }, others)
  const closedAs = (cover: bigint, status: keyof typeof Status) =>
    eventually(
      `the cover to be ${status}`,
      async () => (await w.pools.coverOf(cover)).status === Status[status] || undefined,
    )
  async function expectOpen(cover: bigint, payoutPerMille: bigint) {
    await keeper.settled()
    const { status, payoutWad } = await w.pools.coverOf(cover)
    expect([status, payoutWad]).to.deep.equal([Status.open, payoutPerMille * 10n ** 15n])
  }
  /** Days of the offer's period, from 0. */
  const days = (first: number, end: number) => ({
    from: w.startsAt + (10 + first) * DAY,
    to: w.startsAt + (10 + end) * DAY,
  })

  it('pays nothing for a pack of 13 days where single days count, and refunds the premium', async () => {
    const productId = await publish(w, { paysAnyReading: true })
    const { cover, holder, window } = await sellWithDetails(w, { productId, ...days(0, 31) })
    await start()
    await goTo(window.to)
    await anchorPack(w, 1_000n, days(3, 16))
    await time.increase(CHALLENGE)
    await expectOpen(cover, 0n)
    await goTo(window.to + REPORT)
    await closedAs(cover, 'refunded')
    await receives(w.token, holder.address, 100n * UNIT)
  })

  it('pays each stated window that pays more, and closes the cover with all their packs', async () => {
    const { cover, holder, window } = await sellWithDetails(w, {
      productId: await publish(w, { paysAnyReading: true }),
    })
    await start()
    await goTo(window.to)
    await anchorPack(w, 300n, days(4, 5))
    await anchorPack(w, 900n, days(1, 2), { eql: 2 }) // not good enough
    await anchorPack(w, 800n, days(0, 2))
    await anchorPack(w, 200n, days(0, 1))
    await time.increase(CHALLENGE)
    await receives(w.token, holder.address, 300n * UNIT)
    await anchorPack(w, 500n, days(2, 3))
    await time.increase(CHALLENGE)
    await receives(w.token, holder.address, 500n * UNIT)
    await expectOpen(cover, 500n)
    await goTo(window.to + REPORT)
    await closedAs(cover, 'paid')
    const counted = await w.pools.queryFilter(w.pools.filters.ReadingCounted(cover))
    expect(counted.map(({ args }) => args.value)).to.deep.equal([300n, 500n, 500n])
  })

  it('pays a basket part by part, then the refund, the commission and the sponsor', async () => {
    const { productId } = await publishBasket(w, SUM, 400, [
      { productId: productIdOf(w.product), ...days(0, 2), limit: 200 },
      {
        productId: await publish(w, { insteadId: await publish(w, { feedId: OTHER_FEED }) }),
        ...days(2, 4),
        limit: 100,
      },
      { productId: productIdOf(w.product), ...days(4, 7), limit: 100 },
    ])
    const { cover, holder, sponsor, agent } = await sellWithDetails(
      w,
      { productId },
      { shareBps: 2_000, subsidyBps: 6_000 },
    )
    const [ofSponsor, ofAgent] = [await w.token.balanceOf(sponsor), await w.token.balanceOf(agent)]
    await start()
    await keeper.settled()
    expect(await w.token.balanceOf(sponsor), 'the offer is on sale').to.equal(ofSponsor)
    await goTo(days(0, 2).to)
    await receives(w.token, sponsor.address, ofSponsor + 20n * UNIT) // of 80, it has spent 60

    await anchorPack(w, 500n, days(0, 2))
    await time.increase(CHALLENGE)
    await receives(w.token, holder.address, 250n * UNIT)
    await anchorPack(w, 400n, days(2, 4), { feedId: OTHER_FEED })
    await goTo(days(2, 4).to + REPORT - 60)
    await expectOpen(cover, 250n)
    await time.increase(60)
    await receives(w.token, holder.address, 350n * UNIT)

    // The last part has no evidence: a quarter of the premium goes back, of which the holder's part was 40 and the sponsor's 60.
    await goTo(days(4, 7).to + REPORT)
    await receives(w.token, holder.address, 360n * UNIT)
    await receives(w.token, sponsor.address, ofSponsor + 35n * UNIT)
    await receives(w.token, agent.address, ofAgent + 15n * UNIT)
    // The alarm about the last part ends with the next check of the covers.
    await eventually('the alarms to end', async () => !('alarms' in (await keeper.settled())) || undefined)
  })

  it('leaves small commissions and budgets to their owners', async () => {
    const { holder, window } = await sellWithDetails(w, {}, { shareBps: 2_000, subsidyBps: 6_000 })
    await start({ gas: { minTokens: 25 } })
    await goTo(window.to)
    await anchorPack(w, 500n, window)
    await time.increase(CHALLENGE)
    await receives(w.token, holder.address, 500n * UNIT)
    const skipped = await keeper.shows('both', ({ skipped }) => (skipped.length === 2 ? skipped : undefined))
    expect(skipped.map(({ what }) => what.replace(/ 0x\w+/, ''))).to.have.members([
      'pay 1 holder of the premium shares of pool',
      'return the unspent subsidy of cover',
    ])
  })

  it('refunds the premium at the deadline that a void pack has extended, not a day later', async () => {
    const { cover, window } = await sellWithDetails(w, {})
    await goTo(window.to + 29 * DAY)
    const aepId = await anchorPack(w, 640n, window)
    const deadline = (await time.latest()) + 14 * DAY + CHALLENGE + 14 * DAY
    await voidPack(w, aepId)
    await start()
    await goTo(deadline - 60)
    await expectOpen(cover, 0n)
    await time.increase(60)
    await closedAs(cover, 'refunded')
  })

  it('passes over a final reading that was proved false', async () => {
    const { holder, window } = await sellWithDetails(w, { productId: await publish(w, { paysAnyReading: true }) })
    await goTo(window.to)
    const { prove } = await anchorLie(w, 900n, days(0, 1))
    await anchorPack(w, 300n, days(1, 2))
    await time.increase(CHALLENGE)
    await prove()
    await start()
    await receives(w.token, holder.address, 300n * UNIT)
  })
})
