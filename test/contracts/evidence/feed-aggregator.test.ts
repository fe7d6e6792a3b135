import { expect } from 'chai'
import { recordGas } from '../gas/ledger.ts'
import { anchor, CHALLENGE, DAY, deploy, ethers, HOUR, hash, networkHelpers, type Report, roles } from './world.ts'

const { time, loadFixture } = networkHelpers
const MAX_AGE = 30 * DAY
const WORDS = ethers.toUtf8Bytes('{"datasetVersion":"1","decimals":1,"model":"price"}')

const OTHER_WINDOW = 4

const idOf = ({ to, sequence }: Report) => BigInt(to) * 2n ** 46n + 2n ** 14n * BigInt(sequence)
const roundOf = (report: Report) => [idOf(report), report.value, BigInt(report.from), BigInt(report.to), idOf(report)]

/** Days 0, 2 and 1 are final, and were anchored in that order. */
async function world() {
  const base = await deploy(4)
  const start = (await time.latest()) - 5 * DAY
  let sequence = 0
  const day = (n: number, value: bigint, more: Partial<Report> = {}): Report => ({
    ...base.report,
    feedId: ethers.keccak256(WORDS),
    from: start + n * DAY,
    to: start + (n + 1) * DAY,
    sequence: ++sequence,
    aepRoot: hash(`pack ${sequence}`),
    value,
    ...more,
  })
  const [first, third, second] = [day(0, 100n), day(2, -376n), day(1, 110n)]
  for (const report of [first, third, second]) await anchor(base, report)
  await time.increase(CHALLENGE)
  const open = (min = DAY, max = min) =>
    ethers.deployContract('FeedAggregator', [base.registry, WORDS, min, max, MAX_AGE, 3, false, 'Price'])
  const { disputer, adjudicator } = await roles()
  const holds = ['holdCommittee', 'liftHold'].map(name => base.registry.interface.getFunction(name).selector)
  await base.authority.setTargetFunctionRole(base.registry, holds, 77)
  await base.authority.grantRole(77, disputer, 0)
  const dispute = ({ aepRoot }: Report) => base.registry.connect(disputer).dispute(aepRoot, ethers.ZeroHash)
  const rule = ({ aepRoot }: Report, isUpheld: boolean) =>
    base.registry.connect(adjudicator).rule(aepRoot, isUpheld, ethers.ZeroHash)
  const hold = (n = 0) => base.registry.connect(disputer).holdCommittee(1, base.operators[n].address)
  const lift = (n = 0) => base.registry.connect(disputer).liftHold(1, base.operators[n].address)
  return { ...base, day, open, dispute, rule, hold, lift, first, second, third }
}

