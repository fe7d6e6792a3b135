import { expect } from 'chai'
import { Wallet } from 'ethers'
import { recordGas } from '../gas/ledger.ts'
import { anchorLie, deploy as deployBonded, listed, reportHarm, startCommittee, truth } from './bonded.ts'
import {
  anchorPack,
  buy as buyCover,
  CHALLENGE,
  Combine,
  DAY,
  day,
  deploy,
  ethers,
  goTo,
  hash,
  measure,
  networkHelpers,
  open,
  people,
  permissionOf,
  publish,
  publishBasket,
  REPORT,
  running,
  Status,
  settle,
  termsOf,
  UNIT,
  type World,
  week,
  ZeroHash,
} from './world.ts'

const MAX_BUY = 150_000n
const MAX_PERMIT_AND_BUY = 200_000n
const MAX_WITH_SUBSIDY_OR_BONDS = 250_000n
/** EIP-7825. */
const MAX_TRANSACTION = 2n ** 24n

/** Whole transactions, from their receipts. */
describe('Gas of pools and covers', () => {
  const gasOf = async (sent: Promise<{ wait(): Promise<{ gasUsed: bigint } | null> }>) =>
    (await (await sent).wait())?.gasUsed ?? 0n

  it('buys the first cover of a pool, and the next one, for holders that the chain has never seen', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { cover } = await running(w)
    const buyer = new Wallet(hash('a buyer'), ethers.provider)
    await networkHelpers.setBalance(buyer.address, 10n ** 18n)
    await w.token.mint(buyer.address, 1_000n * UNIT)
    await w.token.connect(buyer).approve(w.pools, 1_000n * UNIT)
    const buy = (name: string) => w.pools.connect(buyer).buy(cover, 1_000n * UNIT, new Wallet(hash(name)).address)
    recordGas('pools: buy the first cover', await gasOf(buy('first')), MAX_BUY)
    recordGas('pools: buy a cover', await gasOf(buy('second')), MAX_BUY)
  })

  const newcomer = new Wallet(hash('a buyer'), ethers.provider)

  /** The pool's first cover, bought by an account that has approved nothing. */
  async function permitAndBuy(w: World, cover: bigint) {
    await networkHelpers.setBalance(newcomer.address, 10n ** 18n)
    await w.token.mint(newcomer.address, 1_000n * UNIT)
    const { forPools } = await permissionOf(w, newcomer, 100n * UNIT)
    const calls = [
      w.pools.interface.encodeFunctionData('permit', [...forPools]),
      w.pools.interface.encodeFunctionData('buy', [cover, 1_000n * UNIT, newcomer.address]),
    ]
    return gasOf(w.pools.connect(newcomer).multicall(calls))
  }

  it('buys a cover with a signed permission, from an account that has approved nothing', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { cover } = await running(w)
    recordGas('pools: permit and buy the first cover', await permitAndBuy(w, cover), MAX_PERMIT_AND_BUY)
  })

  it('buys a basket of three phases, each with its own feed', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    await w.store.publishFeed(ethers.toUtf8Bytes('third feed'))
    const parts = []
    for (const [n, feed] of ['feed', 'other feed', 'third feed'].entries())
      parts.push({ productId: await publish(w, { feedId: hash(feed) }), ...week(w, 7 * n), limit: 200 })
    const { cover } = await running(w, [await publishBasket(w, Combine.sum, 200, parts)])
    recordGas('pools: permit and buy the first cover, three phases', await permitAndBuy(w, cover), MAX_PERMIT_AND_BUY)
  })

  it('buys a subsidised cover', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { carol } = await people()
    const offers = [{ documentHash: ZeroHash, sponsor: carol.address, subsidyBps: 5_000 }]
    const { cover } = await running(w, [{}], {}, { offers })
    await w.pools.connect(carol).fundSubsidy(cover, newcomer.address, 1_000n * UNIT)
    const gas = await permitAndBuy(w, cover)
    recordGas('pools: permit and buy the first cover, subsidised', gas, MAX_WITH_SUBSIDY_OR_BONDS)
  })

  it('buys a cover within the bonds, and compensates it from them', async () => {
    const w = await networkHelpers.loadFixture(deployBonded)
    const { cover } = await listed(w, 1_000, [{}], { bonds: await w.bonds.getAddress(), maxBondPercent: 100 })
    const gas = await permitAndBuy(w, cover)
    recordGas('pools: permit and buy the first cover, limited by bonds', gas, MAX_WITH_SUBSIDY_OR_BONDS)
    await goTo(week(w).to)
    const { aepId, prove } = await anchorLie(w, 0n, week(w))
    await networkHelpers.time.increase(CHALLENGE)
    await settle(w, cover)
    await prove()
    await startCommittee(w, 2n)
    await truth(w, 900n, week(w))
    await networkHelpers.time.increase(CHALLENGE)
    recordGas("pools: report a cover's loss to the bonds", await gasOf(reportHarm(w, aepId, cover)), 350_000n)
    await goTo(Number(await w.bonds.closesAt(2)))
    await w.bonds.divide(2)
    const paid = await gasOf(w.bonds.compensate(w.compensation, cover))
    recordGas('pools: compensate a cover from the bonds', paid, 250_000n)
  })

  it('buys for 500 members in one transaction', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { cover } = await running(w)
    const members = Array.from({ length: 500 }, (_, n) => hash(`member ${n}`).slice(0, 42))
    const sums = members.map((_, n) => BigInt(100 + n) * UNIT)
    const gas = await gasOf(w.pools.connect((await people()).buyer).buyMany(cover, sums, members))
    recordGas('pools: buy for 500 members', gas, MAX_TRANSACTION)
    const ids = members.map(() => cover)
    expect(await w.pools.balanceOfBatch(members, ids)).to.deep.equal(sums)
  })

  it('closes a cover of 400 windows, each with a pack (long)', async () => {
    const w = await networkHelpers.loadFixture(deployBonded)
    const { to } = day(w, 399)
    const { cover } = await running(w, [{ productId: await publish(w, { paysAnyReading: true }), to }])
    await buyCover(w, cover, 1_000)
    await goTo(to)
    for (let n = 0; n < 400; n++) await anchorPack(w, BigInt(n), day(w, n))
    await goTo(to + REPORT)
    recordGas('pools: close a cover of 400 windows', await gasOf(settle(w, cover)), MAX_TRANSACTION)
    const { status, payoutWad } = await w.pools.coverOf(cover)
    expect([status, payoutWad]).to.deep.equal([Status.paid, 399n * 10n ** 15n])
  })

  it('opens a pool, takes a deposit, settles once for all holders, and pays each', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { alice, buyer, holder, stranger } = await people()
    const one = await termsOf(w, [{ premiumPpm: 1 }])
    const eleven = await termsOf(
      w,
      Array.from({ length: 11 }, (_, i) => ({ premiumPpm: 2 + i })),
    )
    recordGas('pools: open with one offer', await gasOf(w.pools.open(one)), 300_000n)
    recordGas('pools: open with eleven offers', await gasOf(w.pools.open(eleven)), 1_200_000n)
    const { cover } = await running(w, [{}, { premiumPpm: 3 }])
    const next = await open(w, [{}], { startsAt: w.startsAt + DAY })
    const deposit = w.pools.connect(alice).deposit(next.junior, UNIT, alice.address)
    recordGas('pools: deposit', await gasOf(deposit), 130_000n)
    for (const who of [holder, stranger]) await w.pools.connect(buyer).buy(cover, 1_000n * UNIT, who.address)
    recordGas('pools: settle a window for all holders', await gasOf(measure(w, cover, 640n)), 150_000n)
    const pay = (who: { address: string }) => gasOf(w.pools.collect(cover, who.address, who.address))
    recordGas('pools: pay a holder new to the token', await pay(holder), 100_000n)
    recordGas('pools: pay a holder', await pay(stranger), 100_000n)
  })

  it("measures OpenZeppelin's vault and a transfer with the same token, as peers", async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { alice, buyer, holder } = await people()
    const vault = await ethers.deployContract('PlainVault', [w.token])
    for (const who of [alice, buyer]) await w.token.connect(who).approve(vault, 1_000n * UNIT)
    recordGas('peer, ERC-4626 vault: first deposit', await gasOf(vault.connect(alice).deposit(UNIT, alice)))
    recordGas('peer, ERC-4626 vault: deposit', await gasOf(vault.connect(buyer).deposit(UNIT, holder)))
    recordGas('peer, ERC-4626 vault: redeem', await gasOf(vault.connect(alice).redeem(UNIT, alice, alice)))
    recordGas('peer, ERC-20: transfer', await gasOf(w.token.connect(alice).transfer(buyer, UNIT)))
  })
})
