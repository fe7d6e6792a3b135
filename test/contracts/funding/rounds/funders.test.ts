import { noLeaf } from '@nexus/funding/legacy/posted/post'
import { expect } from 'chai'
import {
  accept,
  apply,
  collectContributed,
  collectMatch,
  deploy,
  gift,
  give,
  networkHelpers,
  open,
  personOf,
  projectOf,
  REASON,
  started,
  tallyAll,
  to,
  UNIT,
} from './world.ts'

const TO_FUNDERS = 0x8000

describe('what a round owes its funders', () => {
  it('INV-ROUND-9: returns each forfeit by their shares, to the unit, also after an earlier refund', async () => {
    const terms = { capBps: TO_FUNDERS + 3_000, milestoneBps: [6_000, 4_000] }
    const r = await started(await networkHelpers.loadFixture(deploy), terms, 0n)
    expect([await r.factory.forfeitsGoToFunders(r.round), (await r.factory.termsOf(r.round)).capBps]).to.deep.equal([
      true,
      3_000n,
    ])
    const funders = [
      [r.funder, 7_001n],
      [r.stranger, 2_992n],
      [personOf(r, 5), 7n],
    ] as const
    for (const [funder, assets] of funders) await r.round.connect(funder).fundPool(assets)
    for (const person of [0, 1]) await give(r, person, gift(0, UNIT), gift(1, UNIT))
    await tallyAll(r)
    // Two projects reach the cap of 3,000, so 4,000 are unmatched. Each forfeits 1,200.
    const refund = (funder: { address: string }, assets: bigint) =>
      expect(r.round.refundPool(funder.address)).to.emit(r.round, 'PoolRefunded').withArgs(funder.address, assets)
    await refund(r.funder, 2_800n)
    await expect(r.round.refundPool(r.funder)).to.be.revertedWithCustomError(r.round, 'Rounds_NothingToPay')
    await r.round.connect(r.reviewer).forfeit(0, noLeaf, [], REASON)
    await refund(r.stranger, 1_555n)
    await r.round.connect(r.reviewer).forfeit(1, noLeaf, [], REASON)
    await expect(r.round.sendLeftover()).to.be.revertedWithCustomError(r.round, 'Rounds_NothingToPay')
    await refund(r.funder, 1_680n)
    await refund(personOf(r, 5), 4n)
    await refund(r.stranger, 361n) // 359, and what rounding has left
    for (const project of [0, 1]) {
      await collectMatch(r, project)
      await collectContributed(r, project)
    }
    expect(await r.usd.balanceOf(r.round)).to.equal(0n)
  })

  it('lets anyone cancel a round that has accepted no project in time, and no other', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const [running, empty] = [await open(w), await open(w, { capBps: TO_FUNDERS + 10_000 })]
    expect(await w.factory.forfeitsGoToFunders(running.round)).to.equal(false)
    for (const r of [empty, running]) await apply(r, projectOf(r, 0))
    await accept(running, projectOf(w, 0))
    await empty.round.connect(w.funder).fundPool(UNIT)
    const factory = w.factory.connect(w.stranger)
    await expect(factory.cancelUnstarted(empty.round)).to.be.revertedWithCustomError(factory, 'Rounds_CanStart')
    await to(empty.terms.contributeFrom)
    await expect(factory.cancelUnstarted(running.round)).to.be.revertedWithCustomError(factory, 'Rounds_CanStart')
    await factory.cancelUnstarted(empty.round)
    await empty.round.refundPool(w.funder)
    expect(await w.usd.balanceOf(w.funder)).to.equal(1_000_000n * UNIT)
    await expect(empty.round.refundPool(w.funder)).to.be.revertedWithCustomError(empty.round, 'Rounds_NothingToPay')
  })

  it("publishes progress reports of a project's recipient only", async () => {
    const r = await open(await networkHelpers.loadFixture(deploy))
    await apply(r, projectOf(r, 0))
    await accept(r, projectOf(r, 0))
    const report = (by: number) => r.factory.connect(projectOf(r, by)).reportProgress(r.round, 0, REASON, 'data:,')
    await expect(report(0)).to.emit(r.factory, 'ProgressReported').withArgs(r.round, 0, REASON, 'data:,')
    await expect(report(1)).to.be.revertedWithCustomError(r.factory, 'Rounds_NotRecipient')
  })
})
