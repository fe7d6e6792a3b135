import { expect } from 'chai'
import { answerAt, type Story } from './counted-reference.ts'
import { randomOf } from './random.ts'
import {
  anchorPack,
  CHALLENGE,
  collect,
  DAY,
  deploy,
  goTo,
  HOUR,
  hash,
  historyOf,
  networkHelpers,
  offerOf,
  people,
  REPORT,
  roles,
  running,
  Status,
  settle,
  UNIT,
  type World,
} from './world.ts'

const HISTORIES = process.env['NEXUS_DEEP'] === '1' ? 100 : 50
const STEPS = 20
/** Steps with which a third of the histories begin: a pack that is disputed at once, then others, with time between them. */
const DISPUTED_FIRST = [0, 3, 7, 0, 7, 0, 7, 7, 7]

interface Told {
  story: Story
  ids: string[]
}

/** One random step of the committee, the court, the guardian or the clock; what it did goes into the story. */
async function step(w: World, { story, ids }: Told, random: (below: number) => number, action: number) {
  const { disputer, adjudicator, guardian } = await roles()
  const now = await networkHelpers.time.latest()
  const pausedUntil = story.pauses.at(-1)?.until ?? 0
  if (action < 3 && now + 1 >= pausedUntil) {
    const value = BigInt(Math.max(0, random(1300) - 300))
    const [eql, flags] = [2 + random(3), Number(random(5) === 0)]
    ids.push(await anchorPack(w, value, offerOf(w), { eql, flags }))
    const anchoredAt = await networkHelpers.time.latest()
    story.packs.push({ anchoredAt, value, accepted: eql >= 3 && flags === 0 })
  } else if (action < 5) {
    const i = story.packs.findIndex(p => p.disputedAt === undefined && now + 1 < p.anchoredAt + story.challengeSeconds)
    const pack = story.packs[i]
    if (!pack) return
    await w.registry.connect(disputer).dispute(ids[i] ?? '', hash('reason'))
    pack.disputedAt = await networkHelpers.time.latest()
  } else if (action < 6) {
    const i = story.packs.findIndex(
      p => p.disputedAt !== undefined && !p.ruling && now + 1 < p.disputedAt + story.disputeSeconds,
    )
    const pack = story.packs[i]
    if (!pack) return
    const upheld = random(3) === 0
    await w.registry.connect(adjudicator).rule(ids[i] ?? '', upheld, hash('reason'))
    pack.ruling = { at: await networkHelpers.time.latest(), upheld }
  } else if (action === 6 && (pausedUntil === 0 || now + 1 >= pausedUntil + 7 * DAY)) {
    const seconds = HOUR * (1 + random(72))
    await w.registry.connect(guardian).pause(seconds)
    const from = await networkHelpers.time.latest()
    story.pauses.push({ from, until: from + seconds })
  } else {
    await networkHelpers.time.increase(1 + random(random(4) === 0 ? 15 * DAY : CHALLENGE))
  }
}

/** Three covers of 1,000 on the same window. */
async function sold() {
  const w = await deploy()
  const { buyer, holder } = await people()
  const openedAt = await networkHelpers.time.latest()
  const { covers } = await running(w, [{}, {}, {}])
  const [eager, lazy, last] = covers
  if (!eager || !lazy || !last) throw new Error('three offers were opened')
  for (const cover of covers) await w.pools.connect(buyer).buy(cover, 1_000n * UNIT, holder.address)
  return { w, holder, window: offerOf(w), openedAt, eager, lazy, last }
}

const statusOf = async (w: World, cover: bigint) => (await w.pools.coverOf(cover)).status

