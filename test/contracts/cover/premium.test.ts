import { expect } from 'chai'
import {
  buy,
  collect,
  deploy,
  ethers,
  goTo,
  measure,
  networkHelpers,
  open,
  people,
  REPORT,
  running,
  settle,
  type World,
  week,
  whole,
  ZeroAddress,
  ZeroHash,
} from './world.ts'

let w: World
let who: Awaited<ReturnType<typeof people>>
async function load() {
  w = await networkHelpers.loadFixture(deploy)
  who = await people()
}

describe('Shares of the premium (INV-POOL-15)', () => {
  beforeEach(load)

  /** Carol has a commission of 15 %, and the stranger 5 % for the operators. */
  async function shared() {
    const shares = [
      { account: who.carol.address, bps: 1_500, kind: 0 },
      { account: who.stranger.address, bps: 500, kind: 1 },
    ]
    const ids = await running(w, [{}], {}, { shares })
    await buy(w, ids.cover, 70_000)
    return { ...ids, id: ids.junior + 0xffffn }
  }

  it('are paid once the premium is earned, and depositors share the rest', async () => {
    const { junior, senior, cover, id } = await shared()
    await goTo(week(w).to)
    expect(await collect(w, id, who.carol)).to.equal(0n)
    await expect(measure(w, cover, 0n))
      .to.emit(w.pools, 'PremiumShared')
      .withArgs(cover, whole(1_400))
    expect(await collect(w, id, who.carol)).to.equal(whole(1_050))
    expect(await collect(w, id, who.stranger)).to.equal(whole(350))
    expect(await collect(w, junior, who.alice)).to.equal(whole(202_400))
    expect(await collect(w, senior, who.bob)).to.equal(whole(803_200))
    expect(await w.token.balanceOf(w.pools)).to.equal(0n)
  })

  it('earn nothing from a premium that goes back', async () => {
    const { cover, id } = await shared()
    await goTo(week(w).to + REPORT)
    await settle(w, cover)
    expect(await collect(w, cover, who.holder)).to.equal(whole(7_000))
    expect(await collect(w, id, who.carol)).to.equal(0n)
  })

  it('earn only their part of the fee when a cover is cancelled, so an agent loses by buying and cancelling', async () => {
    const { cover, id } = await shared()
    const before = await w.token.balanceOf(who.carol)
    await w.pools.connect(who.carol).buy(cover, whole(100_000), who.carol)
    await w.pools.connect(who.carol).cancel(cover, whole(100_000), who.carol)
    expect(await collect(w, id, who.carol)).to.equal(whole(150))
    expect(before - (await w.token.balanceOf(who.carol))).to.equal(whole(850))
  })

  it('can change hands without what they have earned, and have a name in wallets', async () => {
    const { cover, id } = await shared()
    await w.pools.connect(who.holder).cancel(cover, whole(20_000), who.holder)
    await w.pools.connect(who.carol).safeTransferFrom(who.carol, who.manager, id, 1_500n, '0x')
    await measure(w, cover, 1_000n)
    expect(await collect(w, id, who.carol)).to.equal(whole(30))
    expect(await collect(w, id, who.manager)).to.equal(whole(750))
    const [, json = ''] = (await w.pools.uri(id)).split(',')
    expect(JSON.parse(atob(json))).to.deep.equal({ name: 'Nexus premium share', decimals: 0 })
  })

  it('total at most the premium, and each has an owner', async () => {
    const opened = (account: string, ...parts: number[]) =>
      open(w, [{}], {}, { shares: parts.map(bps => ({ account, bps, kind: 0 })) })
    await expect(opened(who.carol.address, 9_000, 1_001))
      .to.be.revertedWithCustomError(w.pools, 'Pools_BpsOutOfRange')
      .withArgs(10_001)
    await expect(opened(ZeroAddress, 1)).to.be.revertedWithCustomError(w.pools, 'ERC1155InvalidReceiver')
    await opened(who.carol.address, 9_000, 1_000)
  })
})

