import { expect } from 'chai'
import type { EvidenceBonds } from '../../../types/ethers-contracts/index.ts'
import {
  addSeasonPool,
  anchorPack,
  bind,
  deploy as deployCovers,
  historyOf,
  type PackChoice,
  people,
  publish,
  type Terms,
  UNIT,
} from '../capital/covers/world.ts'
import { anchor, CHALLENGE, DAY, ethers, hash, keyHashesOf, networkHelpers, roles } from '../evidence/world.ts'
import { ACCUSE, BOND, empower, LIABILITY, packOf, REWARD, signedBy } from './world.ts'

const { time } = networkHelpers
const packs = 'tuple(bytes32 aepId,uint40 listedAt)[][]'

/** The real books, and bonds that know them, with a committee of four in force. */
async function deploy() {
  const w = await deployCovers()
  const { evidence } = w
  const policies = await ethers.deployContract('PolicyBook', [evidence.authority, w.registry, w.store])
  const compensation = await ethers.deployContract('PolicyCompensation', [policies, w.book])
  const commons = await ethers.deployContract('TestCommonsInflow')
  const settings = { asset: w.token, bondAssets: BOND, rewardAssets: REWARD, accuseSeconds: ACCUSE }
  const bonds = (await ethers.deployContract('EvidenceBonds', [
    evidence.authority,
    w.registry,
    settings,
    commons,
    [await compensation.getAddress()],
  ] as never)) as unknown as EvidenceBonds
  await empower(evidence, bonds as never)
  const { payer } = await people()
  await w.token.connect(payer).approve(bonds, 10n * BOND)
  /** The same four people, with new bonds. */
  const startCommittee = async (number: bigint) => {
    const operators = evidence.operators.map(({ address }) => address)
    const content: [string[], string[], number, bigint] = [
      operators,
      keyHashesOf(evidence.operators),
      evidence.quorum,
      number,
    ]
    const id = await bonds.committeeIdOf(...content)
    for (const operator of operators) await bonds.connect(payer).post(id, operator)
    const activeFrom = (await time.latest()) + CHALLENGE + DAY
    await bonds.connect((await roles()).curator).announce(...content, activeFrom)
    await time.increaseTo(activeFrom)
  }
  await startCommittee(1n)
  const report = { ...evidence.report, configVersion: 2 }
  return { ...w, evidence: { ...evidence, report }, policies, compensation, bonds, startCommittee }
}
type World = Awaited<ReturnType<typeof deploy>>

const nextSequence = async (w: World, feedId: string) =>
  Number((await w.registry.latestOf(feedId).catch(() => [{ sequence: 0n }]))[0].sequence) + 1

/** Anchors a value where the pack says another one. @returns what proves it */
async function anchorLie(w: World, value: bigint, part: Partial<Terms> = {}) {
  const { feedId, from, to } = { ...w.terms, ...part }
  const sequence = await nextSequence(w, feedId)
  const truth = { ...w.evidence.report, feedId, from, to, sequence, value: value + 1n }
  const { root, claim } = packOf(truth)
  const report = { ...truth, value, aepRoot: root }
  await anchor(w.evidence, report)
  return { aepId: root, prove: () => w.bonds.accuseMisstatement(signedBy(w.evidence, report, [0, 1, 2]), claim) }
}

/** Anchors what its pack says. */
async function later(w: World, value: bigint, choice: PackChoice = {}) {
  const { feedId, from, to } = { ...w.terms, ...choice }
  const sequence = await nextSequence(w, feedId)
  const aepRoot = hash(`truth ${value} ${sequence}`)
  await anchor(w.evidence, { ...w.evidence.report, ...choice, feedId, from, to, value, sequence, aepRoot })
  return aepRoot
}

async function dueOf(w: World, policyId: bigint, aepId: string, parts: readonly Partial<Terms>[] = [{}]) {
  const histories = await Promise.all(parts.map(part => historyOf(w, part)))
  const evidence = ethers.AbiCoder.defaultAbiCoder().encode([packs], [histories])
  const [, , due, paid] = await w.compensation.dueWithoutFalse(policyId, aepId, w.bonds, evidence)
  return [due / UNIT, paid / UNIT]
}

