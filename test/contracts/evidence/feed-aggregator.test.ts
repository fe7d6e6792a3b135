import { expect } from 'chai'
import { anchor, CHALLENGE, DAY, deploy, ethers, hash, networkHelpers, type Report, roles } from './world.ts'

const { time, loadFixture } = networkHelpers
const MAX_AGE = 30 * DAY
const WORDS = ethers.toUtf8Bytes('{"datasetVersion":"1","decimals":1,"model":"price"}')

const idOf = ({ to, sequence }: Report) => BigInt(to) * 2n ** 33n + 2n * BigInt(sequence)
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
  const open = () => ethers.deployContract('FeedAggregator', [base.registry, WORDS, MAX_AGE, 3, false, 'Price'])
  return { ...base, day, open, first, second, third }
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
      expect(await feed.getRoundData(second.sequence), 'as IndexRounds takes it').to.deep.equal(roundOf(second))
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
    for (const unknown of [0n, 9n, 2n ** 256n - 1n])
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
    expect([await feed.description(), await feed.decimals(), await feed.version()]).to.deep.equal(['Price', 1n, 3n])
    expect(await feed.getRoundData(idOf(third))).to.deep.equal(roundOf(third))
    for (const words of ['{}', '{"a":1,"decimals":12,"b":1}'])
      await expect(
        ethers.deployContract('FeedAggregator', [registry, ethers.toUtf8Bytes(words), 1, 1, true, '']),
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
