import { expect } from 'chai'
import { accountFor, ethers, file, networkHelpers, terms, world } from './world.ts'

const [CASES, LEDGER] = [62n, 63n]

describe('A successor of the contract for complaints', () => {
  it('shares the ledger and the arbiters, and no case’s money', async () => {
    const w = await networkHelpers.loadFixture(world)
    const { authority } = w.registry.evidence
    const old = await file(w)
    const { ledger, desk, register, panels, respondents, orders, evidence } = await w.rail.suite()
    const suite = { ledger, desk, register, panels, respondents, orders, evidence }
    const rail = await ethers.deployContract('GrievanceRail', [authority, suite])
    await expect(rail.connect(w.stranger).startAfter(7)).to.be.revertedWithCustomError(
      rail,
      'AccessManagedUnauthorized',
    )
    await rail.startAfter(1_000_000)
    for (const role of [CASES, LEDGER]) await authority.grantRole(role, rail, 0)
    expect(await file({ ...w, rail })).to.equal(1_000_001n)
    expect(await w.ledger.balanceOf(accountFor('filing', old))).to.equal(terms.bondAssets)
    await expect(rail.startAfter(5)).to.be.revertedWithCustomError(rail, 'Grievance_Started')
  })
})