describe('FeedAggregator (INV-EV-16)', () => {
  it('has round IDs that rise with time, in whatever order periods are anchored and recorded', async () => {
    const w = await loadFixture(world)
    const { first, second, third } = w
    await anchor(w, w.day(3, 1n)) // hides them from the registry's latest
    for (const order of [
      [first, third, second],
      [third, second, first],
      [second, first, third],
    ]) {
      const feed = await w.open()
      for (const { aepRoot } of order) await feed.record(aepRoot)
      const [latest] = await feed.latestRoundData()
      const before = await feed.getRoundData(latest - 1n)
      const oldest = await feed.getRoundData(before[0] - 1n)
      expect([await feed.latestRoundData(), before, oldest]).to.deep.equal([third, second, first].map(roundOf))
      await expect(feed.getRoundData(oldest[0] - 1n)).to.be.revertedWithCustomError(feed, 'Rounds_UnknownRound')
      const listed = await feed.recentRounds(9)
      expect(listed.map(({ aepId }) => aepId)).to.deep.equal([third, second, first].map(({ aepRoot }) => aepRoot))
      expect([(await feed.recentRounds(2)).length, await feed.roundCount()]).to.deep.equal([2, 3n])
    }
  })

  it("answers Chainlink's older functions, and reverts in them when the value is too old", async () => {
    const { open, second, third } = await loadFixture(world)
    const feed = await open()
    const reader = await ethers.deployContract('PriceReader', [feed])
    await expect(feed.record(second.aepRoot), 'it is not the answer').to.not.emit(feed, 'AnswerUpdated')
    // The registry's latest needs no recording.
    expect([await reader.price(), await reader.change()]).to.deep.equal([-376n, -486n])
    expect([await feed.latestRound(), await feed.latestTimestamp()]).to.deep.equal([idOf(third), BigInt(third.to)])
    await time.increaseTo(third.to + MAX_AGE + 1)
    for (const read of [feed.latestAnswer, feed.latestRound, feed.latestTimestamp])
      await expect(read()).to.be.revertedWithCustomError(feed, 'Rounds_Stale')
    expect([await feed.getAnswer(idOf(second)), await feed.getTimestamp(idOf(second))]).to.deep.equal([
      110n,
      BigInt(second.to),
    ])
    for (const unknown of [0n, BigInt(second.sequence), 2n ** 256n - 1n])
      await expect(feed.getAnswer(unknown)).to.be.revertedWithCustomError(feed, 'Rounds_UnknownRound')
  })

  it('answers with a registered anchor from the second in which it is final, and never before or if it is void', async () => {
    const w = await loadFixture(world)
    const feed = await w.open()
    await feed.record(w.third.aepRoot)
    const [open, voided, weak] = [w.day(3, 7n), w.day(4, 8n), w.day(4, 9n, { eql: 2 })]
    for (const report of [open, voided, weak]) await anchor(w, report)
    for (const { aepRoot } of [open, voided]) await feed.register(aepRoot)
    await expect(feed.register(open.aepRoot)).to.be.revertedWithCustomError(feed, 'Rounds_AlreadyRecorded')
    const { disputer, adjudicator } = await roles()
    await w.registry.connect(disputer).dispute(voided.aepRoot, ethers.ZeroHash)
    expect([await feed.latestAnswer(), (await feed.recentRounds(9)).length]).to.deep.equal([-376n, 1])
    await expect(feed.getRoundData(idOf(open))).to.be.revertedWithCustomError(feed, 'Rounds_UnknownRound')
    await w.registry.connect(adjudicator).rule(voided.aepRoot, false, ethers.ZeroHash)
    for (const { aepRoot } of [voided, weak])
      await expect(feed.register(aepRoot)).to.be.revertedWithCustomError(feed, 'Rounds_Flawed')
    await time.increase(CHALLENGE)
    expect([await feed.latestRoundData(), await feed.roundCount()]).to.deep.equal([roundOf(open), 1n])
    await expect(feed.record(open.aepRoot)).to.emit(feed, 'AnswerUpdated').withArgs(7, idOf(open), open.to)
  })

  it("never gives another period's value for the ID of a revised round, and walks back past a revision", async () => {
    const w = await loadFixture(world)
    const feed = await w.open()
    await feed.record(w.third.aepRoot)
    const [original, revision] = [w.day(3, 7n), w.day(3, 8n)]
    expect(revision.sequence).to.equal(original.sequence + 1)
    await anchor(w, original)
    await time.increase(CHALLENGE)
    expect(await feed.latestRound()).to.equal(idOf(original))
    await anchor(w, revision)
    await feed.register(revision.aepRoot)
    await expect(feed.getAnswer(idOf(original))).to.be.revertedWithCustomError(feed, 'Rounds_UnknownRound')
    await feed.record(original.aepRoot)
    await time.increase(CHALLENGE)
    expect([await feed.getAnswer(idOf(original)), await feed.latestAnswer()]).to.deep.equal([7n, 8n])
    expect(await feed.getRoundData(idOf(revision) - 1n)).to.deep.equal(roundOf(w.third))
  })

  it('describes itself, with the decimals of its specification', async () => {
    const { open, registry, third } = await loadFixture(world)
    const feed = await open()
    expect([await feed.description(), await feed.decimals(), await feed.version()]).to.deep.equal(['Price', 1n, 4n])
    expect(await feed.getRoundData(idOf(third))).to.deep.equal(roundOf(third))
    for (const words of ['{}', '{"a":1,"decimals":12,"b":1}'])
      await expect(
        ethers.deployContract('FeedAggregator', [registry, ethers.toUtf8Bytes(words), 1, 1, 1, 1, true, '']),
      ).to.be.revertedWithCustomError(feed, 'Rounds_NoDecimals')
  })

  it('lets a stranger record nothing twice, and nothing open, weak, provisional, void or of another feed', async () => {
    const w = await loadFixture(world)
    const feed = await w.open()
    await feed.record(w.third.aepRoot)
    await expect(feed.record(w.first.aepRoot)).to.not.emit(feed, 'AnswerUpdated')
    await expect(feed.record(w.third.aepRoot)).to.be.revertedWithCustomError(feed, 'Rounds_AlreadyRecorded')
    const [weak, early, voided] = [w.day(3, 1n, { eql: 2 }), w.day(4, 2n, { flags: 1 }), w.day(5, 3n)]
    const other = w.day(3, 4n, { feedId: hash('other') })
    for (const report of [weak, early, voided, other]) await anchor(w, report)
    const { disputer, adjudicator } = await roles()
    await w.registry.connect(disputer).dispute(voided.aepRoot, ethers.ZeroHash)
    await w.registry.connect(adjudicator).rule(voided.aepRoot, false, ethers.ZeroHash)
    await time.increase(2 * CHALLENGE)
    const open = w.day(6, 5n)
    await anchor(w, open)
    for (const { aepRoot } of [weak, early, voided, open])
      await expect(feed.record(aepRoot)).to.be.revertedWithCustomError(feed, 'Rounds_Flawed')
    await expect(feed.record(other.aepRoot)).to.be.revertedWithCustomError(feed, 'Rounds_OtherFeed')
    await expect(feed.getRoundData(idOf(open))).to.be.revertedWithCustomError(feed, 'Rounds_Flawed')
    expect(await feed.latestAnswer()).to.equal(-376n)
  })
})