describe('Policies whose evidence was false', () => {
  const refused = (run: Promise<unknown>, contract: unknown, error: string) =>
    expect(run).to.be.revertedWithCustomError(contract as never, error)

  it('are compensated without a dispute, a ruling or a bond of the household', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { policyId } = await bind(w, await publish(w))
    await time.increaseTo(w.terms.to)
    const lie = await anchorLie(w, 100n)
    await refused(dueOf(w, policyId, lie.aepId), w.compensation, 'Policies_NotClosed')
    await time.increase(2 * CHALLENGE)
    await w.book.settle(policyId, [await historyOf(w)])
    expect(await dueOf(w, policyId, lie.aepId), 'nothing is proved').to.deep.equal([100n, 100n])

    // while the liars are still in force, others may have to wait for the truth
    await lie.prove()
    await refused(dueOf(w, policyId, lie.aepId), w.compensation, 'Corrected_NotSettled')
  })

  it('are due what the last evidence within one challenge window says, whoever reports first', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { policyId } = await bind(w, await publish(w))
    await time.increaseTo(w.terms.to)
    const lie = await anchorLie(w, 100n)
    await time.increase(2 * CHALLENGE)
    await w.book.settle(policyId, [await historyOf(w)])
    // two readings: a first print, and its revision a day later
    await later(w, 300n)
    await time.increase(DAY)
    await later(w, 900n)
    await time.increase(CHALLENGE + DAY)
    await later(w, 10n) // too late to count
    await lie.prove()
    expect(await dueOf(w, policyId, lie.aepId)).to.deep.equal([900n, 100n])

    const histories = [await historyOf(w)]
    const evidence = ethers.AbiCoder.defaultAbiCoder().encode([packs], [histories])
    const { holder } = await people()
    await w.bonds.reportHarm(lie.aepId, w.compensation, policyId, evidence)
    await w.startCommittee(2n)
    await time.increase(LIABILITY)
    await w.bonds.divide(2)
    await expect(w.bonds.compensate(w.compensation, policyId)).to.changeTokenBalance(
      ethers,
      w.token,
      holder,
      800n * UNIT,
    )
  })

  it('wait for evidence that is open, and leave out what is void or below the level of their terms', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { policyId } = await bind(w, await publish(w))
    await time.increaseTo(w.terms.to)
    const lie = await anchorLie(w, 100n)
    await time.increase(2 * CHALLENGE)
    await w.book.settle(policyId, [await historyOf(w)])
    const { disputer, adjudicator } = await roles()
    await lie.prove()
    await w.startCommittee(2n)
    const next = { ...w, evidence: { ...w.evidence, report: { ...w.evidence.report, configVersion: 3 } } }
    const disputed = await later(next, 900n)
    await w.registry.connect(disputer).dispute(disputed, hash('why'))
    await later(next, 800n, { eql: w.terms.minEql - 1 })
    await later(next, 700n, { flags: 1 }) // provisional
    await time.increase(2 * CHALLENGE)
    await expect(dueOf(w, policyId, lie.aepId))
      .to.be.revertedWithCustomError(w.compensation, 'Corrected_NotSettled')
      .withArgs(disputed)
    await w.registry.connect(adjudicator).voidDisputed(disputed, hash('why'))
    await later(next, 300n)
    await time.increase(2 * CHALLENGE)
    expect(await dueOf(w, policyId, lie.aepId)).to.deep.equal([300n, 100n])
  })

  it('are due nothing for a window that never had evidence', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const second = { from: w.terms.to, to: w.terms.to + 7 * DAY }
    const { policyId } = await bind(w, await publish(w, [{}, second]))
    await time.increaseTo(second.to)
    const lie = await anchorLie(w, 100n)
    await time.increaseTo(w.terms.reportingDeadline + 2 * CHALLENGE)
    await w.book.settle(policyId, [await historyOf(w), []])
    await later(w, 700n)
    await time.increase(2 * CHALLENGE)
    await lie.prove()
    expect(await dueOf(w, policyId, lie.aepId, [{}, second])).to.deep.equal([700n, 100n])
  })

  it('get nothing for false evidence of another feed or window', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { policyId } = await bind(w, await publish(w))
    await time.increaseTo(w.terms.to)
    await anchorPack(w, 100n)
    await time.increase(2 * CHALLENGE)
    await w.book.settle(policyId, [await historyOf(w)])
    const lies = [
      await anchorLie(w, 5n, { feedId: hash('other feed') }),
      await anchorLie(w, 5n, { to: w.terms.to - DAY }),
    ]
    for (const lie of lies) {
      await lie.prove()
      expect(await w.bonds.isFalse(lie.aepId)).to.equal(true)
      await refused(dueOf(w, policyId, lie.aepId), w.compensation, 'Policies_OtherEvidence')
    }
  })

  it('are due what they were due for their other windows', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const second = { from: w.terms.to, to: w.terms.to + 7 * DAY }
    const { policyId } = await bind(w, await publish(w, [{}, second]))
    await time.increaseTo(second.to)
    const lie = await anchorLie(w, 100n)
    await later(w, 400n, second)
    await time.increase(2 * CHALLENGE)
    await w.book.settle(policyId, [await historyOf(w), await historyOf(w, second)])
    await later(w, 700n)
    await later(w, 1_000n, second) // a revision that came too late stays too late
    await time.increase(2 * CHALLENGE)
    await lie.prove()
    expect(await dueOf(w, policyId, lie.aepId, [{}, second])).to.deep.equal([1_100n, 500n])
    await refused(dueOf(w, policyId, lie.aepId), w.compensation, 'Policies_HistoryCount')
    await refused(dueOf(w, policyId, lie.aepId, [second, {}]), w.compensation, 'Corrected_WrongHistory')
  })

  for (const [readings, what, due] of [
    [0, 'its whole window', 250n],
    [1, 'any reading in its window, of which the largest counts', 600n],
  ] as const)
    it(`of the first book too, if they pay on ${what}`, async () => {
      const w = await networkHelpers.loadFixture(deploy)
      const { policyId } = await bindPolicy(w, readings)
      await time.increaseTo(w.terms.to)
      const lie = await anchorLie(w, 600n)
      const early = await anchorLie(w, 900n, { from: w.terms.from - DAY, to: w.terms.from })
      await time.increase(CHALLENGE)
      await w.policies['lapse(uint256,bytes32)'](policyId, lie.aepId)
      await later(w, 250n)
      await time.increase(2 * CHALLENGE)
      await lie.prove()
      expect(await dueOf(w, policyId, lie.aepId)).to.deep.equal([due, 600n])
      await refused(dueOf(w, policyId, early.aepId), w.compensation, 'Policies_OtherEvidence')
      await refused(dueOf(w, policyId, lie.aepId, [{}, {}]), w.compensation, 'Policies_HistoryCount')
      await refused(dueOf(w, 1n << 96n, lie.aepId), w.compensation, 'Policies_UnknownBook')
      // nobody gets a part of what the pool lost by a deposit in the last second: the commons gets it
      await refused(w.compensation.refund(policyId, 0n), w.compensation, 'Policies_OpenPool')
      const evidence = ethers.AbiCoder.defaultAbiCoder().encode([packs], [[await historyOf(w)]])
      const report = w.bonds.reportHarm(lie.aepId, w.compensation, policyId, evidence)
      if (due < 600n) await refused(report, w.compensation, 'Policies_OpenPool')
      else await refused(report, w.bonds, 'Harm_NothingLost')
    })

  it('give a pool with seasons back what it paid too much', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const terms = await publish(w)
    const pool = await addSeasonPool(w, [terms])
    const { policyId } = await bind(w, terms, { pool: await pool.getAddress() })
    await time.increaseTo(w.terms.to)
    await later(w, 900n)
    await time.increase(2 * CHALLENGE)
    await w.book.settle(policyId, [await historyOf(w)])
    const { payer } = await people()
    await w.token.connect(payer).approve(w.compensation, 350n * UNIT)
    const before = await pool.totalAssets()
    await w.compensation.connect(payer).refund(policyId, 350n * UNIT)
    expect((await pool.totalAssets()) - before).to.equal(350n * UNIT)
  })
})

