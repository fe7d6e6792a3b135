import { expect } from 'chai'
import {
  anchorPack,
  CHALLENGE,
  collect,
  DAY,
  deploy,
  goTo,
  hash,
  measure,
  networkHelpers,
  offerOf,
  open,
  people,
  productIdOf,
  REPORT,
  running,
  Status,
  settle,
  termsOf,
  type World,
  whole,
} from './world.ts'

/** Each attack moved money, or took a season from others, in the pools before these. */
describe('Nobody gains at the cost of others', () => {
  let w: World
  let who: Awaited<ReturnType<typeof people>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
  })

  it('a cancelled cover costs no depositor anything: its premium was never theirs', async () => {
    const { junior, senior, cover } = await running(w, [{ premiumPpm: 700_000 }])
    const { alice, bob } = who
    for (let i = 0; i < 6; i++) {
      const before = await w.token.balanceOf(bob.address)
      await w.pools.connect(bob).buy(cover, whole(150_000), bob.address)
      await w.pools.connect(bob).cancel(cover, whole(150_000), bob.address)
      // the fee of a tenth of the premium is all that the buyer pays
      expect(before - (await w.token.balanceOf(bob.address))).to.equal(whole(10_500))
    }
    await goTo(w.startsAt + 9 * DAY)
    // 63,000 of fees, where a unit of junior capital earns three times as much: 200,000 · 3 against 800,000
    expect(await collect(w, junior, alice)).to.equal(whole(200_000 + 27_000))
    expect(await collect(w, senior, bob)).to.equal(whole(800_000 + 36_000))
  })

  it('nobody chooses where deposits go: a manager can only end the pool, and depositors get all back', async () => {
    const { junior, senior, cover } = await running(w)
    const { alice, bob, manager, stranger } = who
    await expect(w.pools.connect(stranger).end(junior)).to.be.revertedWithCustomError(w.pools, 'Pools_NotManager')
    // every function that changes something, as the manager calls it
    const changing = w.pools.interface.fragments.flatMap(f =>
      f.type === 'function' && !/view|pure/.test(f.format('full')) ? [f.format('sighash').split(/[ (]/)[0]] : [],
    )
    expect(changing.sort()).to.deep.equal(
      [
        'buy',
        'cancel',
        'collect',
        'compensate',
        'deposit',
        'end',
        'multicall',
        'open',
        'openWithin',
        'permit',
        'refund',
        'safeBatchTransferFrom',
        'safeTransferFrom',
        'setApprovalForAll',
        'setBook',
        'settle',
        'accept',
        'buyMany',
        'fundSubsidy',
        'openPool',
        'withdrawSubsidy',
      ].sort(),
    )
    await w.pools.connect(who.buyer).buy(cover, whole(100_000), who.holder.address)
    await w.pools.connect(manager).end(junior)
    await expect(
      w.pools.connect(manager).collect(junior, alice.address, manager.address),
    ).to.be.revertedWithCustomError(w.pools, 'ERC1155MissingApprovalForAll')
    await expect(w.pools.connect(who.buyer).buy(cover, 1n, bob.address)).to.be.revertedWithCustomError(
      w.pools,
      'Pools_NotOnSale',
    )
    expect(await collect(w, senior, bob)).to.equal(whole(800_000))
    expect(await collect(w, junior, alice)).to.equal(whole(100_000))
    await measure(w, cover, 0n)
    expect(await collect(w, senior, bob)).to.equal((whole(10_000) * 4n) / 7n)
    expect(await collect(w, junior, alice)).to.equal(whole(100_000) + (whole(10_000) * 3n) / 7n + 1n)
  })

  it('a deposit in the last second closes no season: one that breaks a limit is refused alone', async () => {
    const { alice, bob, stranger } = who
    const { junior, senior, covers } = await open(w)
    await w.pools.connect(alice).deposit(junior, whole(200_000), alice.address)
    await w.pools.connect(bob).deposit(senior, whole(800_000), bob.address)
    await networkHelpers.time.setNextBlockTimestamp(w.startsAt - 1)
    await expect(w.pools.connect(stranger).deposit(senior, 10n, stranger.address))
      .to.be.revertedWithCustomError(w.pools, 'Pools_TooMuchSenior')
      .withArgs(whole(800_000) + 10n, whole(800_000))
    await goTo(w.startsAt)
    await w.pools.connect(who.buyer).buy(covers[0] ?? 0n, whole(1_000_000), who.holder.address)
  })

  it('a late cover delays only what it can still need, and takes nothing from another season', async () => {
    const { alice, bob, holder, buyer } = who
    const first = await running(w)
    await w.pools.connect(buyer).buy(first.cover, whole(210_000), holder.address)
    const next = await open(w, [{ from: w.startsAt + 60 * DAY, to: w.startsAt + 67 * DAY }], {
      startsAt: w.startsAt + 40 * DAY,
    })
    await goTo(w.startsAt + 18 * DAY)
    expect(await collect(w, first.senior, bob)).to.equal(whole(790_000)) // juniors wait for the cover, and bear it first
    await w.pools.connect(alice).deposit(next.junior, whole(300_000), alice.address)
    await w.pools.connect(bob).deposit(next.senior, whole(790_000), bob.address)
    await goTo(w.startsAt + 41 * DAY)
    await w.pools.connect(buyer).buy(next.covers[0] ?? 0n, whole(1_090_000), holder.address)
    await measure(w, first.cover, 0n)
    expect(await collect(w, first.senior, bob)).to.equal(whole(10_000) + whole(12_000))
    expect(await collect(w, first.junior, alice)).to.equal(whole(200_000) + whole(9_000))
  })

  it('sells only what the terms state, and their hash is the pool: no other limit, price or date', async () => {
    const { cover, junior } = await running(w, [{ maxBps: 1_000, waitingSeconds: 5 * DAY }])
    const { buyer, holder } = who
    await expect(w.pools.connect(buyer).buy(cover, whole(100_000) + 1n, holder.address))
      .to.be.revertedWithCustomError(w.pools, 'Pools_SoldOut')
      .withArgs(cover, whole(100_000) + 1n, whole(100_000))
    await expect(w.pools.connect(buyer).buy(cover + 1n, 1n, holder.address)).to.be.revertedWithCustomError(
      w.pools,
      'Pools_NotOnSale',
    )
    await w.pools.connect(buyer).buy(cover, whole(1_000), holder.address)
    expect((await w.pools.coverOf(cover)).premiumAssets).to.equal(whole(100))
    // the limit is a part of what was deposited, not of what is free
    await w.pools.connect(buyer).buy(cover, whole(99_000), holder.address)
    const terms = await termsOf(w, [{ maxBps: 1_000, waitingSeconds: 5 * DAY }])
    expect(await w.pools.poolIdOf(terms)).to.equal(junior)
    for (const change of [{ maxBps: 1_001 }, { waitingSeconds: 5 * DAY - 1 }, { premiumPpm: 1 }, { cancelFeeBps: 0 }])
      expect(
        await w.pools.poolIdOf({ ...terms, offers: [offerOf(w, { ...terms.offers[0], ...change })] }),
      ).to.not.equal(junior)
  })

  it('gives no free bet on the forecast: who can cancel can still buy', async () => {
    const { cover } = await running(w, [{ cancelFeeBps: 0, waitingSeconds: 5 * DAY }])
    const { buyer, holder } = who
    const until = w.startsAt + 5 * DAY
    await w.pools.connect(buyer).buy(cover, whole(10_000), holder.address)
    await networkHelpers.time.setNextBlockTimestamp(until - 1)
    await w.pools.connect(holder).cancel(cover, whole(4_000), holder.address)
    expect(await w.token.balanceOf(holder.address)).to.equal(whole(400))
    await networkHelpers.time.setNextBlockTimestamp(until)
    await expect(w.pools.connect(holder).cancel(cover, 1n, holder.address))
      .to.be.revertedWithCustomError(w.pools, 'Pools_NotCancellable')
      .withArgs(cover, until)
    await expect(w.pools.connect(buyer).buy(cover, 1n, holder.address)).to.be.revertedWithCustomError(
      w.pools,
      'Pools_NotOnSale',
    )
  })

  it('without evidence the premium goes back to the holders, and depositors lose and gain nothing', async () => {
    const { junior, senior, cover } = await running(w)
    const { alice, bob, buyer, holder, carol } = who
    await w.pools.connect(buyer).buy(cover, whole(30_000), holder.address)
    await w.pools.connect(buyer).buy(cover, whole(10_000), carol.address)
    await goTo(w.startsAt + 17 * DAY + REPORT - 2)
    await expect(settle(w, cover)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')
    await goTo(w.startsAt + 17 * DAY + REPORT)
    await settle(w, cover)
    expect((await w.pools.coverOf(cover)).status).to.equal(Status.refunded)
    expect(await collect(w, cover, holder)).to.equal(whole(3_000))
    expect(await collect(w, cover, carol)).to.equal(whole(1_000))
    expect(await collect(w, junior, alice)).to.equal(whole(200_000))
    expect(await collect(w, senior, bob)).to.equal(whole(800_000))
    expect(await w.token.balanceOf(w.pools)).to.equal(0n)
  })

  it('a deposit that is being paid out cannot be sold as a fresh one', async () => {
    const { junior, senior, cover } = await running(w)
    const { alice, bob, buyer, holder, stranger } = who
    await w.pools.connect(buyer).buy(cover, whole(1_000), holder.address)
    const endsAt = w.startsAt + 9 * DAY
    const sell = (by: typeof alice, id: bigint) => w.pools.connect(by).safeTransferFrom(by, stranger, id, 1n, '0x')
    await networkHelpers.time.setNextBlockTimestamp(endsAt - 1)
    await sell(alice, junior)
    await networkHelpers.time.setNextBlockTimestamp(endsAt)
    await expect(sell(alice, junior))
      .to.be.revertedWithCustomError(w.pools, 'Pools_NotTransferable')
      .withArgs(junior, endsAt)
    await expect(
      w.pools.connect(bob).safeBatchTransferFrom(bob, stranger, [cover, senior], [0n, 1n], '0x'),
    ).to.be.revertedWithCustomError(w.pools, 'Pools_NotTransferable')
    await sell(holder, cover)
  })

  it('without evidence another product counts, if the terms name one', async () => {
    const other = { ...w.product, feedId: hash('other feed') }
    await w.products.publish(other)
    const product = { ...w.product, insteadId: productIdOf(other) }
    await w.products.publish(product)
    const { cover } = await running(w, [{ productId: productIdOf(product) }])
    await w.pools.connect(who.buyer).buy(cover, whole(30_000), who.holder.address)
    const window = { from: w.startsAt + 10 * DAY, to: w.startsAt + 17 * DAY }
    await goTo(window.to)
    await anchorPack(w, 500n, window, { feedId: other.feedId })
    await networkHelpers.time.increase(CHALLENGE)
    await expect(settle(w, cover)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')
    await goTo(window.to + REPORT)
    await settle(w, cover)
    expect((await w.pools.coverOf(cover)).offer.productId).to.equal(productIdOf(other))
    await settle(w, cover)
    expect(await collect(w, cover, who.holder)).to.equal(whole(15_000))
  })

  it('what is paid back to a pool goes to those whose capital paid, however late somebody comes', async () => {
    const { junior, senior, cover } = await running(w)
    const { alice, bob, buyer, holder, stranger } = who
    await w.pools.connect(buyer).buy(cover, whole(100_000), holder.address)
    await measure(w, cover, 1_000n)
    await expect(
      w.pools.connect(stranger).deposit(junior, whole(1_000_000), stranger.address),
    ).to.be.revertedWithCustomError(w.pools, 'Pools_NoDeposits')
    expect(await collect(w, junior, alice)).to.equal(whole(100_000) + (whole(10_000) * 3n) / 7n + 1n)
    await w.pools.connect(stranger).refund(cover, whole(100_000))
    expect(await collect(w, junior, alice)).to.equal(whole(100_000))
    expect(await collect(w, senior, bob)).to.equal(whole(800_000) + (whole(10_000) * 4n) / 7n)
  })
})
