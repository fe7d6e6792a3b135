import { readFileSync } from 'node:fs'
import { coverOutlook } from '@nexus/cover/legacy/cover/outlook'
import { coverQuoteDigest } from '@nexus/cover/legacy/cover/quote'
import { historyHash, readWindow } from '@nexus/cover/terms/covers/counted'
import { type AnchoredPack, certainFrom } from '@nexus/cover/terms/covers/expected'
import { combinedAssets, NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import {
  type CoverPart,
  coverHash,
  coverMostAssets,
  coverOfStruct,
  coverStruct,
  parseCover,
} from '@nexus/cover/terms/covers/terms'
import { evidenceGrades, type TermsStruct, termsOfStruct } from '@nexus/cover/terms/terms'
import { decodeFormula } from '@nexus/kit/formula'
import { expect } from 'chai'
import type { Address, Hex } from 'viem'
import { coverTemplate } from '../../../support/frozen/cover-template.ts'
import { randomOf } from '../../cover/random.ts'
import { roles } from '../../evidence/world.ts'
import { togetherOf } from './reference.ts'
import {
  anchorPack,
  bind,
  CHALLENGE,
  type CoverTerms,
  DAY,
  deploy,
  HOUR,
  hash,
  historyOf,
  networkHelpers,
  publish,
  quoteOf,
  type Terms,
  type World,
} from './world.ts'

const states = ['none', 'anchored', 'disputed', 'final', 'upheld', 'void'] as const
const byAmount = (a: bigint, b: bigint) => (a < b ? -1 : a > b ? 1 : 0)
const shown = (value: unknown) => JSON.stringify(value, (_, v) => (typeof v === 'bigint' ? `${v}` : v))

/** As services read them. */
const ofStruct = (terms: CoverTerms) => coverOfStruct({ ...terms, parts: terms.parts as Hex[] })

async function partsOf(w: World, changes: readonly Partial<Terms>[]): Promise<CoverPart[]> {
  const [header, words] = await w.store.formulaOf(w.terms.formulaId)
  const formula = decodeFormula({ header, words: [...words] })
  // the contracts' types have text where services have hashes
  return changes.map(change => ({ terms: termsOfStruct({ ...w.terms, ...change } as TermsStruct), formula }))
}

async function packsOf(w: World): Promise<AnchoredPack[]> {
  const packs = await historyOf(w)
  return Promise.all(
    packs.map(async ({ aepId, listedAt }) => {
      const [{ value, eql, flags, finalAt }, state] = await w.registry.anchorOf(aepId)
      const name = states[Number(state)]
      if (!name || name === 'none') throw new Error(`${aepId} is not anchored`)
      const anchor = { value, eql: Number(eql), flags: Number(flags), finalAt: Number(finalAt) }
      return { aepId: aepId as Hex, listedAt: Number(listedAt), ...anchor, state: name }
    }),
  )
}

/** Steps with which histories begin: a pack that stays disputed while others become final; one that is ruled on at the deadline. */
const BEGINNINGS = [
  [0, 4, 6, 9],
  [0, 4, 9, 0, 9, 0, 9, 9, 9],
]

/** One random step of the committee, the court, the guardian or the clock. */
async function step(w: World, random: (below: number) => number, n: number, action = random(10)): Promise<void> {
  const { disputer, adjudicator, guardian } = await roles()
  const packs = await packsOf(w)
  const one = <T>(items: readonly T[]): T | undefined => items[random(items.length || 1)]
  const [now, pausedUntil] = [await networkHelpers.time.latest(), Number(await w.registry.pausedUntil())]
  if (action < 4 && now + 1 >= pausedUntil) {
    // now and then exactly one challenge window after another pack
    const pausedSeconds = Number(await w.registry.pausedSeconds())
    const at = (one(packs)?.listedAt ?? 0) + CHALLENGE + pausedSeconds
    if (random(2) && at > now) await networkHelpers.time.setNextBlockTimestamp(at)
    // each value is another payout, so that the payout names the pack
    await anchorPack(w, BigInt(n + 1), { eql: random(5) ? 3 : 2, flags: Number(random(6) === 0) })
  } else if (action < 6) {
    const pack = one(
      packs.filter(({ state, flags, finalAt }) => state === 'anchored' && !(flags & 4) && finalAt > now + 1),
    )
    if (pack) await w.registry.connect(disputer).dispute(pack.aepId, hash('why'))
  } else if (action < 7) {
    const pack = one(packs.filter(({ state, finalAt }) => state === 'disputed' && finalAt > now + 1))
    if (pack) await w.registry.connect(adjudicator).rule(pack.aepId, random(2) === 0, hash('why'))
  } else if (action < 8 && now > pausedUntil + 7 * DAY) {
    await w.registry.connect(guardian).pause(HOUR * (1 + random(72)))
  } else await networkHelpers.time.increase(1 + random(CHALLENGE))
}

describe('Covers as services compute them', () => {
  let w: World
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
  })

  it('pay together what an independent calculation says, at most what the contract locks, and have its hash', async () => {
    const random = randomOf(11)
    const amount = (below: number) => (random(4) === 0 ? NO_LIMIT : BigInt(random(below)))
    const seen = { published: 0, neverPays: 0 }
    for (let i = 0; i < 150; i++) {
      const days = Array.from({ length: 1 + random(4) }, () => [0, 90, 364, 365, 400, 730][random(6)] ?? 0)
      const parts = days
        .toSorted((a, b) => a - b)
        .map(day => ({
          from: w.terms.from + day * DAY,
          to: w.terms.to + day * DAY,
          reportingDeadline: w.terms.reportingDeadline + day * DAY,
          coverAssets: BigInt(1 + random(1_000)),
          ...{ minEql: 1 + random(4), evidence: random(2) },
        }))
      const [occurrenceAssets = 0n, annualAssets = 0n] = [amount(1_200), amount(2_400)].toSorted(byAmount)
      const changes = {
        combination: random(3),
        ...{ occurrenceAssets, annualAssets, limitAssets: i === 0 ? 0n : amount(3_000) },
        ...{ reinstatementBps: random(10_001), refundBps: random(10_001), refundSeconds: 1 + random(30 * DAY) },
      }
      const payouts = parts.map(({ from, coverAssets }) => ({ from, assets: BigInt(random(Number(coverAssets) + 1)) }))
      const limits = ofStruct({ ...changes, parts: [] })
      const due = togetherOf(
        changes,
        payouts.map(({ from }) => from),
        payouts.map(({ assets }) => assets),
      )
      expect(combinedAssets(limits, payouts), shown({ changes, payouts })).to.equal(due)

      if (i % 5 !== 0) continue
      const terms = await publish(w, parts, changes).catch(() => null)
      const mostOf = async () => coverMostAssets(limits, await partsOf(w, parts))
      if (terms) {
        const read = ofStruct(terms)
        const [index, , , mostAssets] = await w.covers.bindingOf(coverHash(read))
        const [first, ...others] = await partsOf(w, parts)
        if (!first) throw new Error('a cover has a part')
        const template = coverTemplate(read, [first, ...others])
        const [{ feedId, formulaId, minEql, evidence }] = await w.covers.termsAt(index)
        const known = [feedId, formulaId, Number(minEql), evidenceGrades[Number(evidence)]]
        expect(known).to.deep.equal([template.feedId, template.formulaId, template.minEql, template.evidence])
        expect(await mostOf(), shown({ changes, parts })).to.equal(mostAssets)
      } else {
        const error = await mostOf().catch(refusal => refusal)
        expect(error.message, shown({ changes, parts })).to.match(/never pay/)
      }
      seen[terms ? 'published' : 'neverPays']++
    }
    expect(seen.published).to.be.greaterThan(10)
    expect(seen.neverPays).to.be.greaterThan(0)
  })

  it('reproduce every vector of the standard, and the contract’s hashes', async () => {
    const vectors = JSON.parse(
      readFileSync(new URL('../../../../standards/vectors/covers.json', import.meta.url), 'utf8'),
    )
    const read = (terms: object) => parseCover({ version: 1, parts: [hash('any')], ...terms })
    for (const { name, terms, coverHash: expected } of vectors.terms) {
      const known = { ...read(terms), parts: terms.parts }
      expect(coverHash(known), name).to.equal(expected)
      expect(await w.covers.hashCover(coverStruct(known) as unknown as CoverTerms), name).to.equal(expected)
    }
    for (const { name, limits, parts, paidAssets } of vectors.payouts) {
      const known = read(limits)
      const payouts = parts.map((part: { from: number; assets: string }) => ({ ...part, assets: BigInt(part.assets) }))
      expect(`${combinedAssets(known, payouts)}`, name).to.equal(paidAssets)
    }
    expect(vectors.payouts.length).to.be.greaterThan(5)
  })

  it('have the quote that the book checks', async () => {
    const quote = await quoteOf(w, await publish(w))
    const offered = {
      ...quote,
      coverHash: quote.coverHash as Hex,
      holder: quote.holder as Address,
      pool: quote.pool as Address,
    }
    const digest = coverQuoteDigest(Number(w.domain.chainId), w.domain.verifyingContract as Address, offered)
    expect(digest).to.equal(await w.book.quoteDigest(quote))
  })

  it('count the evidence that the contract counts, at every moment of random histories (long)', async () => {
    const { guardian } = await roles()
    const seen = { waiting: 0, open: 0, counts: 0, none: 0, foretold: 0 }
    for (let seed = 1; seed <= 16; seed++) {
      w = await networkHelpers.loadFixture(deploy)
      const random = randomOf(seed)
      // what there is of pauses when a cover is published moves its deadline
      if (seed % 2) await w.registry.connect(guardian).pause(HOUR * (1 + random(72)))
      await networkHelpers.time.increase(4 * DAY)
      const deadline = w.terms.reportingDeadline - Number(await w.registry.pausedSeconds())
      const { policyId } = await bind(w, await publish(w))
      const [part] = await partsOf(w, [{}])
      if (!part) throw new Error('a cover has a part')
      const limits = ofStruct(await publish(w))
      const begin = seed % 3 === 0 ? w.terms.reportingDeadline - random(4 * DAY) : w.terms.to
      await networkHelpers.time.increaseTo(begin)
      const window = { accepts: part.terms, deadline, challengeSeconds: CHALLENGE }
      const readNow = async () => {
        const packs = await packsOf(w)
        return { packs, reading: readWindow(window, packs, Number(await w.registry.runningTime())) }
      }
      for (let i = 0; i < 14; i++) {
        await step(w, random, i, BEGINNINGS[seed % 3]?.[i])
        const { packs, reading } = await readNow()
        seen[reading.verdict]++
        const { dueAssets, mostAssets } = coverOutlook(limits, [part], [reading])
        const told = `history ${seed}, step ${i}: ${shown({ reading, packs })}`
        const history = [await historyOf(w)]
        const paid = await w.book.settle.staticCall(policyId, history).catch(() => null)
        expect(dueAssets === 0n && mostAssets !== 0n ? null : dueAssets, told).to.equal(paid)
        const isExposed = await w.book.expose.staticCall(policyId, history).then(
          () => true,
          () => false,
        )
        expect(reading.verdict === 'open' || dueAssets > 0n, told).to.equal(isExposed)
        const { feedId, from, to } = w.terms
        expect(historyHash(packs)).to.equal(await w.registry.historyOf(feedId, from, to))
      }

      // if nothing more happens, it is certain at the time that is told, and not a second before
      const now = await networkHelpers.time.latest()
      const [runningTime, pausedUntil] = [await w.registry.runningTime(), await w.registry.pausedUntil()]
      const clock = { now, runningTime: Number(runningTime), pausedUntil: Number(pausedUntil) }
      const from = certainFrom(window, await packsOf(w), clock)
      const isCertain = async () => ['counts', 'none'].includes((await readNow()).reading.verdict)
      if (from <= now + 1) continue
      await networkHelpers.time.increaseTo(from - 1)
      expect(await isCertain(), `history ${seed}, a second before`).to.equal(false)
      await networkHelpers.time.increaseTo(from)
      expect(await isCertain(), `history ${seed}`).to.equal(true)
      seen.foretold++
    }
    for (const [verdict, count] of Object.entries(seen)) expect(count, verdict).to.be.greaterThan(0)
  })
})
