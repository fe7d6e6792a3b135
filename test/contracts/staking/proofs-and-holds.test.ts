import { expect } from 'chai'
import { addBonds } from '../cover/bonded.ts'
import { deployOnEarlierRegistry } from '../cover/fourth-release.ts'
import { anchorPack, deploy as deployPools, goTo, week } from '../cover/world.ts'
import { CHALLENGE, DAY, ethers, hash, networkHelpers, roles, State } from '../evidence/world.ts'
import { accuse, anchorBy, type Backed, backed, lieBy, postFor, start, statesOf } from './backed-world.ts'
import { ACCUSE, BOND, BondState, signedBy } from './world.ts'

const { time } = networkHelpers
const WHY = hash('two other gauges disagree')
const QUORUM = [0, 1, 2, 3, 4]

describe('A committee that lies', () => {
  let w: Backed
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(backed)
  })

  async function add(feed = 'feed', committee = w.committee) {
    const lie = lieBy(w, committee, { feedId: hash(feed) })
    await anchorBy(w, lie.report, committee)
    return { ...lie, aepId: lie.report.aepRoot }
  }
  const states = (...packs: { aepId: string }[]) => Promise.all(packs.map(({ aepId }) => w.registry.stateOf(aepId)))
  const rotate = async () => start(w, await postFor(w, w.operators, w.quorum, 2))
  const operator = (seat: number) => w.operators[seat]?.address ?? ''

  async function hold(seat: number) {
    await networkHelpers.setBalance(operator(seat), 10n ** 20n)
    return w.bonds.connect(await ethers.getImpersonatedSigner(operator(seat))).holdCommittee(2, WHY)
  }

  it('INV-EV-25: loses the false pack and its open ones, also after a rotation; final packs and the successor’s stay', async () => {
    const [lie, final] = [await add(), await add()]
    await time.increase(CHALLENGE)
    const open = await add('another feed')
    await hold(6)
    const successors = await add('feed', await rotate())
    await expect(accuse(w, lie, QUORUM))
      .to.emit(w.registry, 'AepMarkedFalse')
      .withArgs(lie.aepId, 2)
    await time.increase(CHALLENGE)
    expect(await states(lie, open, final, successors)).to.deep.equal([State.void, State.void, State.final, State.final])
    await expect(w.bonds.dismissHold(2, operator(6), true, WHY)).to.be.revertedWithCustomError(
      w.registry,
      'Evidence_Discredited',
    )
  })

  it('is stopped by the decision that it was at fault, before anybody has its signatures', async () => {
    const { disputer, adjudicator } = await roles()
    const [lie, other] = [await add(), await add('another feed')]
    await w.registry.connect(disputer).dispute(lie.aepId, WHY)
    await w.registry.connect(adjudicator).voidDisputed(lie.aepId, WHY)
    expect(await states(other)).to.deep.equal([State.anchored])
    await w.bonds.connect(adjudicator).declareCulpable(lie.aepId, WHY)
    expect(await states(other)).to.deep.equal([State.void])
    await expect(add()).to.be.revertedWithCustomError(w.registry, 'Committee_Closed')
    await w.bonds.accuseCulpable(signedBy(w, lie.report, QUORUM))
    expect([await w.bonds.falseBy(lie.aepId), await w.registry.falseCount()]).to.deep.equal([2n, 1n])
  })

  it('INV-EV-28: loses a pack that a ruling upheld: with its open packs during a hold, and by a decision otherwise', async () => {
    const { disputer, adjudicator } = await roles()
    const [early, held, proved] = [await add(), await add('second feed'), await add('third feed')]
    const uphold = ({ aepId }: { aepId: string }) => w.registry.connect(adjudicator).rule(aepId, true, WHY)
    const declare = () => w.bonds.connect(adjudicator).declareCulpable(early.aepId, WHY)
    for (const { aepId } of [early, held]) await w.registry.connect(disputer).disputeBriefly(aepId, WHY)
    await uphold(early)
    await hold(6)
    await uphold(held)
    await time.increase(3 * DAY)
    expect(await states(early, held)).to.deep.equal([State.upheld, State.disputed])
    await expect(declare()).to.be.revertedWithCustomError(w.bonds, 'Bonds_NotVoid')
    await accuse(w, proved, QUORUM)
    expect(await states(early, held)).to.deep.equal([State.upheld, State.void])
    await declare()
    expect(await states(early)).to.deep.equal([State.void])
  })

  it('INV-ST-27: keeps its bonds while it holds its last pack in turn, and for the time to accuse', async () => {
    const next = await postFor(w, w.operators, w.quorum, 2)
    const endsAt = (await time.latest()) + CHALLENGE + DAY
    await w.bonds.connect((await roles()).curator).announce(...next.content, endsAt)
    await time.increaseTo(endsAt - 60)
    const lie = await add()
    const finalAt = async () => Number((await w.registry.anchorOf(lie.aepId))[0].finalAt)
    for (const seat of QUORUM) {
      await time.increaseTo((await finalAt()) - 60)
      await hold(seat)
    }
    const freeAt = (await finalAt()) + ACCUSE
    expect(freeAt).to.be.above(endsAt + 100 * DAY)
    await time.increaseTo(await finalAt())
    await hold(5) // it reaches no pack
    expect(await w.bonds.freeAt(2)).to.equal(freeAt)
    await time.increaseTo(freeAt - 60)
    const withdraw = async () => w.bonds.withdraw(await w.bonds.committeeOf(2), operator(6))
    await expect(withdraw()).to.be.revertedWithCustomError(w.bonds, 'Bonds_NotFree')
    await expect(w.bonds.divide(2), 'INV-ST-19').to.be.revertedWithCustomError(w.bonds, 'Harm_NotClosed')
    await expect(accuse(w, lie, QUORUM)).to.emit(w.bonds, 'BondSlashed')
    await time.increaseTo(freeAt)
    await expect(withdraw()).to.emit(w.bonds, 'BondReturned')
  })

  it('INV-ST-27: keeps no bond by holds once it is closed, and its packs are final', async () => {
    const committee = await w.bonds.committeeOf(2)
    const { payer } = await w.bonds.bondOf(committee, operator(0))
    await w.bonds.connect(await ethers.getSigner(payer)).giveNotice(committee, operator(0))
    await time.increase(180 * DAY)
    await w.bonds.close(2)
    const freeAt = await w.bonds.freeAt(2)
    await time.increaseTo(freeAt - 60n)
    await hold(0)
    expect(await w.bonds.freeAt(2)).to.equal(freeAt)
  })

  it('keeps its bonds for seven days after a fault that is declared in the last minute', async () => {
    const { disputer, adjudicator } = await roles()
    const lie = await add()
    await w.registry.connect(disputer).dispute(lie.aepId, WHY)
    await rotate()
    await time.increaseTo((await w.bonds.freeAt(2)) - 60n)
    await w.bonds.connect(adjudicator).declareCulpable(lie.aepId, WHY)
    await time.increase(7 * DAY - 60)
    await expect(w.bonds.accuseCulpable(signedBy(w, lie.report, QUORUM))).to.emit(w.bonds, 'BondSlashed')
  })

  it('keeps its final packs once its bonds are free', async () => {
    const lie = await add()
    await rotate()
    await time.increaseTo(await w.bonds.freeAt(2))
    await w.bonds.declareFalse(lie.aepId, WHY)
    expect(await states(lie)).to.deep.equal([State.final])
  })

  it('loses its open packs with more than f bonds, and not with fewer', async () => {
    const [open, unanchored] = [await add(), lieBy(w)]
    await accuse(w, unanchored, [0, 1])
    expect(await states(open)).to.deep.equal([State.anchored])
    await accuse(w, unanchored, [2])
    expect(await states(open)).to.deep.equal([State.void])
  })

  it('loses its open packs to anybody who closes it, if its bonds were lost before it started', async () => {
    const next = { ...(await postFor(w, w.operators, w.quorum, 2)), configVersion: 3 }
    const activeFrom = (await time.latest()) + CHALLENGE + DAY
    await w.bonds.connect((await roles()).curator).announce(...next.content, activeFrom)
    await accuse(w, lieBy(w, next), QUORUM, next)
    await time.increaseTo(activeFrom)
    const open = await add('feed', next)
    expect(await states(open)).to.deep.equal([State.anchored])
    await w.bonds.connect(w.friend).close(3)
    expect(await states(open)).to.deep.equal([State.void])
  })

  it('has no false round served, recorded or not', async () => {
    const specification = '{"datasetVersion":"1","decimals":1,"model":"rain-sum"}'
    const words = ethers.toUtf8Bytes(specification)
    const rounds = await ethers.deployContract('IndexRounds', [w.registry, words, 90 * DAY, 3, false, 'Rain, mm'])
    const lie = await add(specification)
    await time.increase(CHALLENGE)
    await rounds.record(lie.aepId)
    await accuse(w, lie, QUORUM)
    await expect(rounds.latestRoundData()).to.be.revertedWithCustomError(rounds, 'Rounds_Flawed')
    await expect(rounds.getRoundData(lie.report.sequence)).to.be.revertedWithCustomError(rounds, 'Rounds_Flawed')
    const successor = await rotate()
    const { truth } = lieBy(w, successor, { feedId: hash(specification), to: lie.report.to - 1 })
    await anchorBy(w, truth, successor)
    await time.increase(CHALLENGE)
    await rounds.record(truth.aepRoot)
    expect((await rounds.latestRoundData())[1]).to.equal(640n)
  })

  it('has no false round served or listed by a FeedAggregator', async () => {
    const specification = '{"datasetVersion":"1","decimals":1,"model":"rain-sum"}'
    const words = ethers.toUtf8Bytes(specification)
    const feed = await ethers.deployContract('FeedAggregator', [
      w.registry,
      words,
      1,
      365 * DAY,
      90 * DAY,
      3,
      false,
      'Rain, mm',
    ])
    const lie = await add(specification)
    await time.increase(CHALLENGE)
    await feed.record(lie.aepId)
    const falseId = await feed.latestRound()
    await accuse(w, lie, QUORUM)
    await expect(feed.latestAnswer()).to.be.revertedWithCustomError(feed, 'Rounds_Flawed')
    const successor = await rotate()
    const { truth } = lieBy(w, successor, {
      feedId: hash(specification),
      to: lie.report.to,
      sequence: lie.report.sequence + 1,
    })
    await anchorBy(w, truth, successor)
    await time.increase(CHALLENGE)
    await feed.record(truth.aepRoot)
    expect([await feed.latestAnswer(), (await feed.recentRounds(9)).length]).to.deep.equal([640n, 1])
    await expect(feed.getRoundData(falseId)).to.be.revertedWithCustomError(feed, 'Rounds_UnknownRound')
  })

  describe('INV-EV-24: an operator’s hold', () => {
    it('keeps the packs of all feeds open for 14 days and a challenge window, once', async () => {
      const before = await add()
      await hold(6)
      const finalAt = (await time.latest()) + 14 * DAY + CHALLENGE
      const heldUntil = finalAt - CHALLENGE
      expect(await w.registry.committeeHolds(2)).to.deep.equal([[operator(6), heldUntil - 14 * DAY, heldUntil]])
      const after = await add('another feed')
      await time.increaseTo(finalAt - 1)
      expect(await states(before, after)).to.deep.equal([State.anchored, State.anchored])
      await time.increase(1)
      expect(await states(before, after)).to.deep.equal([State.final, State.final])
      await expect(hold(6)).to.be.revertedWithCustomError(w.registry, 'Evidence_AlreadyHeld')
    })

    it('is not used up or lifted with that of a liar', async () => {
      const lie = await add()
      await hold(0)
      await hold(6)
      await w.bonds.dismissHold(2, operator(0), false, WHY)
      await time.increase(10 * DAY)
      expect(await states(lie)).to.deep.equal([State.anchored])
      expect(await statesOf(w)).not.to.include(Number(BondState.slashed))
    })

    it('needs a seat, and a bond to lose', async () => {
      await expect(w.bonds.holdCommittee(2, WHY)).to.be.revertedWithCustomError(w.bonds, 'Bonds_NotPosted')
      await accuse(w, lieBy(w), [0])
      await expect(hold(0)).to.be.revertedWithCustomError(w.bonds, 'Bonds_NotPosted')
    })

    it('ends with a dismissal, which can give its whole bond to the commons, and no other', async () => {
      const pack = await add()
      await hold(0)
      await expect(w.bonds.connect(w.friend).dismissHold(2, operator(0), true, WHY)).to.be.revertedWithCustomError(
        w.bonds,
        'AccessManagedUnauthorized',
      )
      await expect(w.bonds.dismissHold(2, operator(1), true, WHY)).to.be.revertedWithCustomError(
        w.registry,
        'Evidence_NotHeld',
      )
      await w.bonds.dismissHold(2, operator(0), true, WHY)
      await w.bonds.dismissHold(2, operator(0), true, WHY)
      await time.increase(CHALLENGE)
      expect(await states(pack)).to.deep.equal([State.final])
      await rotate()
      await time.increaseTo(await w.bonds.closesAt(2))
      await w.bonds.divide(2)
      await expect(w.bonds.payCommons(2)).to.changeTokenBalance(ethers, w.token, w.commons, BOND)
    })
  })
})

