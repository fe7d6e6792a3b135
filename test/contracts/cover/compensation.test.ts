import { expect } from 'chai'
import { anchor } from '../evidence/world.ts'
import { ACCUSE, BOND, LIABILITY, REWARD } from '../staking/world.ts'
import { anchorLie, type Bonded, deploy, encoded, startCommittee, truth } from './bonded.ts'
import {
  anchorPack,
  CHALLENGE,
  collect,
  DAY,
  ethers,
  goTo,
  hash,
  historyOf,
  measure,
  networkHelpers,
  open,
  people,
  productIdOf,
  roles,
  running,
  settle,
  termsOf,
  UNIT,
} from './world.ts'

const { time } = networkHelpers
const whole = (x: number) => BigInt(x) * UNIT

describe('Covers of pools whose evidence was false', () => {
  let w: Bonded
  let who: Awaited<ReturnType<typeof people>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
  })
  const window = () => ({ from: w.startsAt + 10 * DAY, to: w.startsAt + 17 * DAY })

  /** Two holders insured 3,000 and 1,000, and were paid by a lie. */
  async function paidBy(lie: bigint) {
    const ids = await running(w)
    await w.compensation.connect(who.admin).listPool(ids.junior)
    await w.pools.connect(who.buyer).buy(ids.cover, whole(3_000), who.holder.address)
    await w.pools.connect(who.buyer).buy(ids.cover, whole(1_000), who.carol.address)
    await goTo(window().to)
    const { aepId, prove } = await anchorLie(w, lie, window())
    await time.increase(CHALLENGE)
    await settle(w, ids.cover)
    return { ...ids, aepId, prove }
  }

  it('are compensated: all holders together, each by the sum insured', async () => {
    const { cover, aepId, prove } = await paidBy(100n)
    expect(await collect(w, cover, who.holder)).to.equal(whole(300))
    await truth(w, 900n, window())
    await time.increase(CHALLENGE)
    await prove()
    await w.bonds.reportHarm(aepId, w.compensation, cover, encoded(await historyOf(w, cover)))
    await startCommittee(w, 2n)
    await time.increase(LIABILITY)
    await w.bonds.divide(2)
    await w.bonds.compensate(w.compensation, cover)
    expect(await collect(w, cover, who.holder)).to.equal(whole(2_400))
    expect(await collect(w, cover, who.carol)).to.equal(whole(900))
  })

  it('wait for evidence that is open, and leave out what is void or below the level of their product', async () => {
    const { cover, aepId, prove } = await paidBy(100n)
    const { disputer, adjudicator } = await roles()
    const due = async () => {
      const packs = encoded(await historyOf(w, cover))
      return (await w.compensation.dueWithoutFalse(cover, aepId, w.bonds, packs)).dueAssets
    }
    await prove()
    await startCommittee(w, 2n)
    let sequence = 9_000
    async function later(value: bigint, choice = {}): Promise<string> {
      const aepRoot = hash(`later ${++sequence}`)
      await anchor(w.evidence, {
        ...w.evidence.report,
        ...window(),
        configVersion: 3,
        value,
        sequence,
        aepRoot,
        ...choice,
      })
      return aepRoot
    }
    await expect(due()).to.be.revertedWithCustomError(w.compensation, 'Corrected_NotSettled').withArgs(ethers.ZeroHash)
    const disputed = await later(900n)
    await w.registry.connect(disputer).dispute(disputed, hash('why'))
    await later(300n)
    await later(800n, { eql: w.product.minEql - 1 })
    await time.increase(2 * CHALLENGE)
    await expect(due()).to.be.revertedWithCustomError(w.compensation, 'Corrected_NotSettled').withArgs(disputed)
    await w.registry.connect(adjudicator).voidDisputed(disputed, hash('why'))
    expect(await due()).to.equal(whole(1_200)) // 30 % of 4,000
  })

  it('give their pool back what it paid too much', async () => {
    const { senior, junior, cover, aepId, prove } = await paidBy(900n)
    expect(await collect(w, senior, who.bob)).to.be.greaterThan(whole(800_000))
    const before = await w.pools.collectable(junior, who.alice.address)
    await truth(w, 100n, window())
    await time.increase(CHALLENGE)
    await prove()
    await w.bonds.reportHarm(aepId, w.compensation, cover, encoded(await historyOf(w, cover)))
    await startCommittee(w, 2n)
    await time.increase(LIABILITY)
    await w.bonds.divide(2)
    await w.bonds.compensate(w.compensation, cover)
    expect((await w.pools.collectable(junior, who.alice.address)) - before).to.equal(whole(3_200))
  })

  it('are not, if liars backed and bought them themselves to get their bonds back', async () => {
    const honest = await running(w)
    const own = await open(w, [{}], { startsAt: (await time.latest()) + 60 })
    await w.pools.connect(who.stranger).deposit(own.junior, whole(5_000_000), who.stranger.address)
    await time.increase(60)
    const [cover = 0n] = own.covers
    await w.pools.connect(who.buyer).buy(honest.cover, whole(40_000), who.holder.address)
    await w.pools.connect(who.stranger).buy(cover, whole(5_000_000), who.stranger.address)
    await w.compensation.connect(who.admin).listPool(honest.junior)

    await goTo(window().to)
    const { aepId, prove } = await anchorLie(w, 0n, window())
    await time.increase(CHALLENGE)
    for (const id of [honest.cover, cover]) await settle(w, id)
    await truth(w, 1_000n, window())
    await time.increase(CHALLENGE)
    await prove()
    const evidence = encoded(await historyOf(w, cover))
    const report = (id: bigint) => w.bonds.connect(who.stranger).reportHarm(aepId, w.compensation, id, evidence)
    await expect(report(cover)).to.be.revertedWithCustomError(w.compensation, 'Pools_NotListed').withArgs(cover, 0)
    // institutions that are deceived after the lie help no more
    await w.compensation.connect(who.admin).listPool(own.junior)
    await expect(report(cover)).to.be.revertedWithCustomError(w.compensation, 'Pools_NotListed')
    await report(honest.cover)
    await startCommittee(w, 2n)
    await time.increase(LIABILITY)
    await w.bonds.divide(2)
    await w.bonds.compensate(w.compensation, honest.cover)
    expect(await collect(w, honest.cover, who.holder)).to.equal(3n * (BOND - REWARD))
  })

  it('are compensated only in pools that institutions list, once nobody can add capital', async () => {
    const { junior } = await open(w)
    const list = (by: typeof who.admin, id: bigint) => w.compensation.connect(by).listPool(id)
    await expect(list(who.admin, junior))
      .to.be.revertedWithCustomError(w.compensation, 'Pools_NotStarted')
      .withArgs(junior, w.startsAt)
    await expect(list(who.admin, junior + 7n)).to.be.revertedWithCustomError(w.compensation, 'Pools_NotStarted')
    await goTo(w.startsAt)
    await expect(list(who.stranger, junior)).to.be.revertedWithCustomError(w.compensation, 'AccessManagedUnauthorized')
    await list(who.admin, junior)
    const listedAt = await time.latest()
    await time.increase(DAY)
    await expect(list(who.admin, junior)).not.to.emit(w.compensation, 'PoolListed') // nor moves the date
    expect(await w.compensation.listedAt(junior)).to.equal(listedAt)
  })

  it('answer only for closed covers, and for false evidence of their own window', async () => {
    const ids = await running(w)
    await w.compensation.connect(who.admin).listPool(ids.junior)
    await w.pools.connect(who.buyer).buy(ids.cover, whole(10), who.holder.address)
    const none = encoded([])
    const due = (aepId: string, evidence: string) => w.compensation.dueWithoutFalse(ids.cover, aepId, w.bonds, evidence)
    await expect(due(hash('x'), none)).to.be.revertedWithCustomError(w.pools, 'Pools_NotClosed')
    await goTo(window().to)
    await anchorPack(w, 500n, window())
    await time.increase(CHALLENGE)
    await settle(w, ids.cover)
    await expect(due(hash('x'), none)).to.be.revertedWithCustomError(w.compensation, 'Corrected_WrongHistory')
    const history = encoded(await historyOf(w, ids.cover))
    await expect(due(hash('x'), history)).to.be.revertedWithCustomError(w.compensation, 'Pools_OtherEvidence')
  })

  it('are not, for a lie that came after the premium went back', async () => {
    const ids = await running(w)
    await w.compensation.connect(who.admin).listPool(ids.junior)
    await w.pools.connect(who.buyer).buy(ids.cover, whole(1_000), who.holder.address)
    const { reportSeconds } = await w.products.productOf((await w.pools.coverOf(ids.cover)).offer.productId)
    await goTo(window().to + Number(reportSeconds) + DAY)
    await settle(w, ids.cover)
    const { aepId, prove } = await anchorLie(w, 0n, window())
    await truth(w, 900n, window())
    await time.increase(CHALLENGE)
    await prove()
    await expect(w.bonds.reportHarm(aepId, w.compensation, ids.cover, encoded(await historyOf(w, ids.cover))))
      .to.be.revertedWithCustomError(w.compensation, 'Pools_OtherEvidence')
      .withArgs(ids.cover, aepId)
  })

  it('that pay any reading keep what another reading made due', async () => {
    const product = { ...w.product, paysAnyReading: true }
    await w.products.publish(product)
    const { junior, cover } = await running(w, [{ productId: productIdOf(product), to: w.startsAt + 40 * DAY }])
    await w.compensation.connect(who.admin).listPool(junior)
    await w.pools.connect(who.buyer).buy(cover, whole(1_000), who.holder.address)
    const [first, second] = [
      { from: w.startsAt + 11 * DAY, to: w.startsAt + 12 * DAY },
      { from: w.startsAt + 13 * DAY, to: w.startsAt + 14 * DAY },
    ]
    await goTo(second.to)
    const right = await anchorPack(w, 400n, first)
    const { aepId, prove } = await anchorLie(w, 300n, second)
    await truth(w, 0n, second)
    await time.increase(CHALLENGE)
    for (const one of [right, aepId]) await w.pools.settle(cover, [{ aepId: one, listedAt: 0 }])
    await goTo(w.startsAt + 40 * DAY + 75 * DAY)
    await w.pools.settle(cover, [])
    const late = await anchorLie(w, 300n, { from: w.startsAt + 39 * DAY, to: w.startsAt + 41 * DAY })
    await prove()
    const events = await w.registry.queryFilter(w.registry.filters.PackListed(w.product.feedId, second.from, second.to))
    const history = encoded(events.map(({ args }) => ({ aepId: args.aepId, listedAt: args.listedAt })))
    const [, , due, paid] = await w.compensation.dueWithoutFalse(cover, aepId, w.bonds, history)
    expect([due, paid]).to.deep.equal([whole(400), whole(400)])
    // evidence from after the season is none of it
    await expect(w.compensation.dueWithoutFalse(cover, late.aepId, w.bonds, history))
      .to.be.revertedWithCustomError(w.compensation, 'Pools_OtherEvidence')
      .withArgs(cover, late.aepId)
  })
})

