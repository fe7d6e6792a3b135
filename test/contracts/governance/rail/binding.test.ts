/** No member can undo a vote or lock the treasury. The invariant tests of test/solidity/governance try the same in any order. */
import { expect } from 'chai'
import { BUDGET, freshCity, lastRound, openRoundCall, roundTerms } from './city-world.ts'
import {
  callOf,
  consent,
  DAY,
  decide,
  decideAlone,
  deploySuite,
  ethers,
  hash,
  networkHelpers,
  openRail,
  Proposal,
  passAndQueue,
  pay,
  people,
  propose,
  type Rail,
  setFee,
  termsOf,
  VOTES,
  Vote,
} from './world.ts'

const { time, loadFixture } = networkHelpers
/** This is the variant of a round whose match a teller posts. */
const POSTED = 4

const beginVote = async ({ governor }: Rail, id: bigint) => time.increaseTo((await governor.proposalSnapshot(id)) + 1n)

async function railWith(voting: object, founders?: string[]) {
  const suite = await loadFixture(deploySuite)
  const terms = await termsOf(founders && { founders })
  Object.assign(terms.voting, voting)
  return { suite, rail: await openRail(suite, terms), ...(await people()) }
}

describe('INV-RAIL-15: a proposer in a rail without a guardian', () => {
  it('can cancel up to the last second before the vote, and in no later state', async () => {
    const { suite, rail, ana, ben, cleo } = await railWith({})
    const governor = rail.governor.connect(ana)
    const early = await propose(rail, [setFee(suite, 1)], 'early')
    await time.setNextBlockTimestamp(await governor.proposalSnapshot(early.id))
    await expect(governor.cancel(...early.action)).to.emit(governor, 'ProposalCanceled')

    const { id, action } = await propose(rail, [setFee(suite, 1)], 'late')
    async function expectKept(state: bigint) {
      await expect(governor.cancel(...action))
        .to.be.revertedWithCustomError(governor, 'GovernorUnableToCancel')
        .withArgs(id, ana.address)
      expect(await governor.state(id)).to.equal(state)
    }
    await time.setNextBlockTimestamp((await governor.proposalSnapshot(id)) + 1n)
    await networkHelpers.mine()
    await expectKept(Proposal.active)
    for (const voter of [ben, cleo]) await governor.connect(voter).castVote(id, Vote.for)
    await time.increaseTo((await governor.proposalDeadline(id)) + 1n)
    await expectKept(Proposal.succeeded)
    await governor.queue(...action)
    await expectKept(Proposal.queued)
  })

  it('cannot, as the teller of a round, cancel the void of its own false post', async () => {
    const city = await freshCity()
    const { rails: suite, rail } = city
    const { ana: teller, ben, cleo, dov: friend, eve: reviewer } = await people()
    const results = await ethers.deployContract('TellerResults', [teller, rail.timelock, 14 * DAY, 23 * DAY])
    const terms = { variant: POSTED, results: results.target, postedParameter: 10_000n, reviewer: reviewer.address }
    const { reviewUntil } = await roundTerms(city)
    await decideAlone(rail, await openRoundCall(city, BUDGET, { ...terms, reviewUntil }))
    const round = await lastRound(city)
    await round.connect(friend).applyAsProject(hash('dossier'), '')
    await round.connect(reviewer).review(friend, hash('dossier'), true, hash('accepted'))
    await time.increaseTo(reviewUntil)
    await results.connect(teller).post(round, [BUDGET])
    const [root, , finalAt] = await results.postOf(round)

    const voiding = await propose(rail, [callOf(results, 'voidPost', round.target, root, hash('false'))])
    await beginVote(rail, voiding.id)
    for (const voter of [ben, cleo]) await rail.governor.connect(voter).castVote(voiding.id, Vote.for)
    await time.increaseTo((await rail.governor.proposalDeadline(voiding.id)) + 1n)
    await rail.governor.queue(...voiding.action)
    await time.increase(12 * DAY)
    await expect(rail.governor.connect(teller).cancel(...voiding.action)).to.be.revertedWithCustomError(
      rail.governor,
      'GovernorUnableToCancel',
    )
    await consent(suite, rail, voiding)
    await expect(rail.governor.execute(...voiding.action)).to.emit(results, 'ResultVoided')
    await time.increaseTo(finalAt)
    await expect(round.adoptResult()).to.be.revert(ethers)
  })
})

