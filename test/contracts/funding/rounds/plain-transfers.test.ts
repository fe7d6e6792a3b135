import { expect } from 'chai'
import {
  collectContributed,
  collectMatch,
  deploy,
  ethers,
  fresh,
  gift,
  give,
  matchesOf,
  open,
  REASON,
  type Started,
  started,
  tallyAll,
  to,
  UNIT,
  WAD,
} from './world.ts'

/** The reviewer can return this much of a token, and not one unit more. */
async function returnsExactly(r: Started, token: Started['usd'], assets: bigint) {
  const back = (amount: bigint) => r.round.connect(r.reviewer).returnPlainTransfer(token, r.funder, amount)
  await expect(back(assets + 1n))
    .to.be.revertedWithCustomError(r.round, 'Rounds_Shortfall')
    .withArgs(token, 1n)
  await expect(back(assets)).to.changeTokenBalances(ethers, token, [r.round, r.funder], [-assets, assets])
}

describe('A plain transfer to a round (INV-ROUND-11)', () => {
  it('is returned in each token and phase, and changes no match', async () => {
    const r = await fresh()
    for (const person of [0, 1]) await give(r, person, gift(0, 9n * UNIT), gift(1, 5n * WAD, 1))
    async function sendAndReturn() {
      for (const token of [r.usd, r.euro]) {
        await token.connect(r.funder).transfer(r.round, 700n)
        await returnsExactly(r, token, 700n)
      }
    }
    await sendAndReturn()
    await tallyAll(r)
    const matches = await matchesOf(r)
    await sendAndReturn()
    await collectContributed(r, 0)
    await collectMatch(r, 0)
    await sendAndReturn()
    expect(await matchesOf(r)).to.deep.equal(matches)
  })

  it('is returned in a token that the round does not accept, by the reviewer only', async () => {
    const r = await fresh()
    const foreign = await ethers.deployContract('TestStablecoin', ['Yen', 'JPY', 0])
    await foreign.mint(r.round, 5n)
    await expect(r.round.connect(r.funder).returnPlainTransfer(foreign, r.funder, 5n)).to.be.revertedWithCustomError(
      r.round,
      'Rounds_NotReviewer',
    )
    await expect(r.round.connect(r.reviewer).returnPlainTransfer(foreign, r.funder, 5n))
      .to.emit(r.round, 'TransferReturned')
      .withArgs(foreign, r.funder, 5n)
    expect(await foreign.balanceOf(r.funder)).to.equal(5n)
  })

  it('opens no way to the pool by the second address of a token', async () => {
    const token = await ethers.deployContract('TestTwoAddressToken')
    const second = await ethers.deployContract('TestSecondAddress', [token])
    const r = await open(await deploy(), { asset: await token.getAddress() })
    await token.mint(r.round, 100n)
    await r.round.fundPool(0)
    await expect(r.round.connect(r.reviewer).returnPlainTransfer(second, r.reviewer, 100n))
      .to.be.revertedWithCustomError(r.round, 'Rounds_Shortfall')
      .withArgs(token, 100n)
  })

  it('is matched once it is in the pool, and the rest of it is returned', async () => {
    const r = await started(await deploy(), { capBps: 2_500 }, 0n)
    for (const person of [0, 1]) await give(r, person, gift(0, 9n * UNIT))
    const adding = () => r.round.connect(r.stranger).fundPool(0)
    await expect(adding()).to.be.revertedWithCustomError(r.round, 'Rounds_NothingToPay')
    await r.usd.connect(r.funder).transfer(r.round, 1_000n * UNIT)
    await adding()
    expect(await r.round.fundedBy(r.stranger)).to.equal(0n)
    await returnsExactly(r, r.usd, 0n)
    await tallyAll(r)
    expect(await r.round.matchedOf(0)).to.equal(250n * UNIT)
    await r.round.refundPool(r.round)
    await returnsExactly(r, r.usd, 750n * UNIT)
  })

  it('is returned from the pool of a cancelled round', async () => {
    const r = await fresh()
    await r.usd.connect(r.funder).transfer(r.round, 700n)
    await r.round.fundPool(0)
    await r.factory.connect(r.canceller).cancelRound(r.round, REASON)
    await r.round.refundPool(r.round)
    await returnsExactly(r, r.usd, 700n)
  })

  it('waits for the reviewer from the end of the review until `payoutUntil`, and can then go to the commons', async () => {
    const r = await fresh()
    await to(r.terms.reviewUntil)
    await r.usd.connect(r.funder).transfer(r.round, 7n)
    await expect(r.round.fundPool(0)).to.be.revertedWithCustomError(r.round, 'Rounds_Closed')
    await tallyAll(r)
    await expect(r.round.fundPool(0)).to.be.revertedWithCustomError(r.round, 'Rounds_WrongStatus')
    await to(r.terms.payoutUntil)
    await expect(r.round.fundPool(0)).to.changeTokenBalances(ethers, r.usd, [r.round, r.commons], [-7n, 7n])
    expect(await r.round.poolAssets()).to.equal(10_000n * UNIT)
  })
})
