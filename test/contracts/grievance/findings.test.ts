import { expect } from 'chai'
import { anchor, CHALLENGE, type Report, roles, State } from '../evidence/world.ts'
import { BondState, LIABILITY, signedBy } from '../staking/world.ts'
import { FALSE, finalInOutage, TRUE, vote } from './hearings-world.ts'
import { credit, DAY, ethers, hash, networkHelpers, terms } from './world.ts'

const { time } = networkHelpers
const FEE = 5n * terms.rewardAssets
const COMMITTEE = 15n
const WHY = hash('why')
const Finding = { none: 0n, waiting: 1n, executed: 2n, overruled: 3n } as const
const [GUILTY, INNOCENT] = [
  [FALSE, FALSE, FALSE, TRUE, TRUE],
  [FALSE, FALSE, TRUE, TRUE, TRUE],
]

describe('One rule for false evidence', () => {
  let w: Awaited<ReturnType<typeof finalInOutage>>
  let sequence: number
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(finalInOutage)
    sequence = 10
  })

  const open = (aepId = w.aepId) => w.hearings.connect(w.filer).open(aepId)
  const refusal = (call: Promise<unknown>, error: string) =>
    expect(call).to.be.revertedWithCustomError(w.hearings, error)
  const stateOf = (aepId = w.aepId) => w.anchors.stateOf(aepId)
  const findingOf = async (aepId = w.aepId) => (await w.hearings.findingOf(aepId)).state
  const accuse = (report = w.report) => w.bonds.accuseCulpable(signedBy(w.evidence, report, [0, 1, 2]))
  const withdraw = async () => w.bonds.withdraw(await w.bonds.committeeOf(2), w.evidence.operators[3] ?? '')
  const dispute = async (aepId: string, name: 'dispute' | 'disputeBriefly' = 'dispute') =>
    w.anchors.connect((await roles()).disputer)[name](aepId, WHY)

  /** A pack of the bonded committee; of a feed of its own, unless `change` names one. */
  async function add(change: Partial<Report> = {}) {
    const name = hash(`pack ${++sequence}`)
    const report = { ...w.report, feedId: name, aepRoot: name, sequence, ...change }
    await anchor(w.evidence, report)
    return name
  }

  async function decide(votes: readonly number[], aepId = w.aepId) {
    await networkHelpers.mine(terms.appealDrawBlocks)
    await w.hearings.advance(aepId)
    const caseId = await w.hearings.caseOf(aepId)
    const seats = [...(await w.panels.seatsOf(caseId, 1))]
    const panel = seats.flatMap(({ arbiter }) => w.arbiters.filter(one => one.address === arbiter))
    await vote({ ...w, again: aepId, caseId, panel }, votes)
    await w.hearings.advance(aepId)
  }

  async function hear(votes: readonly number[], aepId = w.aepId) {
    await open(aepId)
    await decide(votes, aepId)
  }

  async function lapse(aepId = w.aepId) {
    await time.increase(2 * DAY)
    await w.hearings.advance(aepId)
  }

  /** Ends the committee. @returns the end of its liability */
  async function retire() {
    await w.rotate(2)
    return Number((await w.anchors.configuration(2)).activeUntil) + LIABILITY
  }

  describe('INV-GRV-20: a pack can be heard', () => {
    const endings: Record<string, (aepId: string) => Promise<unknown>> = {
      'still runs': async () => undefined,
      'timed out': () => time.increase(15 * DAY),
      'was upheld': aepId => w.institutions.rule(aepId, true, WHY),
      'voided it': aepId => w.institutions.voidDisputed(aepId, WHY),
    }
    for (const [ending, end] of Object.entries(endings))
      it(`if its dispute ${ending}`, async () => {
        const lie = await add()
        await dispute(lie, 'disputeBriefly')
        await end(lie)
        await expect(open(lie)).to.changeTokenBalance(ethers, w.token, w.filer, -2n * FEE)
        await decide(GUILTY, lie)
        expect([await stateOf(lie), await findingOf(lie)]).to.deep.equal([State.void, Finding.waiting])
      })

    it('without holding a payment, and not again once it is found true, which costs the bond', async () => {
      const fresh = await add()
      await open(fresh)
      await time.increase(CHALLENGE)
      expect(await stateOf(fresh)).to.equal(State.final)
      await hear(INNOCENT)
      expect([await stateOf(), await findingOf()]).to.deep.equal([State.final, Finding.none])
      expect([await credit(w, w.filer), await w.ledger.balanceOf(await w.ledger.reserve())]).to.deep.equal([0n, FEE])
      await refusal(open(), 'Hearings_WrongState')
    })

    it('again if liars let the hearing lapse, which gives the institutions no power over a final pack', async () => {
      await open()
      const lapsed = await w.hearings.caseOf(w.aepId)
      await lapse()
      expect(await credit(w, w.filer)).to.equal(2n * FEE)
      await expect(w.institutions.rule(w.aepId, false, WHY)).to.be.revertedWithCustomError(
        w.anchors,
        'Evidence_NotDisputed',
      )
      await hear(GUILTY)
      expect(await w.hearings.caseOf(w.aepId)).not.to.equal(lapsed)
      expect(await stateOf()).to.equal(State.void)
    })

    it('only against the bonds that announced its committee, and not once it is proved false', async () => {
      const other = await w.deployBonds()
      await w.evidence.authority.grantRole(COMMITTEE, other, 0)
      const byFiler = w.hearings.connect(w.filer)
      await refusal(byFiler.openUndisputed(w.aepId, other), 'Hearings_NotLiable')
      await refusal(byFiler.openUndisputed(w.again, ethers.ZeroAddress), 'Hearings_NotLiable')
      await expect(byFiler.openUndisputed(w.aepId, w.bonds)).to.emit(w.hearings, 'HearingOpened')
      const lie = await add()
      await dispute(lie)
      await w.institutions.voidDisputed(lie, WHY)
      await w.bonds.connect((await roles()).adjudicator).declareCulpable(lie, WHY)
      await refusal(open(lie), 'Hearings_ProvedFalse')
    })
  })

  describe('INV-GRV-13: a hearing takes no ruling from the institutions', () => {
    it('on a window’s first report, whatever a bribed panel finds', async () => {
      const [running, cleared] = [await add(), await add()]
      for (const lie of [running, cleared]) await dispute(lie)
      await open(running)
      await hear(INNOCENT, cleared)
      expect(await stateOf(cleared)).to.equal(State.disputed)
      await w.institutions.rule(running, false, WHY)
      await w.institutions.voidDisputed(cleared, WHY)
      expect([await stateOf(running), await stateOf(cleared)]).to.deep.equal([State.void, State.void])
    })

    it('on one that was signed again, if liars open a retry after each lapse', async () => {
      const again = await add({ feedId: w.report.feedId })
      await dispute(again)
      await expect(open(again), 'its disputer has posted a bond').to.changeTokenBalance(ethers, w.token, w.filer, -FEE)
      await refusal(w.institutions.rule(again, false, WHY), 'Hearings_WrongState')
      await lapse(again)
      await open(again)
      await w.institutions.rule(again, false, WHY)
      expect(await stateOf(again)).to.equal(State.void)
    })

    it('but the panel upholds one that was signed again', async () => {
      const again = await add({ feedId: w.report.feedId })
      await dispute(again)
      await hear(INNOCENT, again)
      expect(await stateOf(again)).to.equal(State.upheld)
    })
  })

  describe('INV-GRV-21: a finding', () => {
    it('voids its pack alone and holds the committee; seven days later it takes the bonds, and closes it', async () => {
      await w.ledger.connect(w.stranger).giveToReserve(FEE)
      const final = await add()
      await time.increase(CHALLENGE)
      const before = await add()
      await hear(GUILTY)
      const executableAt = (await time.latest()) + 7 * DAY
      const signedAgain = await add({ feedId: w.report.feedId })
      const states = () => Promise.all([w.aepId, final, before, signedAgain].map(aepId => stateOf(aepId)))
      expect(await w.anchors.falseCount(), 'stored results are read again').to.equal(1)
      await time.increaseTo(executableAt - 2)
      expect(await states()).to.deep.equal([State.void, State.final, State.anchored, State.anchored])
      await expect(accuse()).to.be.revertedWithCustomError(w.bonds, 'Bonds_NotCulpable')
      await refusal(w.hearings.execute(w.aepId), 'Hearings_StillWaiting').withArgs(w.aepId, executableAt)
      expect(await credit(w, w.filer), 'the bond').to.equal(FEE)

      await time.setNextBlockTimestamp(executableAt)
      await w.hearings.connect(w.stranger).execute(w.aepId)
      expect(await states()).to.deep.equal([State.void, State.final, State.void, State.void])
      await expect(add()).to.be.revertedWithCustomError(w.anchors, 'Committee_Closed')
      await accuse()
      expect([(await w.bonds.accountOf(2)).lostBonds, await credit(w, w.filer)]).to.deep.equal([3n, 2n * FEE])
      await refusal(w.hearings.execute(w.aepId), 'Hearings_NotWaiting')
      await refusal(w.institutions.overrule(w.aepId, WHY), 'Hearings_NotWaiting')
    })

    it('of a packed panel costs no bond once it is overruled, and holds the committee no second time', async () => {
      await w.ledger.connect(w.stranger).giveToReserve(FEE)
      const held = await add()
      await hear(GUILTY)
      await refusal(w.hearings.connect(w.stranger).overrule(w.aepId, WHY), 'AccessManagedUnauthorized')
      await time.increase(6 * DAY)
      await expect(w.institutions.overrule(w.aepId, WHY))
        .to.emit(w.hearings, 'FindingOverruled')
        .withArgs(w.aepId, 2, WHY)
      await time.increase(CHALLENGE)
      expect([await stateOf(), await stateOf(held)]).to.deep.equal([State.void, State.final])
      await refusal(w.hearings.execute(w.aepId), 'Hearings_NotWaiting').withArgs(w.aepId, Finding.overruled)
      await refusal(open(), 'Hearings_WrongState')
      expect([await w.bonds.isCulpable(w.aepId), await credit(w, w.filer)]).to.deep.equal([false, FEE])

      const later = await add()
      await hear(GUILTY, held)
      await time.increase(CHALLENGE)
      expect([await stateOf(held), await stateOf(later)]).to.deep.equal([State.void, State.final])
    })

    it('is overruled by itself, or with all that wait against its committee', async () => {
      const [second, third, fourth] = [await add(), await add(), await add()]
      for (const aepId of [w.aepId, second, third]) await hear(GUILTY, aepId)
      await w.institutions.overrule(second, WHY)
      expect([await findingOf(), await findingOf(third)]).to.deep.equal([Finding.waiting, Finding.waiting])
      await refusal(w.hearings.connect(w.stranger).overruleAll(2, WHY), 'AccessManagedUnauthorized')
      await w.institutions.overruleAll(2, WHY)
      await refusal(w.institutions.overruleAll(2, WHY), 'Hearings_NoneWaiting')
      await hear(GUILTY, fourth)
      const liableUntil = await retire()
      await time.increase(7 * DAY)
      for (const aepId of [w.aepId, third]) await refusal(w.hearings.execute(aepId), 'Hearings_NotWaiting')
      await w.hearings.execute(fourth)
      expect(await w.bonds.freeAt(2), 'nothing keeps the bonds').to.equal(liableUntil)
    })

    it('that fell under an overruling of all can be made again', async () => {
      await hear(GUILTY)
      await w.institutions.overruleAll(2, WHY)
      await open()
      expect(await findingOf()).to.equal(Finding.none)
      await decide(GUILTY)
      await time.increase(7 * DAY)
      await expect(w.hearings.execute(w.aepId)).to.emit(w.bonds, 'DeclaredCulpable')
    })

    it('is reimbursed once for a committee, however many copies are heard', async () => {
      await w.ledger.connect(w.stranger).giveToReserve(5n * FEE)
      const lies = [w.aepId, await add()]
      for (const aepId of lies) await hear(GUILTY, aepId)
      await time.increase(7 * DAY)
      for (const aepId of lies) await w.hearings.execute(aepId)
      expect(await w.ledger.balanceOf(await w.ledger.reserve())).to.equal(4n * FEE)
    })

    it('can be overruled after a proof has discredited the committee', async () => {
      const second = await add()
      for (const aepId of [w.aepId, second]) await hear(GUILTY, aepId)
      await time.increase(7 * DAY)
      await w.hearings.execute(w.aepId)
      await w.institutions.overrule(second, WHY)
      expect(await w.bonds.isCulpable(second)).to.equal(false)
    })

    it('is reported to the bonds by nobody else', async () => {
      const bonds = w.bonds.connect(w.stranger)
      for (const call of [
        () => bonds.keepForHearing(2, true),
        () => bonds.applyFinding(w.aepId, WHY),
        () => bonds.liftFindingHold(2),
      ])
        await expect(call()).to.be.revertedWithCustomError(bonds, 'AccessManagedUnauthorized')
    })
  })

  it('INV-ST-28: lets no holder of the hearings’ role keep bonds whose liability has ended', async () => {
    const { authority } = w.evidence
    const role = await authority.getTargetFunctionRole(w.bonds, w.bonds.interface.getFunction('declareFalse').selector)
    await authority.grantRole(role, w.stranger, 0)
    const liableUntil = await retire()
    await time.setNextBlockTimestamp(liableUntil)
    await expect(w.bonds.connect(w.stranger).keepForHearing(2, true))
      .to.be.revertedWithCustomError(w.bonds, 'Bonds_TooLate')
      .withArgs(2, liableUntil)
  })

  it('finds no bonds in an earlier registry, which records no announcers', async () => {
    const { authority } = w.evidence
    const evidence = await ethers.deployContract('RegistryWithoutBriefDisputes')
    const { ledger, desk, register, panels, respondents, orders } = await w.rail.suite()
    const suite = { ledger, desk, register, panels, respondents, orders, evidence }
    const rail = await ethers.deployContract('GrievanceRail', [authority, suite])
    const hearings = await ethers.deployContract('EvidenceHearings', [authority, rail])
    expect(await hearings.operatorBondsOf(w.aepId)).to.equal(ethers.ZeroAddress)
    expect(await w.hearings.operatorBondsOf(w.aepId)).to.equal(w.bonds.target)
  })

  describe('INV-ST-28: a hearing that is opened in the last second', () => {
    let liableUntil: number
    let otherPack: string
    beforeEach(async () => {
      otherPack = await add()
      liableUntil = await retire()
      await time.setNextBlockTimestamp(liableUntil - 1)
      await open()
    })
    const expectKept = () => expect(withdraw()).to.be.revertedWithCustomError(w.bonds, 'Bonds_NotFree')

    it('keeps the bonds until its finding is executed, and the signatures can be brought', async () => {
      await decide(GUILTY)
      await refusal(open(otherPack), 'Hearings_NotLiable')
      await time.increase(20 * DAY)
      await expectKept()
      await expect(w.bonds.divide(2)).to.be.revertedWithCustomError(w.bonds, 'Harm_NotClosed')
      await w.hearings.execute(w.aepId)
      await time.increase(7 * DAY - 60)
      await expectKept()
      await accuse()
      await time.increase(60)
      await withdraw()
      const committee = await w.bonds.committeeOf(2)
      const bonds = await Promise.all(w.evidence.operators.map(one => w.bonds.bondOf(committee, one)))
      const { slashed, returned } = BondState
      expect(bonds.map(({ state }) => state)).to.deep.equal([slashed, slashed, slashed, returned])
    })

    it('frees them when its finding is overruled', async () => {
      await decide(GUILTY)
      await expectKept()
      await w.institutions.overrule(w.aepId, WHY)
      await expect(withdraw()).to.emit(w.bonds, 'BondReturned')
    })

    it('frees them when it lapses, and gets no retry', async () => {
      await expectKept()
      await lapse()
      await refusal(open(), 'Hearings_NotLiable')
      await expect(withdraw()).to.emit(w.bonds, 'BondReturned')
    })

    it('frees them after 60 days if nobody ends it', async () => {
      await time.increaseTo(liableUntil + 60 * DAY - 2)
      await expectKept()
      await time.increase(1)
      await expect(withdraw()).to.emit(w.bonds, 'BondReturned')
    })
  })
})