describe('The sponsor of an offer (INV-POOL-16)', () => {
  beforeEach(load)
  const sponsor = () => w.pools.connect(who.carol)
  const budgetOf = async (cover: bigint) => (await w.pools.coverLedgerOf(cover)).subsidy.budgetAssets
  const offers = (account: string, subsidyBps: number) => [{ documentHash: ZeroHash, sponsor: account, subsidyBps }]

  /** Carol pays 60 % of each premium from a budget of 1,000. The buyer is her seller. */
  async function sponsored() {
    const ids = await running(w, [{}], {}, { offers: offers(who.carol.address, 6_000) })
    await sponsor().fundSubsidy(ids.cover, who.buyer, whole(1_000))
    return ids
  }

  it('pays its part of each premium until its budget is spent, and the pool earns the whole', async () => {
    const { junior, cover } = await sponsored()
    await expect(buy(w, cover, 10_000)).to.changeTokenBalance(ethers, w.token, who.buyer, -whole(400))
    await expect(buy(w, cover, 7_000))
      .to.be.revertedWithCustomError(w.pools, 'Pools_BudgetSpent')
      .withArgs(cover, whole(420), whole(400))
    await measure(w, cover, 0n)
    expect((await w.pools.poolOf(junior)).earnedAssets).to.equal(whole(1_000))
    expect(await budgetOf(cover)).to.equal(whole(400))
  })

  it('names the only seller, so that no depositor farms the subsidy', async () => {
    const { cover } = await sponsored()
    const farm = () => w.pools.connect(who.alice).buy(cover, whole(10), who.stranger)
    await expect(farm()).to.be.revertedWithCustomError(w.pools, 'Pools_NotSeller').withArgs(cover, who.alice)
    await expect(w.pools.connect(who.alice).fundSubsidy(cover, who.alice, 1n)).to.be.revertedWithCustomError(
      w.pools,
      'Pools_NotSponsor',
    )
    await sponsor().fundSubsidy(cover, who.alice, 0n)
    await farm()
    await expect(buy(w, cover, 10)).to.be.revertedWithCustomError(w.pools, 'Pools_NotSeller')
  })

  it('gets its own part back when a cover is cancelled, and the holder only the rest', async () => {
    const { junior, cover } = await sponsored()
    await buy(w, cover, 10_000)
    await w.pools.connect(who.holder).cancel(cover, whole(5_000), who.holder)
    // half of 400 less a tenth, and half of 600
    expect(await w.token.balanceOf(who.holder)).to.equal(whole(180))
    expect(await budgetOf(cover)).to.equal(whole(400 + 300))
    expect((await w.pools.poolOf(junior)).earnedAssets).to.equal(whole(20))
    expect((await w.pools.coverOf(cover)).premiumAssets).to.equal(whole(500))
  })

  it('gets its own part back when there is no evidence, also after it has withdrawn its budget', async () => {
    const { junior, senior, cover } = await sponsored()
    await buy(w, cover, 10_000)
    await sponsor().withdrawSubsidy(cover, who.carol)
    await goTo(week(w).to + REPORT)
    await expect(settle(w, cover))
      .to.emit(w.pools, 'PremiumRefunded')
      .withArgs(cover, 10n ** 18n, whole(400), whole(600))
    expect(await collect(w, cover, who.holder)).to.equal(whole(400))
    await expect(w.pools.withdrawSubsidy(cover, who.carol)).to.changeTokenBalance(
      ethers,
      w.token,
      who.carol,
      whole(600),
    )
    await collect(w, junior, who.alice)
    await collect(w, senior, who.bob)
    expect(await w.token.balanceOf(w.pools)).to.equal(0n)
  })

  it('alone moves its budget during sales; afterwards anyone can send it home', async () => {
    const { cover } = await sponsored()
    const withdraw = (to: typeof who.carol) => w.pools.connect(who.stranger).withdrawSubsidy(cover, to)
    await expect(withdraw(who.carol)).to.be.revertedWithCustomError(w.pools, 'Pools_NotSponsor')
    await goTo(week(w).from)
    await expect(withdraw(who.stranger)).to.be.revertedWithCustomError(w.pools, 'Pools_NotSponsor')
    await expect(withdraw(who.carol)).to.changeTokenBalance(ethers, w.token, who.carol, whole(1_000))
    await expect(withdraw(who.carol)).to.be.revertedWithCustomError(w.pools, 'Pools_NothingToCollect')
  })

  it('has an account and a rate of at most the whole premium', async () => {
    for (const wrong of [offers(who.carol.address, 0), offers(ZeroAddress, 1), offers(who.carol.address, 10_001)])
      await expect(open(w, [{}], {}, { offers: wrong })).to.be.revertedWithCustomError(w.pools, 'Pools_BpsOutOfRange')
  })
})