describe('INV-RAIL-15: a proposal that the super quorum has passed', () => {
  const split = (against: bigint, inFavour: bigint, abstain: bigint) =>
    ethers.solidityPacked(['uint128', 'uint128', 'uint128'], [against, inFavour, abstain])

  /** One of four members passes it, so the other three could outvote her. */
  async function passedEarly() {
    const { ana, ben, cleo, dov } = await people()
    const founders = [ana, ben, cleo, dov].map(({ address }) => address)
    const w = await railWith({ quorumPercent: 25, superQuorumPercent: 25 }, founders)
    const proposed = await propose(w.rail, [setFee(w.suite, 1)])
    await beginVote(w.rail, proposed.id)
    await w.rail.governor.connect(ana).castVote(proposed.id, Vote.for)
    return { ...w, ...proposed, governor: w.rail.governor }
  }

  it('refuses each vote with a part against', async () => {
    const { governor, id, ben } = await passedEarly()
    const asBen = governor.connect(ben)
    for (const vote of [
      () => asBen.castVote(id, Vote.against),
      () => asBen.castVoteWithReasonAndParams(id, Vote.fractional, '', split(1n, VOTES - 1n, 0n)),
    ])
      await expect(vote())
        .to.be.revertedWithCustomError(governor, 'GovernorUnexpectedProposalState')
        .withArgs(id, Proposal.succeeded, ethers.toBeHex(2, 32))
  })

  it('takes other votes until it is queued, and keeps its deadline', async () => {
    const { governor, id, action, ben, cleo, dov } = await passedEarly()
    const deadline = await governor.proposalDeadline(id)
    await governor.connect(ben).castVoteWithReasonAndParams(id, Vote.fractional, '', split(0n, 1n, 2n))
    await time.increaseTo(deadline - 100n)
    await governor.connect(cleo).castVote(id, Vote.abstain)
    expect(await governor.proposalVotes(id)).to.deep.equal([0n, VOTES + 1n, VOTES + 2n])
    expect([await governor.state(id), await governor.proposalDeadline(id)]).to.deep.equal([
      Proposal.succeeded,
      deadline,
    ])
    await governor.queue(...action)
    await expect(governor.connect(dov).castVote(id, Vote.for))
      .to.be.revertedWithCustomError(governor, 'GovernorUnexpectedProposalState')
      .withArgs(id, Proposal.queued, ethers.toBeHex(2, 32))
  })
})

describe('The deadline of a vote', () => {
  /** Two of three make the quorum. @param secondsLeft at each of the three votes; the extension is a day */
  async function readExtension(secondsLeft: readonly number[]): Promise<number> {
    const { suite, rail, ana, ben, cleo } = await railWith({ superQuorumPercent: 100 })
    const { id } = await propose(rail, [setFee(suite, 1)])
    const deadline = await rail.governor.proposalDeadline(id)
    for (const [n, voter] of [ana, ben, cleo].entries()) {
      await time.setNextBlockTimestamp(deadline - BigInt(secondsLeft[n] ?? 0))
      await rail.governor.connect(voter).castVote(id, Vote.abstain)
    }
    return Number((await rail.governor.proposalDeadline(id)) - deadline)
  }

  it('moves only with the vote that reaches the quorum, and only in the last day', async () => {
    expect(await readExtension([2 * DAY, DAY, 10])).to.equal(0)
    expect(await readExtension([2 * DAY, DAY - 1, 10])).to.equal(1)
    expect(await readExtension([30, 20, 10])).to.equal(DAY - 20)
  })

  it('moves with a late first vote where the quorum would round to zero, so that the others can answer', async () => {
    const suite = await loadFixture(deploySuite)
    const { ana, ben } = await people()
    const token = await ethers.deployContract('TestVotes', [false])
    for (const [holder, votes] of [
      [ana, 1],
      [ben, 8],
    ] as const) {
      await token.mint(holder, votes)
      await token.connect(holder).delegate(holder)
    }
    const terms = await termsOf({ votes: await token.getAddress() })
    terms.voting.quorumPercent = 10
    const rail = await openRail(suite, terms)
    const { governor } = rail
    const { id } = await propose(rail, [setFee(suite, 1)])
    const deadline = await governor.proposalDeadline(id)
    await time.setNextBlockTimestamp(deadline)
    await governor.connect(ana).castVote(id, Vote.for)
    expect(await governor.proposalDeadline(id)).to.equal(deadline + BigInt(DAY))
    expect(await governor.quorum(await governor.proposalSnapshot(id))).to.equal(1n)
    await governor.connect(ben).castVote(id, Vote.against)
    await time.increase(DAY)
    expect(await governor.state(id)).to.equal(Proposal.defeated)
  })
})

describe('INV-RAIL-16: the votes that a proposer needs', () => {
  it('fall with the quorum, so that a resignation does not lock the treasury', async () => {
    const { suite, rail, ana, ben, cleo } = await railWith({
      proposalThreshold: 3n * VOTES,
      quorumPercent: 100,
      superQuorumPercent: 100,
    })
    const { governor, membership, treasury } = rail
    await suite.stablecoin.mint(treasury, 5_000n)
    expect(await governor.proposalThreshold()).to.equal(3n * VOTES)
    await membership.connect(cleo).resign()
    await expect(propose(rail, [setFee(suite, 1)]))
      .to.be.revertedWithCustomError(governor, 'GovernorInsufficientProposerVotes')
      .withArgs(ana.address, VOTES, 2n * VOTES)

    await membership.connect(ben).delegate(ana)
    await decide(suite, rail, [pay(rail, suite.stablecoin, ben.address, 5_000n)])
    expect(await suite.stablecoin.balanceOf(ben)).to.equal(5_000n)
    expect(await governor.configuredProposalThreshold()).to.equal(3n * VOTES)
  })

  it('stay below the quorum as they were set, and are never none if some were set', async () => {
    const { suite, rail } = await railWith({ proposalThreshold: 7n })
    expect(await rail.governor.proposalThreshold(), 'in the second of the opening').to.equal(1n)
    await passAndQueue(rail, [setFee(suite, 1)])
    expect(await rail.governor.proposalThreshold()).to.equal(7n)
  })
})
