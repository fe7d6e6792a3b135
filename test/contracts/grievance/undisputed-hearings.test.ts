import { expect } from 'chai'
import { State } from '../evidence/world.ts'
import { signedBy } from '../staking/world.ts'
import { FALSE, finalInOutage, TRUE, vote } from './hearings-world.ts'
import { credit, DAY, ethers, hash, networkHelpers, terms } from './world.ts'

const { time } = networkHelpers
const FEE = 5n * terms.rewardAssets
const COMMITTEE = 15n

describe('INV-GRV-20: a hearing on final evidence that nobody disputed', () => {
  let w: Awaited<ReturnType<typeof finalInOutage>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(finalInOutage)
  })
  const open = (aepId = w.aepId, bonds = w.bonds) => w.hearings.connect(w.filer).openUndisputed(aepId, bonds)

  async function hear(votes: number[]) {
    await expect(open()).to.changeTokenBalance(ethers, w.token, w.filer, -2n * FEE)
    await networkHelpers.mine(terms.appealDrawBlocks)
    await w.hearings.advance(w.aepId)
    const caseId = await w.hearings.caseOf(w.aepId)
    const seats = [...(await w.panels.seatsOf(caseId, 1))]
    const panel = seats.flatMap(({ arbiter }) => w.arbiters.filter(one => one.address === arbiter))
    await vote({ ...w, again: w.aepId, caseId, panel }, votes)
    expect(await w.anchors.stateOf(w.aepId), 'it holds no payment').to.equal(State.final)
    await w.hearings.advance(w.aepId)
  }

  it('proves it false, and returns the bond', async () => {
    await hear([FALSE, FALSE, FALSE, TRUE, TRUE])
    expect(await w.anchors.stateOf(w.aepId)).to.equal(State.void)
    expect(await credit(w, w.filer)).to.equal(FEE)
    await expect(w.bonds.accuseCulpable(signedBy(w.evidence, w.report, [0, 1, 2]))).to.emit(
      w.bonds,
      'EvidenceProvedFalse',
    )
  })

  it('costs the bond if it is true, and is not repeated', async () => {
    await hear([FALSE, FALSE, TRUE, TRUE, TRUE])
    expect(await w.anchors.stateOf(w.aepId)).to.equal(State.final)
    expect([await credit(w, w.filer), await w.ledger.balanceOf(await w.ledger.reserve())]).to.deep.equal([0n, FEE])
    await expect(open()).to.be.revertedWithCustomError(w.hearings, 'Hearings_WrongState')
  })

  it('is not used up by liars who let it lapse, and gives the institutions no power then', async () => {
    await open()
    const lapsed = await w.hearings.caseOf(w.aepId)
    await time.increase(2 * DAY)
    await w.hearings.advance(w.aepId)
    expect(await credit(w, w.filer)).to.equal(2n * FEE)
    await expect(w.institutions.rule(w.aepId, false, hash('why'))).to.be.revertedWithCustomError(
      w.anchors,
      'Evidence_NotDisputed',
    )
    await hear([FALSE, FALSE, FALSE, FALSE, FALSE])
    expect(await w.hearings.caseOf(w.aepId)).not.to.equal(lapsed)
    expect(await w.anchors.stateOf(w.aepId)).to.equal(State.void)
  })

  it('needs undisputed evidence, and the bonds that answer for it until the end', async () => {
    await expect(open(w.again)).to.be.revertedWithCustomError(w.hearings, 'Hearings_NotUndisputed')
    const other = await w.deployBonds()
    await expect(open(w.aepId, other)).to.be.revertedWithCustomError(w.hearings, 'Hearings_NotLiable')
    await w.evidence.authority.grantRole(COMMITTEE, other, 0)
    await expect(open(w.aepId, other)).to.be.revertedWithCustomError(w.hearings, 'Hearings_NotLiable')
    await w.rotate(2)
    await time.increaseTo(Number(await w.bonds.freeAt(2)) - 11 * DAY)
    await expect(open()).to.be.revertedWithCustomError(w.hearings, 'Hearings_NotLiable')
  })
})
