import { expect } from 'chai'
import {
  anchor,
  attest,
  CHALLENGE,
  DAY,
  State as Evidence,
  hash,
  networkHelpers,
  type Report,
  roles,
  send,
} from '../evidence/world.ts'
import { announce, inForce, lieOf, packOf, posted, signedBy, succeed } from './world.ts'

const { time } = networkHelpers

// The frozen OperatorBonds drives the registry here: unlike EvidenceBonds, it also opens a closed committee again.
describe('Bonds of operators, as the registry sees them', () => {
  it('void the anchor too, if a report that is anchored contradicts its pack and is not final', async () => {
    const w = await networkHelpers.loadFixture(inForce)
    const { report, truth, claim } = lieOf(w)
    const accuse = (signed: Report, by: readonly number[]) => w.bonds.accuseMisstatement(signedBy(w, signed, by), claim)
    await send(w.registry, attest(w, truth, [0, 1, 2, 3, 4]))
    // one operator that lies about a pack does not void what the others said rightly
    await expect(accuse(report, [6]))
      .to.emit(w.bonds, 'OffenceProved')
      .withArgs(truth.aepRoot, 2n ** 33n + 1n, false)
    expect(await w.registry.stateOf(truth.aepRoot)).to.equal(Evidence.anchored)

    const later = { ...truth, sequence: 2, from: truth.from + 1 }
    const { root, claim: laterClaim } = packOf(later)
    const lie = { ...later, value: 5n, aepRoot: root }
    await send(w.registry, attest(w, lie, [0, 1, 2, 3, 4]))
    await w.bonds.accuseMisstatement(signedBy(w, lie, [0]), laterClaim)
    expect(await w.registry.stateOf(root)).to.equal(Evidence.void)
    expect((await w.bonds.offenceOf(root)).isAnchored).to.equal(true)

    const last = { ...truth, sequence: 3, from: truth.from + 2 }
    const final = packOf(last)
    const lastLie = { ...last, value: 5n, aepRoot: final.root }
    await send(w.registry, attest(w, lastLie, [0, 1, 2, 3, 4]))
    await time.increase(CHALLENGE)
    await w.bonds.accuseMisstatement(signedBy(w, lastLie, [1]), final.claim)
    expect(await w.registry.stateOf(final.root), 'final evidence stays').to.equal(Evidence.final)
    expect((await w.bonds.offenceOf(final.root)).isAnchored).to.equal(true)
  })

  it('stop a committee that lost more than f of them, and time with it, until they are posted again', async () => {
    const w = await networkHelpers.loadFixture(inForce)
    const { report, truth, claim } = lieOf(w)
    const next = { ...w.report, configVersion: 2 }
    const accuse = (by: readonly number[]) => w.bonds.accuseMisstatement(signedBy(w, report, by), claim)
    await accuse([0, 1])
    await send(w.registry, attest(w, next, [0, 1, 2, 3, 4]))
    const before = await w.registry.pausedSeconds()
    await expect(accuse([2]))
      .to.emit(w.registry, 'ConfigurationClosed')
      .withArgs(2, true)
    const stoppedAt = await time.latest()
    const anchorTruth = () => send(w.registry, attest(w, { ...truth, sequence: 2 }, [0, 1, 2, 3, 4]))
    await expect(anchorTruth()).to.be.revertedWithCustomError(w.registry, 'Committee_Closed').withArgs(2)
    await time.increase(400 * DAY)
    await w.bonds.connect(w.payer).post(w.id, w.content[0][1] ?? '')
    expect(Number((await w.registry.pausedSeconds()) - before)).to.equal((await time.latest()) - stoppedAt)
    await anchorTruth()
  })

  it('leave a pause as it was when they are posted again in its course', async () => {
    const w = await networkHelpers.loadFixture(inForce)
    const { report, claim } = lieOf(w)
    const { guardian } = await roles()
    await w.registry.connect(guardian).pause(2 * DAY)
    const until = await w.registry.pausedUntil()
    await w.bonds.accuseMisstatement(signedBy(w, report, [0, 1, 2]), claim)
    await w.bonds.connect(w.payer).post(w.id, w.content[0][0] ?? '')
    expect(await w.registry.pausedUntil()).to.equal(until)
    // a successor that starts while the pause lasts does not end it either
    await w.bonds.accuseMisstatement(signedBy(w, report, [3]), claim)
    await succeed(w, (await time.latest()) + CHALLENGE + DAY)
    expect(await w.registry.pausedUntil()).to.be.greaterThan(until)
  })

  it('do not stop the committee that takes over, and time goes on with it', async () => {
    const w = await networkHelpers.loadFixture(inForce)
    const { report, claim } = lieOf(w)
    await w.bonds.accuseMisstatement(signedBy(w, report, [0, 1, 2]), claim)
    const stoppedAt = await time.latest()
    const activeFrom = stoppedAt + CHALLENGE + DAY
    const { operators } = await succeed(w, activeFrom)
    await time.increaseTo(activeFrom + DAY)
    await anchor({ ...w, operators, quorum: 3 }, { ...w.report, configVersion: 3 })
    expect(await w.registry.pausedSeconds()).to.equal(CHALLENGE + DAY)
    // bonds of the old committee concern nobody any more
    await w.bonds.connect(w.payer).post(w.id, w.content[0][0] ?? '')
    expect(await w.registry.pausedUntil()).to.equal(activeFrom)
  })

  it('missing before a committee starts, stop it when anybody says so', async () => {
    const w = await networkHelpers.loadFixture(posted)
    const activeFrom = (await time.latest()) + CHALLENGE + DAY
    await announce(w, activeFrom)
    const { report, claim } = lieOf(w)
    await w.bonds.accuseMisstatement(signedBy(w, report, [0, 1, 2]), claim)
    await time.increaseTo(activeFrom)
    await anchor(w, { ...w.report, configVersion: 2 })
    await w.bonds.updateCommittee(w.id)
    await expect(
      anchor(w, { ...w.report, configVersion: 2, sequence: 2, aepRoot: hash('b') }),
    ).to.be.revertedWithCustomError(w.registry, 'Committee_Closed')
  })
})
