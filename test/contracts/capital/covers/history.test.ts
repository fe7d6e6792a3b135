import { expect } from 'chai'
import { answerAt, type Story } from './reference.ts'
import {
  anchorPack,
  bind,
  CHALLENGE,
  DAY,
  deploy,
  HOUR,
  hash,
  networkHelpers,
  policyOf,
  publish,
  randomOf,
  roles,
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
    ids.push(await anchorPack(w, value, { eql, flags }))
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

describe('What a cover pays', () => {
  it('is what the history of its evidence says, whoever calls and when (INV-CAP-25, 26) (long)', async () => {
    const outcomes = { paid: 0, zero: 0, lapsed: 0, early: 0, refused: 0 }
    for (let seed = 1; seed <= HISTORIES; seed++) {
      const w = await networkHelpers.loadFixture(deploy)
      const random = randomOf(seed)
      const terms = await publish(w)
      const publishedAt = await networkHelpers.time.latest()
      // one is settled by a stranger after each step, one now and then, one when all is over
      const eager = await bind(w, terms)
      const lazy = await bind(w, terms)
      const last = await bind(w, terms)
      const told: Told = {
        story: {
          publishedAt,
          deadline: w.terms.reportingDeadline,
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
        random(3) === 0 ? story.deadline - random(5 * DAY) : w.terms.to + random(9 * DAY),
      )

      const attempt = async (policyId: bigint) => {
        if ((await policyOf(w, policyId)).status !== Status.active) return
        const settled = await settle(w, policyId).then(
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
        await attempt(eager.policyId)
        if (random(4) === 0) await attempt(lazy.policyId)
      }
      if ((await policyOf(w, eager.policyId)).status !== Status.active) outcomes.early++
      await networkHelpers.time.increaseTo(Math.max(await networkHelpers.time.latest(), story.deadline) + 40 * DAY)
      const answer = answerAt(story, await networkHelpers.time.latest())
      if (answer === 'undecided') throw new Error('all is over, and nothing decided')
      const paidAssets = answer === 'none' ? 0n : answer.value * UNIT
      const status = answer === 'none' ? Status.lapsed : paidAssets === 0n ? Status.zero : Status.paid
      for (const { policyId } of [last, lazy, eager]) {
        await attempt(policyId)
        expect(await policyOf(w, policyId), `history ${seed}`).to.deep.equal({ status, paidAssets })
      }
      outcomes[answer === 'none' ? 'lapsed' : paidAssets === 0n ? 'zero' : 'paid']++
    }
    console.log(`      ${HISTORIES} histories: ${JSON.stringify(outcomes)}`)
    for (const [kind, count] of Object.entries(outcomes)) expect(count, kind).to.be.greaterThan(0)
  })
})