describe('FeedAggregator answers only for its windows (INV-EV-29)', () => {
  it("gives a day's value when the same feed is measured for a cover of 90 days", async () => {
    const w = await loadFixture(world)
    const [feed, unkept] = [await w.open(), await w.open()]
    const day = w.day(3, 55n)
    const season = w.day(3, 6_120n, { from: day.to - 90 * DAY })
    for (const report of [day, season]) await anchor(w, report)
    await feed.register(day.aepRoot)
    const expectRefusal = (call: Promise<unknown>) =>
      expect(call).to.be.revertedWithCustomError(feed, 'Rounds_Flawed').withArgs(idOf(season), OTHER_WINDOW)
    await expectRefusal(feed.register(season.aepRoot))
    await time.increase(CHALLENGE)
    expect(await feed.latestRoundData()).to.deep.equal(roundOf(day))
    await expectRefusal(feed.record(season.aepRoot))
    await expectRefusal(feed.getRoundData(idOf(season)))
    await expectRefusal(unkept.latestAnswer())
    await expect(feed.getRoundData(idOf(season) - 1n)).to.be.revertedWithCustomError(feed, 'Rounds_UnknownRound')
    await expect(feed.record(day.aepRoot)).to.emit(feed, 'AnswerUpdated').withArgs(55, idOf(day), day.to)
  })

  it('takes its shortest and its longest window, and not a second less or more', async () => {
    const w = await loadFixture(world)
    const feed = await w.open(28 * DAY, 31 * DAY)
    const taken = []
    for (const length of [28 * DAY - 1, 28 * DAY, 31 * DAY, 31 * DAY + 1]) {
      const report = w.day(3, 1n, { from: w.third.to + DAY - length })
      await anchor(w, report)
      taken.push(await feed.register(report.aepRoot).then(Boolean, () => false))
    }
    expect(taken).to.deep.equal([false, true, true, false])
    expect([await feed.minWindowSeconds(), await feed.maxWindowSeconds()]).to.deep.equal([28 * DAY, 31 * DAY])
    for (const limits of [
      [0, DAY],
      [DAY + 1, DAY],
    ])
      await expect(w.open(...limits))
        .to.be.revertedWithCustomError(feed, 'Rounds_BadWindowLimits')
        .withArgs(...limits)
  })
})

describe('FeedAggregator gives no period twice (INV-EV-30)', () => {
  it('reverts when a contract counts down past the round before a revision, and lets it walk back', async () => {
    const w = await loadFixture(world)
    const feed = await w.open()
    const [original, revision] = [w.day(3, 400n), w.day(3, 410n, { flags: 2 })]
    for (const report of [original, revision]) await anchor(w, report)
    for (const { aepRoot } of [w.first, w.second, w.third, original, revision]) await feed.register(aepRoot)
    await time.increase(CHALLENGE)
    const id = await feed.latestRound()
    const counted = [0n, 1n, 2n, 3n, 4n, 5n, 256n, 16_383n].map(back => feed.getAnswer(id - back).catch(() => null))
    expect(await Promise.all(counted)).to.deep.equal([410n, -376n, null, null, null, null, null, null])
    expect(id - idOf(original)).to.equal(16_384n)
    const walked = [await feed.latestRoundData()]
    while (walked.length < 4) walked.push(await feed.getRoundData(walked.at(-1)[0] - 1n))
    expect(walked).to.deep.equal([revision, w.third, w.second, w.first].map(roundOf))
  })
})

