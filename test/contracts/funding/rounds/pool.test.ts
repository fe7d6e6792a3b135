import { expect } from 'chai'
import { deploy, ethers, gift, give, personOf, type Started, started, tallyAll, UNIT } from './world.ts'

/** A pool of these payments, of which one project gets the capped part, and the rest is not matched. */
async function cappedPool(payments: bigint[], capBps: number): Promise<Started> {
  const r = await started(await deploy(), { capBps }, 0n)
  for (const [n, assets] of payments.entries()) await r.round.connect(personOf(r, n)).fundPool(assets)
  for (const person of [0, 1]) await give(r, person, gift(0, UNIT))
  await tallyAll(r)
  return r
}

/** INV-ROUND-9 */
describe('What is not matched of the pool', () => {
  it('goes back to its funders by what each paid, to the last unit, in any order', async () => {
    const payments = [1n, 2n, 1_000_003n, 7n, 999n]
    const pool = payments.reduce((sum, one) => sum + one)
    for (const order of [
      [0, 1, 2, 3, 4],
      [4, 3, 2, 1, 0],
      [2, 0, 4, 1, 3],
    ]) {
      const r = await cappedPool(payments, 3_333)
      const left = pool - (pool * 3_333n) / 10_000n
      expect(await r.round.unmatched()).to.equal(left)
      let sum = 0n
      for (const n of order) {
        const [one, paid] = [personOf(r, n), payments[n] ?? 0n]
        const refunded = await r.round.refundablePool(one)
        await expect(r.round.connect(r.stranger).refundPool(one)).to.changeTokenBalance(ethers, r.usd, one, refunded)
        const fair = (paid * left) / pool
        expect(refunded, `funder ${n} in order ${order}`).to.be.within(fair, fair + BigInt(payments.length))
        sum += refunded
        await expect(r.round.refundPool(one)).to.be.revertedWithCustomError(r.round, 'Rounds_NothingToPay')
      }
      expect(sum).to.equal(left)
      expect(await r.round.unmatched()).to.equal(0n)
      expect(await r.round.poolAssets(), 'what the matches are computed from stays').to.equal(pool)
    }
  })

  it('is one unit for the last funder where it cannot be shared', async () => {
    const r = await cappedPool([1n, 1n], 5_000)
    for (const [n, refunded] of [0n, 1n].entries())
      await expect(r.round.refundPool(personOf(r, n))).to.changeTokenBalance(ethers, r.usd, personOf(r, n), refunded)
  })

  it('is refunded when the result stands, and not before', async () => {
    const r = await started(await deploy())
    await expect(r.round.refundPool(r.funder)).to.be.revertedWithCustomError(r.round, 'Rounds_WrongStatus')
    await expect(r.round.refundPool(r.stranger)).to.be.revertedWithCustomError(r.round, 'Rounds_NothingToPay')
    await tallyAll(r)
    await expect(r.round.sendLeftover(), 'the commons get what is forfeited').to.be.revertedWithCustomError(
      r.round,
      'Rounds_NothingToPay',
    )
    await expect(r.round.refundPool(r.funder)).to.changeTokenBalance(ethers, r.usd, r.funder, 10_000n * UNIT)
  })
})