describe('A pool within the bonds', () => {
  const QUORUM = 3n
  let w: Bonded
  let who: Awaited<ReturnType<typeof people>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
  })

  /** With capital of 200,000, started, and offers for two weeks. */
  async function limited(percent: bigint) {
    const second = { from: w.startsAt + 40 * DAY, to: w.startsAt + 47 * DAY }
    const terms = await termsOf(w, [{}, second])
    const poolId = await w.pools.poolIdWithin(terms, w.bonds, percent)
    await w.pools.openWithin(terms, w.bonds, percent)
    await w.pools.connect(who.alice).deposit(poolId, whole(200_000), who.alice.address)
    await goTo(w.startsAt)
    return { poolId, first: poolId + 2n, second: poolId + 3n }
  }
  const buy = (cover: bigint, assets: bigint) => w.pools.connect(who.buyer).buy(cover, assets, who.holder.address)

  it('sells no more than its part of what a lie costs, in all offers together', async () => {
    const { poolId, first, second } = await limited(50n)
    const max = (QUORUM * BOND) / 2n
    expect(await w.pools.leftOf(poolId)).to.equal(max)
    await expect(buy(first, max + 1n))
      .to.be.revertedWithCustomError(w.pools, 'Pools_SoldOut')
      .withArgs(first, max + 1n, max)
    await buy(first, max - 10n)
    await expect(buy(second, 11n)).to.be.revertedWithCustomError(w.pools, 'Pools_SoldOut').withArgs(second, 11n, 10n)
    await buy(second, 10n)
    await w.pools.connect(who.holder).cancel(first, 1_000n, who.holder.address)
    expect(await w.pools.leftOf(poolId)).to.equal(1_000n)
  })

  it('counts what it has paid, because those bonds can still be needed for it', async () => {
    const { poolId, first } = await limited(100n)
    await buy(first, whole(20_000))
    await measure(w, first, 400n)
    expect(await w.pools.leftOf(poolId)).to.equal(QUORUM * BOND - whole(8_000))
  })

  it('sells no more after a gift, which its depositors would get back', async () => {
    const { poolId, first, second } = await limited(100n)
    await buy(first, whole(20_000))
    await measure(w, first, 400n)
    const left = QUORUM * BOND - whole(8_000)
    await w.pools.connect(who.alice).refund(first, whole(100_000))
    expect(await w.pools.leftOf(poolId)).to.equal(left)
    await buy(second, left)
    await expect(buy(second, 1n)).to.be.revertedWithCustomError(w.pools, 'Pools_SoldOut').withArgs(second, 1n, 0n)
  })

  it('sells less once operators have lost bonds, and cannot be filled by pools of others', async () => {
    const { poolId, first } = await limited(100n)
    const other = await open(w, [{}], { startsAt: (await time.latest()) + 60 })
    await w.pools.connect(who.stranger).deposit(other.junior, whole(100_000), who.stranger.address)
    await time.increase(60)
    await w.pools.connect(who.stranger).buy(other.covers[0] ?? 0n, whole(100_000), who.stranger.address)
    expect(await w.pools.leftOf(poolId)).to.equal(QUORUM * BOND)

    const { prove } = await anchorLie(w, 5n, { from: w.startsAt - 2 * DAY, to: w.startsAt - DAY })
    await prove()
    expect(await w.pools.leftOf(poolId)).to.equal(0n)
    await expect(buy(first, 1n)).to.be.revertedWithCustomError(w.pools, 'Pools_SoldOut').withArgs(first, 1n, 0n)
  })

  it('has its limit in its ID, and takes only the bonds behind the evidence, in its own token', async () => {
    const terms = await termsOf(w)
    const ids = await Promise.all([
      w.pools.poolIdOf(terms),
      w.pools.poolIdWithin(terms, w.bonds, 1n),
      w.pools.poolIdWithin(terms, w.bonds, 2n),
      w.pools.poolIdWithin(terms, w.registry, 1n),
    ])
    expect(new Set(ids).size).to.equal(4)
    await expect(w.pools.openWithin(terms, w.bonds, 0n)).to.be.revertedWithCustomError(w.pools, 'Pools_NoLimit')
    const settings = { asset: w.token, bondAssets: BOND, rewardAssets: REWARD, accuseSeconds: ACCUSE }
    const own = await ethers.deployContract('EvidenceBonds', [
      ...[w.evidence.authority, w.registry, settings, who.stranger.address, []],
    ] as never)
    await expect(w.pools.openWithin(terms, own, 100n))
      .to.be.revertedWithCustomError(w.pools, 'Pools_OtherBonds')
      .withArgs(own)
    const otherToken = await ethers.deployContract('TestStablecoin', ['Other', 'OTH', 6])
    const inOther = { ...terms, asset: await otherToken.getAddress() }
    await expect(w.pools.openWithin(inOther, w.bonds, 100n))
      .to.be.revertedWithCustomError(w.pools, 'Pools_OtherBonds')
      .withArgs(w.bonds)
  })
})
