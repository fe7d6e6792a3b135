import { expect } from 'chai'
import {
  callOf,
  DAY,
  decideAlone,
  deploySuite,
  hash,
  networkHelpers,
  openRail,
  Proposal,
  pass,
  people,
  propose,
  setFee,
  termsOf,
  VOTES,
  Vote,
} from './world.ts'

const { time, loadFixture } = networkHelpers
const REASON = hash('reason')

/** Three of seven members vote, and the quorum is half. Ana has asked for a recovery. */
async function stuck() {
  const suite = await deploySuite()
  const who = await people()
  const silent = [who.dov, who.eve, who.guardian, who.issuer]
  const terms = await termsOf()
  terms.founders.push(...silent.map(({ address }) => address))
  terms.voting.quorumPercent = 50
  const rail = await openRail(suite, terms)
  const { book } = suite
  await book.connect(who.ana).requestRecovery(rail.governor, 'four never vote')
  const [id] = await book.recoveriesOf(rail.governor)
  return {
    ...who,
    suite,
    book,
    rail,
    silent,
    id,
    consent: (timelock = rail.timelock) => book.connect(who.nvm).consent(timelock, id, REASON),
    complete: () => book.completeRecovery(rail.governor),
    /** The members of whom the quorum is half. */
    async counted() {
      await networkHelpers.mine()
      return (2n * (await rail.governor.quorum((await time.latest()) - 1))) / VOTES
    },
  }
}

async function recovered() {
  const w = await stuck()
  await w.consent()
  const defeated = await propose(w.rail, [setFee(w.suite, 1)])
  await pass(w.rail, defeated)
  await time.increase(90 * DAY)
  await w.complete()
  return { ...w, defeated }
}

describe('The recovery of a quorum (INV-RAIL-14)', () => {
  it("needs the NVM's consent, and then 90 days", async () => {
    const w = await loadFixture(stuck)
    await time.increase(59 * DAY)
    await expect(w.complete()).to.be.revertedWithCustomError(w.book, 'Rails_NoRecovery')
    await w.consent()
    const readyAt = (await time.latest()) + 90 * DAY
    expect(await w.counted()).to.equal(7n)
    await time.setNextBlockTimestamp(readyAt - 1)
    await expect(w.complete()).to.be.revertedWithCustomError(w.book, 'Rails_RecoveryNotReady')
    await time.setNextBlockTimestamp(readyAt)
    await w.complete()
    expect(await w.counted()).to.equal(1n)
  })

  it('shows who has answered, and takes no answer after the request has lapsed', async () => {
    const { book, id, ana, ben, rail } = await loadFixture(stuck)
    const { presentVotes, silentVotes } = await book.recoveryOf(id)
    expect([presentVotes, silentVotes]).to.deep.equal([VOTES, 6n * VOTES])
    expect([await book.hasAnswered(id, ana), await book.hasAnswered(id, ben)]).to.deep.equal([true, false])
    await time.increase(60 * DAY)
    await expect(book.connect(ben).confirmPresence(rail.governor)).to.be.revertedWithCustomError(
      book,
      'Rails_NoRecovery',
    )
  })

  it('cannot be started by a stranger, under the name of another rail, or on an old request', async () => {
    const w = await loadFixture(stuck)
    const request = (by: typeof w.ana) => w.book.connect(by).requestRecovery(w.rail.governor, '')
    await expect(request(w.ben)).to.be.revertedWithCustomError(w.book, 'Rails_RecoveryOpen')
    await expect(w.consent((await openRail(w.suite)).timelock)).to.be.revertedWithCustomError(
      w.book,
      'Rails_NotPending',
    )
    await time.increase(60 * DAY)
    await expect(w.consent()).to.be.revertedWithCustomError(w.book, 'Rails_NotPending')
    await expect(request(w.stranger)).to.be.revertedWithCustomError(w.book, 'Rails_NoVotes')
    await expect(request(w.ben)).to.emit(w.book, 'RecoveryRequested')
  })

  it('is cancelled by a proposal that reaches its quorum, and by the NVM', async () => {
    for (const by of ['members', 'NVM']) {
      const w = await loadFixture(stuck)
      await w.consent()
      const { id } = await propose(w.rail, [setFee(w.suite, 1)])
      await time.increase(DAY + 1)
      for (const voter of [w.ana, w.ben, w.cleo]) await w.rail.governor.connect(voter).castVote(id, Vote.for)
      await expect(
        by === 'NVM'
          ? w.book.connect(w.nvm).withdrawConsent(w.rail.timelock, w.id, REASON)
          : w.rail.governor.connect(w.dov).castVote(id, Vote.abstain),
      ).to.emit(w.book, 'RecoveryCancelled')
      await expect(w.consent()).to.be.revertedWithCustomError(w.book, 'Rails_NotPending')
      await time.increase(90 * DAY)
      await expect(w.complete()).to.be.revertedWithCustomError(w.book, 'Rails_NoRecovery')
    }
  })

  it('counts an opponent, counts votes once that are passed on, and ignores strangers', async () => {
    const w = await loadFixture(stuck)
    const { governor, membership } = w.rail
    await w.consent()
    const { id } = await propose(w.rail, [setFee(w.suite, 1)])
    await time.increase(DAY + 1)
    await governor.connect(w.dov).castVote(id, Vote.against)
    await membership.connect(w.dov).delegate(w.stranger)
    for (const one of [w.dov, w.stranger]) await w.book.connect(one).confirmPresence(governor)
    const book = w.book.connect(w.stranger)
    await book.noteBallot(w.eve)
    await book.noteDeparture(governor, w.eve)
    await book.noteQuorum()
    await time.increase(90 * DAY)
    await w.complete()
    expect(await w.counted()).to.equal(2n)
  })

  it('lets the others decide, and changes no earlier vote, no votes and no super quorum', async () => {
    const w = await loadFixture(recovered)
    expect(await w.counted()).to.equal(3n)
    await decideAlone(w.rail, setFee(w.suite, 7))
    expect(await w.book.feeOf(w.rail.timelock, hash('premium'))).to.equal(7n)
    expect(await w.rail.governor.state(w.defeated.id)).to.equal(Proposal.defeated)
    expect(await w.rail.membership.getVotes(w.dov)).to.equal(VOTES)
    expect(await w.rail.governor.superQuorum((await time.latest()) - 1)).to.equal(63_000n)
  })

  it('keeps those who answered in the quorum if a vote token burns the votes of silent members', async () => {
    const { book, rail } = await loadFixture(recovered)
    const now = await time.latest()
    // Three of seven have answered. Another token does not report departures: only its supply falls.
    const bases = [7n, 5n, 4n, 2n].map(members => book.quorumBaseAt(rail.governor, now, members * VOTES))
    expect(await Promise.all(bases)).to.deep.equal([3n, 3n, 3n, 2n].map(members => members * VOTES))
  })

  it('counts members who return or join, and does not subtract the removed twice', async () => {
    const w = await loadFixture(recovered)
    const { governor, membership } = w.rail
    await w.book.connect(w.dov).confirmPresence(governor)
    expect(await w.counted()).to.equal(4n)
    const removals = w.silent.slice(2).map(({ address }) => callOf(membership, 'remove', address, REASON))
    await decideAlone(w.rail, ...removals, callOf(membership, 'admit', w.stranger.address, REASON))
    expect(await w.counted()).to.equal(5n)
  })
})