describe('FeedAggregator skips a round only in its first challenge window (INV-EV-31)', () => {
  /** Day 2 is recorded, and day 3 is open. `hide` anchors weak evidence of a later day, so that only the list has day 3. */
  async function withOpenDay() {
    const w = await loadFixture(world)
    const feed = await w.open()
    await feed.record(w.third.aepRoot)
    const open = w.day(3, 7n)
    await anchor(w, open)
    return {
      w,
      feed,
      open,
      firstEnd: (await time.latest()) + CHALLENGE,
      hide: () => anchor(w, w.day(4, 8n, { eql: 2 })),
    }
  }

  it('answers with a round that a ruling upholds early when that window ends, and does not go back', async () => {
    const { w, feed, open, firstEnd, hide } = await withOpenDay()
    await feed.register(open.aepRoot)
    await w.dispute(open)
    await w.rule(open, true)
    expect([await feed.latestAnswer(), await feed.getAnswer(idOf(open))]).to.deep.equal([-376n, 7n])
    await hide()
    await time.increaseTo(firstEnd - 1)
    expect(await feed.latestAnswer()).to.equal(-376n)
    await time.increaseTo(firstEnd)
    expect(await feed.latestRoundData()).to.deep.equal(roundOf(open))
  })

  it('answers with it at once when somebody records it', async () => {
    const { w, feed, open, hide } = await withOpenDay()
    await feed.register(open.aepRoot)
    await w.dispute(open)
    await w.rule(open, true)
    await expect(feed.record(open.aepRoot)).to.emit(feed, 'AnswerUpdated').withArgs(7, idOf(open), open.to)
    expect(await feed.latestAnswer()).to.equal(7n)
    await hide()
    expect(await feed.latestAnswer()).to.equal(7n)
  })

  it('never skips a round that was registered while it was disputed', async () => {
    const { w, feed, open, hide } = await withOpenDay()
    await w.dispute(open)
    await feed.register(open.aepRoot)
    await hide()
    await w.rule(open, true)
    expect(await feed.latestAnswer()).to.equal(7n)
  })

  it('never skips a round that was registered during a hold, which can be lifted', async () => {
    const { w, feed, open, hide } = await withOpenDay()
    await w.hold()
    await feed.register(open.aepRoot)
    await hide()
    await w.lift()
    await time.increase(CHALLENGE)
    expect(await feed.latestAnswer()).to.equal(7n)
  })

  it('never skips a round in the challenge window that follows a hold', async () => {
    const { w, feed, open, firstEnd, hide } = await withOpenDay()
    const copy = w.day(3, 1n)
    await anchor(w, copy)
    await w.dispute(copy)
    await time.increaseTo(firstEnd)
    await w.rule(copy, false)
    await feed.register(open.aepRoot)
    await hide()
    await w.dispute(open)
    await w.rule(open, true)
    expect(await feed.latestAnswer()).to.equal(7n)
  })

  it('works on a registry that has only evidenceOf, latestOf and stateOf, and skips nothing there', async () => {
    const { w, open, hide } = await withOpenDay()
    const registry = await ethers.deployContract('BareRegistry', [w.registry])
    const feed = await ethers.deployContract('FeedAggregator', [registry, WORDS, DAY, DAY, MAX_AGE, 3, false, 'Price'])
    await feed.record(w.third.aepRoot)
    await feed.register(open.aepRoot)
    await hide()
    expect(await feed.latestAnswer()).to.equal(-376n)
    await w.dispute(open)
    await w.rule(open, true)
    expect([await feed.latestRoundData(), await feed.getRoundData(idOf(open) - 1n)]).to.deep.equal(
      [open, w.third].map(roundOf),
    )
  })

  it('costs at most one slot for each round that a reader skips', async () => {
    const w = await loadFixture(world)
    const feed = await w.open()
    await feed.record(w.third.aepRoot)
    await time.increase(16 * DAY)
    const measure = async () => {
      const sent = await feed.runner.sendTransaction(await feed.latestRoundData.populateTransaction())
      return (await sent.wait()).gasUsed - 21_000n
    }
    const gas = []
    for (let n = 3; n < 19; n++) {
      const report = w.day(n, 1n)
      await anchor(w, report)
      await feed.register(report.aepRoot)
      gas.push(await measure())
    }
    recordGas('feed: read, 2 open rounds', gas[1], 33_000n)
    recordGas('feed: read, 16 open rounds', gas[15], 70_000n)
    expect((gas[15] - gas[1]) / 14n).to.be.below(2_600n)
    await w.hold()
    await time.increase(CHALLENGE)
    recordGas('feed: read, 16 open rounds that are held beyond their challenge window', await measure(), 300_000n)
    expect(await feed.latestAnswer()).to.equal(-376n)
  })
})

