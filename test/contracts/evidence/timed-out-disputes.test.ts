import { expect } from 'chai'
import { deployOnEarlierRegistry } from '../cover/fourth-release.ts'
import { anchorPack, goTo, people, week } from '../cover/world.ts'
import { accuse, anchorBy, backed, lieBy, start, successor } from '../staking/backed-world.ts'
import { LIABILITY, REWARD, signedBy } from '../staking/world.ts'
import { DAY, ethers, hash, networkHelpers, roles, State } from './world.ts'

const { time } = networkHelpers
const PRICE = 500n * 10n ** 6n
const FIVE = [0, 1, 2, 3, 4]
const WHY = hash('two other gauges say 64 mm')

/** `friend` disputed a lie, and `payer` holds the dispute. */
async function disputed() {
  const w = await backed()
  const beneficiary = ethers.Wallet.createRandom().address
  const disputes = await ethers.deployContract('DisputeBond', [w.registry, w.token, PRICE, beneficiary])
  await w.authority.grantRole(11n, disputes, 0)
  await disputes.connect(w.friend).addOperatorBonds(w.bonds)
  for (const who of [w.friend, w.payer]) await w.token.connect(who).approve(disputes, 4n * PRICE)
  const lie = lieBy(w)
  const aepId = lie.report.aepRoot
  await anchorBy(w, lie.report)
  await disputes.connect(w.friend).dispute(aepId, WHY)
  await disputes.connect(w.payer).hold(aepId, WHY)
  return { ...w, disputes, beneficiary, lie, aepId }
}
type Disputed = Awaited<ReturnType<typeof disputed>>

async function expectPaid(w: Disputed, disputer: unknown, holder: unknown) {
  await expect(w.disputes.settle(w.aepId)).to.changeTokenBalance(ethers, w.token, disputer as string, PRICE)
  await expect(w.disputes.settleHold(w.aepId)).to.changeTokenBalance(ethers, w.token, holder as string, 4n * PRICE)
}

async function expectKept({ disputes, aepId }: Disputed) {
  await expect(disputes.settle(aepId)).to.be.revertedWithCustomError(disputes, 'Disputes_Kept')
  await expect(disputes.settleHold(aepId)).to.be.revertedWithCustomError(disputes, 'Disputes_Kept')
}

describe('The bonds of a dispute on which nobody ruled (INV-EV-20)', () => {
  it('cannot be forfeited ahead of the proof, and come back with a reward (K3)', async () => {
    const w = await networkHelpers.loadFixture(disputed)
    await time.increase(400 * DAY)
    await expectKept(w)
    await w.bonds.connect((await roles()).adjudicator).declareCulpable(w.aepId, WHY)
    expect([...(await w.disputes.outcomeOf(w.aepId))], 'the declaration is enough').to.deep.equal([true, 0n])
    await w.bonds.accuseCulpable(signedBy(w, w.lie.report, FIVE))
    const slashed = await w.token.balanceOf(w.bonds)
    await expectPaid(w, w.friend, w.payer)
    expect(await w.token.balanceOf(w.bonds), 'the victims pay nothing for it').to.equal(slashed)
    const reward = w.bonds.rewardDisputer(w.disputes, w.aepId)
    await expect(reward).to.changeTokenBalance(ethers, w.token, w.friend, 5n * REWARD)
  })

  it('come back after a proof of misstatement, however late they are asked for', async () => {
    const w = await networkHelpers.loadFixture(disputed)
    await time.increase(18 * DAY)
    await accuse(w, w.lie, FIVE)
    await time.increase(10 * LIABILITY)
    await expectPaid(w, w.friend, w.payer)
  })

  it('come back after a declared fault on an earlier registry, where the pack stays upheld', async () => {
    const w = await deployOnEarlierRegistry()
    const { buyer, stranger } = await people()
    const disputes = await ethers.deployContract('DisputeBond', [w.registry, w.token, PRICE, stranger])
    await w.evidence.authority.grantRole(11n, disputes, 0)
    await disputes.addOperatorBonds(w.bonds)
    await w.token.connect(buyer).approve(disputes, PRICE)
    await goTo(week(w).to)
    const aepId = await anchorPack(w, 100n, week(w))
    await disputes.connect(buyer).dispute(aepId, WHY)
    await time.increase(18 * DAY)
    await expect(disputes.settle(aepId)).to.be.revertedWithCustomError(disputes, 'Disputes_Kept')
    await w.bonds.connect((await roles()).adjudicator).declareCulpable(aepId, WHY)
    expect(await w.registry.stateOf(aepId)).to.equal(State.upheld)
    await expect(disputes.settle(aepId)).to.changeTokenBalance(ethers, w.token, buyer, PRICE)
  })

  it('are lost when the signers’ bonds are free, so a baseless dispute is never free', async () => {
    const w = await networkHelpers.loadFixture(disputed)
    await start(w, await successor(w, 2))
    const freeAt = (await time.latest()) + LIABILITY
    await time.increaseTo(freeAt - 3)
    expect([...(await w.disputes.outcomeOf(w.aepId))]).to.deep.equal([false, BigInt(freeAt)])
    await expectKept(w)
    await time.increaseTo(freeAt)
    await expectPaid(w, w.beneficiary, w.beneficiary)
  })

  it('have no outcome for a pack that nobody disputed with a bond', async () => {
    const { disputes } = await networkHelpers.loadFixture(disputed)
    await expect(disputes.outcomeOf(WHY)).to.be.revertedWithCustomError(disputes, 'Disputes_NotBonded')
  })

  it('are not kept once a ruling upholds the evidence', async () => {
    const w = await networkHelpers.loadFixture(disputed)
    await w.registry.connect((await roles()).adjudicator).rule(w.aepId, true, WHY)
    await expectPaid(w, w.beneficiary, w.beneficiary)
  })

  it('depend on no contract that a disputer names, and on none that cannot answer', async () => {
    const w = await networkHelpers.loadFixture(disputed)
    const settings = { asset: w.token, bondAssets: 0, rewardAssets: 0, accuseSeconds: DAY }
    const own = await ethers.deployContract('EvidenceBonds', [w.authority, w.registry, settings, w.commons, []])
    await expect(w.disputes.addOperatorBonds(own)).to.be.revertedWithCustomError(
      w.disputes,
      'Disputes_NotOperatorBonds',
    )
    const { selector } = w.registry.interface.getFunction('announceConfiguration')
    const role = await w.authority.getTargetFunctionRole(w.registry, selector)
    for (const holder of [w.friend, w.token, own]) await w.authority.grantRole(role, holder, 0)
    for (const holder of [w.friend, w.token]) await expect(w.disputes.addOperatorBonds(holder)).to.revert(ethers)

    // a later bonds contract does not free what the earlier one keeps
    for (const bonds of [own, w.bonds, own]) await w.disputes.addOperatorBonds(bonds)
    expect([...(await w.disputes.operatorBonds())]).to.deep.equal([w.bonds.target, own.target])
    await time.increase(18 * DAY)
    await expectKept(w)
  })
})
