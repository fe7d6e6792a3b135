import { expect } from 'chai'
import { type Limits, togetherOf } from './reference.ts'
import {
  anchorPack,
  bind,
  CHALLENGE,
  Combination,
  DAY,
  deploy,
  ethers,
  hash,
  historyOf,
  networkHelpers,
  people,
  policyOf,
  publish,
  randomOf,
  Status,
  type Terms,
  UNIT,
  type World,
} from './world.ts'

describe('A cover over several windows or feeds', () => {
  it('pays what an independent calculation says, and never less when a part pays more (INV-CAP-27) (long)', async () => {
    const formula = await ethers.deployContract('CoverFormulaHarness')
    const random = randomOf(7)
    for (let i = 0; i < 1_000; i++) {
      const count = 1 + random(4)
      const starts = Array.from({ length: count }, () => [0, 90, 364, 365, 400, 730][random(6)] ?? 0)
        .toSorted((a, b) => a - b)
        .map(day => 1_800_000_000 + day * DAY)
      const payouts = starts.map(() => BigInt(random(1_000)))
      const [occurrence = 0, annual = 0, whole = 0] = [random(1_200), random(2_400), random(4_000)].toSorted(
        (a, b) => a - b,
      )
      const limits: Limits = {
        combination: random(3),
        occurrenceAssets: BigInt(occurrence),
        annualAssets: BigInt(annual),
        limitAssets: BigInt(whole),
        reinstatementBps: random(10_001),
      }
      const dueOf = (amounts: bigint[]) =>
        formula.due({ ...limits, parts: [], refundBps: 0, refundSeconds: 0 }, starts, amounts)
      const due = await dueOf(payouts)
      const told = `${Object.values(limits)} | ${starts} | ${payouts}`
      expect(due, told).to.equal(togetherOf(limits, starts, payouts))
      const raised = random(count)
      expect(await dueOf(payouts.map((p, j) => (j === raised ? p + 1n : p))), told).to.be.at.least(due)
    }
  })

  describe('on chain', () => {
    let w: World
    beforeEach(async () => {
      w = await networkHelpers.loadFixture(deploy)
    })

    const later = (days: number): Partial<Terms> => ({
      from: w.terms.from + days * DAY,
      to: w.terms.to + days * DAY,
      reportingDeadline: w.terms.reportingDeadline + days * DAY,
    })
    const settleParts = async (policyId: bigint, parts: readonly Partial<Terms>[]) =>
      w.book
        .connect((await people()).stranger)
        .settle(policyId, await Promise.all(parts.map(part => historyOf(w, part))))
    const measure = async (part: Partial<Terms>, value: bigint) => {
      const { feedId, from, to } = { ...w.terms, ...part }
      if ((await networkHelpers.time.latest()) < to) await networkHelpers.time.increaseTo(to)
      return anchorPack(w, value, { feedId, from, to })
    }

    it('pays each window as it becomes certain, up to one limit over all', async () => {
      const parts = [{}, later(30), later(60), later(90)]
      const { policyId } = await bind(w, await publish(w, parts, { limitAssets: 1_500n * UNIT }))
      expect(await w.pool.lockedAssets()).to.equal(1_500n * UNIT)
      for (const [i, paid] of [600n, 700n, 1_500n].entries()) {
        await measure(parts[i] ?? {}, [600n, 100n, 900n][i] ?? 0n)
        await expect(settleParts(policyId, parts)).to.be.revertedWithCustomError(w.book, 'Covers_NothingDue')
        await networkHelpers.time.increase(CHALLENGE)
        await settleParts(policyId, parts)
        expect((await policyOf(w, policyId)).paidAssets).to.equal(paid * UNIT)
      }
      // the limit is reached, so the fourth window is not waited for
      expect((await policyOf(w, policyId)).status).to.equal(Status.paid)
      expect(await w.pool.lockedAssets()).to.equal(0n)
    })

    it('pays only when all of them do, and closes at the first that does not', async () => {
      const parts = [{}, later(30)]
      const terms = await publish(w, parts, { combination: Combination.smallest })
      const both = await bind(w, terms)
      await measure({}, 700n)
      await networkHelpers.time.increase(CHALLENGE)
      await expect(settleParts(both.policyId, parts)).to.be.revertedWithCustomError(w.book, 'Covers_NothingDue')
      await measure(later(30), 300n)
      await networkHelpers.time.increase(CHALLENGE)
      await settleParts(both.policyId, parts)
      expect(await policyOf(w, both.policyId)).to.deep.equal({ status: Status.paid, paidAssets: 300n * UNIT })
    })

    it('closes when one of all measured nothing', async () => {
      const parts = [{}, later(30)]
      const { policyId } = await bind(w, await publish(w, parts, { combination: Combination.smallest }))
      await measure({}, 0n)
      await networkHelpers.time.increase(CHALLENGE)
      await settleParts(policyId, parts)
      expect(await policyOf(w, policyId)).to.deep.equal({ status: Status.zero, paidAssets: 0n })
    })

    it('pays the largest of two feeds, once both are certain or the first pays in full', async () => {
      const other = { feedId: hash('other feed') }
      const { policyId } = await bind(w, await publish(w, [{}, other], { combination: Combination.largest }))
      await measure({}, 200n)
      await measure(other, 500n)
      await networkHelpers.time.increase(CHALLENGE)
      await settleParts(policyId, [{}, other])
      expect(await policyOf(w, policyId)).to.deep.equal({ status: Status.paid, paidAssets: 500n * UNIT })
    })

    it('limits an event that two feeds measure, and keeps back what restores the limit', async () => {
      const other = { feedId: hash('other feed') }
      const parts = [{}, other, later(30)]
      const limits = { occurrenceAssets: 1_000n * UNIT, annualAssets: 2_000n * UNIT, reinstatementBps: 1_000 }
      const { policyId } = await bind(w, await publish(w, parts, limits))
      for (const part of parts) await measure(part, 800n)
      await networkHelpers.time.increase(CHALLENGE)
      await settleParts(policyId, parts)
      // 1,000 of 1,600 for the first event, 800 for the second; 1,000 of it restored the limit, for a tenth
      expect(await policyOf(w, policyId)).to.deep.equal({ status: Status.paid, paidAssets: 1_700n * UNIT })
    })

    it('lapses only when no part has evidence left', async () => {
      const parts = [{}, later(30)]
      const { policyId } = await bind(w, await publish(w, parts))
      await networkHelpers.time.increaseTo(w.terms.reportingDeadline)
      await expect(settleParts(policyId, parts)).to.be.revertedWithCustomError(w.book, 'Covers_NothingDue')
      await networkHelpers.time.increaseTo(w.terms.reportingDeadline + 30 * DAY)
      await settleParts(policyId, parts)
      expect((await policyOf(w, policyId)).status).to.equal(Status.lapsed)
    })

    it('is refused where it could not be read in one way', async () => {
      const refused = (parts: readonly Partial<Terms>[], error: string, changes = {}) =>
        expect(publish(w, parts, changes)).to.be.revertedWithCustomError(w.covers, error)
      await refused([], 'Covers_PartCount')
      await refused([{}, {}, {}, {}, {}], 'Covers_PartCount')
      await refused([{ readings: 1 }], 'Covers_AnyReading')
      await refused([later(1), {}], 'Covers_PartsNotInOrder')
      await refused([{}, { asset: ethers.ZeroAddress.replace('0x0', '0x1') }], 'Covers_OtherAsset')
      await refused([{}], 'Covers_OccurrenceAboveYear', { annualAssets: 1n })
      await refused([{}], 'Covers_BpsAboveOne', { refundBps: 10_001, refundSeconds: 1 })
      await refused([{}], 'Covers_BpsAboveOne', { reinstatementBps: 10_001 })
      await refused([{}], 'Covers_NoRefundTime', { refundBps: 1 })
      await refused([{}], 'Covers_NeverPays', { occurrenceAssets: 0n, annualAssets: 0n, limitAssets: 0n })
      await expect(w.covers.coverAt(99)).to.be.revertedWithCustomError(w.covers, 'Covers_UnknownIndex')
      await expect(w.covers.bindingOf(hash('none'))).to.be.revertedWithCustomError(w.covers, 'Covers_Unknown')
      await expect(w.covers.enforceCover(hash('none'))).to.be.revertedWithCustomError(w.covers, 'Covers_Unknown')
    })

    it('is published once, and leaves the terms it names as they are', async () => {
      const terms = await publish(w, [{}])
      const [coverHash, index] = await w.covers.publishCover.staticCall(terms)
      await w.covers.publishCover(terms)
      expect(index).to.equal(1n)
      expect(await w.covers.hashCover(terms)).to.equal(coverHash)
      expect(terms.parts[0]).to.equal(await w.store.hashTerms(w.terms))
      const cover = await w.covers.coverAt(1)
      const [plain] = await w.store.termsOf(terms.parts[0] ?? '')
      expect([...(cover.parts[0] ?? [])]).to.deep.equal([...plain])
      // to a pool, one part without limits is what it always was
      expect([...(await w.covers.termsAt(1))[0]]).to.deep.equal([...plain])
    })

    it('is another template to a pool, unless only its start differs', async () => {
      const templateOf = async (parts: readonly Partial<Terms>[], changes = {}) => {
        const [, index] = await w.covers.publishCover.staticCall(await publish(w, parts, changes))
        const [terms] = await w.covers.termsAt(index)
        return { key: `${terms.feedId} ${terms.formulaId}`, terms }
      }
      const { key, terms } = await templateOf([{}, { ...later(30), minEql: 2, evidence: 1 }])
      expect(terms.from).to.equal(w.terms.from)
      expect(terms.to).to.equal(w.terms.to + 30 * DAY)
      expect(terms.reportingDeadline).to.equal(w.terms.reportingDeadline + 30 * DAY)
      expect([terms.minEql, terms.evidence, terms.waitingSeconds]).to.deep.equal([2n, 1n, BigInt(DAY)])
      expect((await templateOf([later(5), { ...later(35), minEql: 2, evidence: 1 }])).key).to.equal(key)
      const others = [
        await templateOf([{}, { ...later(31), minEql: 2, evidence: 1 }]),
        await templateOf([{}, { ...later(30), minEql: 2 }]),
        await templateOf([{}, { ...later(30), minEql: 2, evidence: 1, coverAssets: 5n * UNIT }]),
        await templateOf([{}, { ...later(30), minEql: 2, evidence: 1 }], { combination: Combination.largest }),
        await templateOf([{}], { occurrenceAssets: 5n * UNIT }),
      ]
      expect(new Set([key, ...others.map(other => other.key)]).size).to.equal(6)
    })

    it('cannot be bound while a template of any part is withdrawn, for all feeds or its own', async () => {
      const { admin } = await people()
      const terms = await publish(w, [{}, { feedId: hash('other feed') }])
      const [coverHash] = await w.covers.publishCover.staticCall(terms)
      const withdraw = (feedId: string, withdrawn: boolean) =>
        w.store.connect(admin).withdrawTemplate(w.terms.formulaId, feedId, withdrawn)
      const isBindable = async () => {
        await w.covers.enforceCover(coverHash)
        await w.covers.enforceCover(coverHash) // twice changes nothing
        return w.covers.bindingOf(coverHash).then(
          () => true,
          () => false,
        )
      }
      const other = hash('other feed')
      expect(await isBindable()).to.equal(true)
      await withdraw(other, true)
      expect(await isBindable()).to.equal(false)
      await withdraw(w.terms.feedId, true)
      await withdraw(ethers.ZeroHash, true)
      expect(await isBindable(), 'withdrawn for any feed and its own').to.equal(false)
      await withdraw(other, false)
      await withdraw(w.terms.feedId, false)
      expect(await isBindable()).to.equal(false)
      await withdraw(ethers.ZeroHash, false)
      expect(await isBindable()).to.equal(true)
      await bind(w, terms)
    })
  })
})