describe('FeedAggregator in random histories (INV-EV-16, INV-EV-29, INV-EV-30, INV-EV-31)', () => {
  const [OPEN, DISPUTED, FINAL, UPHELD] = [1n, 2n, 3n, 4n]

  for (const history of [1, 2, 3])
    it(`agrees with a naive list of its rounds after each step of history ${history}`, async () => {
      const w = await loadFixture(world)
      const feed = await w.open()
      let draws = 0
      const draw = (count: number) =>
        Number(BigInt(hash(`${process.env.NEXUS_FUZZ_SEED} ${history} ${++draws}`)) % BigInt(count))
      /** The anchors whose window is a day. Each is registered at once, as a keeper does, though perhaps after a dispute. */
      const rounds = []
      for (const report of [w.first, w.second, w.third]) {
        await feed.register(report.aepRoot)
        rounds.push({ report, skippedUntil: 0 })
      }
      const pick = () => rounds.at(-1 - draw(3))
      const attempt = (call: Promise<unknown>) => call.then(Boolean, () => false)

      async function anchorNext(): Promise<void> {
        const today = Math.floor(((await time.latest()) - w.first.from) / DAY)
        const report = w.day(today - 1 - draw(3), BigInt(draw(1_000)))
        if (draw(4) === 0) {
          await anchor(w, { ...report, from: report.to - (draw(2) ? 90 * DAY : HOUR) })
          return void expect(await attempt(feed.register(report.aepRoot))).to.equal(false)
        }
        await anchor(w, report)
        const firstEnd = (await time.latest()) + CHALLENGE
        if (draw(4) === 0) await w.dispute(report)
        await feed.register(report.aepRoot)
        const [{ finalAt }, state] = await w.registry.anchorOf(report.aepRoot)
        rounds.push({ report, skippedUntil: state === OPEN && finalAt === BigInt(firstEnd) ? firstEnd : 0 })
      }
      async function record(round = pick()): Promise<void> {
        if (await attempt(feed.record(round.report.aepRoot))) round.skippedUntil = 0
      }
      async function disputeAndRule({ report } = pick()): Promise<void> {
        await attempt(w.dispute(report))
        if ((await w.registry.stateOf(report.aepRoot)) === DISPUTED) await attempt(w.rule(report, draw(3) > 0))
      }
      const wait = () => time.increase((1 + draw(30)) * HOUR)
      async function holdBriefly(operator = draw(4)): Promise<void> {
        await attempt(w.hold(operator))
        await anchorNext()
        await w.lift(operator)
      }
      const steps = [anchorNext, anchorNext, anchorNext, wait, wait, wait, wait, record, disputeAndRule, disputeAndRule]

      const answered: bigint[] = []
      for (let step = 0; step < 60; step++) {
        await (step % 25 === 24 ? holdBriefly : steps[draw(steps.length)])()
        const now = await time.latest()
        const states = await Promise.all(rounds.map(({ report }) => w.registry.stateOf(report.aepRoot)))
        const final = rounds
          .filter((_, n) => [FINAL, UPHELD].includes(states[n]))
          .sort((a, b) => b.report.to - a.report.to || b.report.sequence - a.report.sequence)
        const latest = final.find(({ skippedUntil }) => now >= skippedUntil).report
        expect(await feed.latestRoundData(), `step ${step}`).to.deep.equal(roundOf(latest))
        expect(idOf(latest), `step ${step}`).to.be.at.least(answered.at(-1) ?? 0n)
        answered.push(idOf(latest))
        const before = final.find(({ report }) => report.to < latest.to).report
        expect(await feed.getRoundData(idOf(latest) - 1n), `step ${step}`).to.deep.equal(roundOf(before))
        expect(await attempt(feed.getRoundData(idOf(latest) - 2n)), `step ${step}`).to.equal(false)
      }
      expect(new Set(answered).size, 'the answer has moved').to.be.above(2)
    })
})