/** A policy of the first book, with a pool of its own. */
async function bindPolicy(w: World, readings: number) {
  const { underwriter, holder, payer, admin, investor } = await people()
  const pool = await ethers.deployContract('RiskPool', [
    w.token,
    'Pool',
    'POOL',
    w.evidence.authority,
    w.policies,
    28 * DAY,
  ] as never)
  await w.policies.connect(admin).listPool(pool)
  await pool.connect(admin).setUnderwriter(underwriter.address, true)
  for (const who of [investor, payer]) await w.token.connect(who).approve(pool, 10n ** 13n)
  await pool.connect(investor).deposit(10_000n * UNIT, investor.address)
  const terms = { ...w.terms, readings }
  await w.store.publishTerms(terms)
  const quote = {
    termsHash: await w.store.hashTerms(terms),
    holder: holder.address,
    premium: UNIT,
    pool: await pool.getAddress(),
    nonce: 1n,
    expiry: w.terms.from,
  }
  const types = {
    Quote: [
      { name: 'termsHash', type: 'bytes32' },
      { name: 'holder', type: 'address' },
      { name: 'premium', type: 'uint256' },
      { name: 'pool', type: 'address' },
      { name: 'nonce', type: 'uint96' },
      { name: 'expiry', type: 'uint40' },
    ],
  }
  const domain = { ...w.domain, name: 'Nexus Policy', verifyingContract: await w.policies.getAddress() }
  const signature = await underwriter.signTypedData(domain, types, quote)
  await w.policies.connect(payer).bind(quote, underwriter.address, signature)
  return { pool, policyId: (BigInt(quote.pool) << 96n) | 1n }
}