describe('The evidence that counts for a cover (INV-CAP-25)', () => {
  it('is the same for whoever is quicker: two final packs have one answer', async () => {
    const { w, holder, window, eager, last } = await networkHelpers.loadFixture(sold)
    await goTo(window.to)
    await anchorPack(w, 650n, window)
    await networkHelpers.time.increase(CHALLENGE - 10)
    await anchorPack(w, 630n, window, { flags: 2 })
    await networkHelpers.time.increase(20)
    // the first is final, and the second may still count
    await expect(settle(w, eager)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')
    await networkHelpers.time.increase(CHALLENGE)
    await settle(w, eager)
    await anchorPack(w, 990n, window, { flags: 2 }) // too late to count
    await networkHelpers.time.increase(CHALLENGE)
    await settle(w, last)
    for (const cover of [eager, last]) expect(await collect(w, cover, holder)).to.equal(630n * UNIT)
  })

  it('is open while a disputed first pack decides which later one counts', async () => {
    const { w, holder, window, eager } = await networkHelpers.loadFixture(sold)
    const { disputer, adjudicator } = await roles()
    await goTo(window.to)
    const first = await anchorPack(w, 100n, window)
    await w.registry.connect(disputer).dispute(first, hash('wrong'))
    await networkHelpers.time.increase(CHALLENGE - 100)
    await anchorPack(w, 200n, window) // within a challenge window of the first
    await networkHelpers.time.increase(200)
    await anchorPack(w, 300n, window) // only within one of the second
    await networkHelpers.time.increase(CHALLENGE)
    await expect(settle(w, eager)).to.be.revertedWithCustomError(w.products, 'Products_TooEarly')
    for (const [upheld, paid] of [
      [true, 200n],
      [false, 300n],
    ] as const) {
      const snapshot = await networkHelpers.takeSnapshot()
      await w.registry.connect(adjudicator).rule(first, upheld, hash('ruled'))
      await networkHelpers.time.increase(CHALLENGE) // the dispute held the whole window
      await settle(w, eager)
      expect(await collect(w, eager, holder)).to.equal(paid * UNIT)
      await snapshot.restore()
    }
  })

  it('is not a later pack below the level of the product', async () => {
    const { w, holder, window, eager } = await networkHelpers.loadFixture(sold)
    await goTo(window.to)
    await anchorPack(w, 400n, window)
    await anchorPack(w, 900n, window, { eql: w.product.minEql - 1 })
    await networkHelpers.time.increase(CHALLENGE)
    await settle(w, eager)
    expect(await collect(w, eager, holder)).to.equal(400n * UNIT)
  })

  it('still counts after the reporting deadline', async () => {
    const { w, holder, window, eager } = await networkHelpers.loadFixture(sold)
    await goTo(window.to)
    await anchorPack(w, 1_000n, window)
    await goTo(window.to + REPORT + DAY)
    await settle(w, eager)
    expect(await collect(w, eager, holder)).to.equal(1_000n * UNIT)
  })

  it('cannot be given another time, or a pack of another window', async () => {
    const { w, window, eager } = await networkHelpers.loadFixture(sold)
    await goTo(window.to)
    await anchorPack(w, 100n, window)
    const aepId = await anchorPack(w, 1_000n, { ...window, from: window.from + 1 })
    await networkHelpers.time.increase(CHALLENGE)
    const [pack] = await historyOf(w, eager)
    if (!pack) throw new Error('a pack was anchored')
    const other = { aepId, listedAt: pack.listedAt + 1n }
    for (const packs of [[{ ...pack, listedAt: 1n }], [other], [pack, other]])
      await expect(w.pools.settle(eager, packs)).to.be.revertedWithCustomError(w.products, 'Covers_WrongHistory')
  })

  it('is what the history of its evidence says, whoever calls and when (long)', async () => {
    const outcomes = { paid: 0, zero: 0, refunded: 0, early: 0, refused: 0 }
    for (let seed = 1; seed <= HISTORIES; seed++) {
      // `eager` is settled after each step, `lazy` now and then, `last` when all is over
      const { w, holder, window, openedAt, eager, lazy, last } = await networkHelpers.loadFixture(sold)
      const random = randomOf(seed)
      const told: Told = {
        story: {
          publishedAt: openedAt,
          deadline: window.to + REPORT,
          challengeSeconds: CHALLENGE,
          disputeSeconds: 14 * DAY,
          pauses: [],
          packs: [],
        },
        ids: [],
      }
      const { story } = told
      // some histories begin so late that their deadline cuts them
      await networkHelpers.time.increaseTo(
        random(3) === 0 ? story.deadline - random(5 * DAY) : window.to + random(9 * DAY),
      )

      const attempt = async (cover: bigint) => {
        if ((await statusOf(w, cover)) !== Status.open) return
        const settled = await settle(w, cover).then(
          () => true,
          () => false,
        )
        const answer = answerAt(story, await networkHelpers.time.latest())
        expect(
          settled,
          `history ${seed}: ${JSON.stringify(story, (_, v) => (typeof v === 'bigint' ? `${v}` : v))}`,
        ).to.equal(answer !== 'undecided')
        if (!settled) outcomes.refused++
      }
      for (let i = 0; i < STEPS; i++) {
        await step(w, told, random, (seed % 3 === 0 ? DISPUTED_FIRST[i] : undefined) ?? random(12))
        await attempt(eager)
        if (random(4) === 0) await attempt(lazy)
      }
      if ((await statusOf(w, eager)) !== Status.open) outcomes.early++
      await networkHelpers.time.increaseTo(Math.max(await networkHelpers.time.latest(), story.deadline) + 120 * DAY)
      const answer = answerAt(story, await networkHelpers.time.latest())
      if (answer === 'undecided') throw new Error('all is over, and nothing decided')
      // without evidence, the holder gets the premium of 10 % back
      const paidAssets = (answer === 'none' ? 100n : answer.value) * UNIT
      const status = answer === 'none' ? Status.refunded : Status.paid
      for (const cover of [last, lazy, eager]) {
        await attempt(cover)
        expect([await statusOf(w, cover), await collect(w, cover, holder)], `history ${seed}`).to.deep.equal([
          status,
          paidAssets,
        ])
      }
      outcomes[answer === 'none' ? 'refunded' : paidAssets === 0n ? 'zero' : 'paid']++
    }
    console.log(`      ${HISTORIES} histories: ${JSON.stringify(outcomes)}`)
    for (const [kind, count] of Object.entries(outcomes)) expect(count, kind).to.be.greaterThan(0)
  })
})