describe('Bonds that came later than their registry', () => {
  it('void no pack of a committee without bonds', async () => {
    const w = await deployPools()
    await goTo(week(w).to)
    const aepId = await anchorPack(w, 100n, week(w))
    const { bonds } = await addBonds(w)
    await bonds.declareFalse(aepId, WHY)
    expect(await w.registry.stateOf(aepId)).to.equal(State.final)
  })

  it('refuse holds that the registry lacks, and still declare a fault', async () => {
    const w = await deployOnEarlierRegistry()
    const { disputer, adjudicator } = await roles()
    await goTo(week(w).to)
    const aepId = await anchorPack(w, 100n, week(w))
    for (const call of [
      () => w.bonds.declareFalse(aepId, WHY),
      () => w.bonds.holdCommittee(2, WHY),
      () => w.bonds.dismissHold(2, disputer, false, WHY),
    ])
      await expect(call()).to.be.revertedWithCustomError(w.bonds, 'Bonds_NoHolds')
    await w.registry.connect(disputer).dispute(aepId, WHY)
    await w.registry.connect(adjudicator).rule(aepId, false, WHY)
    await w.bonds.connect(adjudicator).declareCulpable(aepId, WHY)
    expect(await w.bonds.isCulpable(aepId)).to.equal(true)
  })
})
