// It stands with the keeper's tests because it loads Hardhat's matchers, which compare whole numbers only.
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { packSource } from '@nexus/payout/reconstruct/store'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { anchorLie, type Bonded, deploy, startCommittee } from '../../../contracts/cover/bonded.ts'
import { deployFourthRelease, deployOnEarlierRegistry } from '../../../contracts/cover/fourth-release.ts'
import {
  anchorPack,
  buy,
  CHALLENGE,
  DAY,
  day,
  goTo,
  hash,
  networkHelpers,
  people,
  publish,
  REPORT,
  roles,
  running,
  settle,
  week,
  whole,
} from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { auditJson } from '../reconstruct/auditor.ts'

const { time, loadFixture } = networkHelpers
/** These packs have no content, so the other steps cannot hold. */
const OF_RULES = ['terms', 'history', 'formula', 'amount', 'transfer']

describe('both programs derive a payout by the rules of its contracts', () => {
  let endpoint: FaultyEndpoint
  let empty: string
  before(async () => {
    endpoint = await startFaultyEndpoint((method, params) => connection.provider.request({ method, params }))
    empty = await mkdtemp(path.join(tmpdir(), 'nexus-no-packs-'))
  })
  after(async () => {
    await endpoint?.close()
    await rm(empty, { recursive: true, force: true })
  })

  async function expectDerived(w: Bonded, cover: bigint, units: number) {
    const { holder } = await people()
    const tx = (await w.pools.collect(cover, holder, holder)).hash as Hex
    const ours = reconstruct({ tx, rpcUrl: endpoint.url, packs: packSource(empty), book: w.pools.target as Hex })
    for (const { steps } of await Promise.all([ours, auditJson(tx, endpoint.url, empty)])) {
      expect(steps.map(({ step }) => step)).to.include.members(OF_RULES)
      expect(steps.filter(({ step, ok }) => OF_RULES.includes(step) && !ok)).to.deep.equal([])
      expect(steps.at(-1)?.actual).to.include({ assets: `${whole(units)}` })
    }
  }

  for (const [name, world, paid] of [
    ["today's contracts", deploy, 100 + 40],
    ['an earlier registry', deployOnEarlierRegistry, 100 + 40],
    ['the fourth release', deployFourthRelease, 900],
  ] as const)
    it(`a corrected day, four days without a reading and a cancelled subsidy, on ${name}`, async () => {
      const w = await loadFixture(world)
      const { carol, buyer, holder } = await people()
      const offers = [{ documentHash: hash('offer'), sponsor: carol.address, subsidyBps: 5_000 }]
      const { cover } = await running(
        w,
        [{ productId: await publish(w, { paysAnyReading: true }), to: day(w, 4).to }],
        {},
        { offers },
      )
      await w.pools.connect(carol).fundSubsidy(cover, buyer, whole(100))
      await buy(w, cover, 2_000)
      await w.pools.connect(holder).cancel(cover, whole(1_000), holder)
      await goTo(day(w, 4).to)
      for (const value of [900n, 100n]) await anchorPack(w, value, day(w, 0))
      for (const seconds of [CHALLENGE, REPORT]) {
        await time.increase(seconds)
        await settle(w, cover)
      }
      await expectDerived(w, cover, paid)
    })

  for (const [lastDay, paid] of [
    [6, 800],
    [5, 900],
  ] as const)
    it(`cumulative readings ${lastDay === 6 ? 'with' : 'without'} the closing one`, async () => {
      const w = await loadFixture(deploy)
      const { cover } = await running(w, [
        { productId: await publish(w, {}, { lengthSeconds: 0, stepSeconds: 2 * DAY }) },
      ])
      await buy(w, cover, 1_000)
      await goTo(week(w).to)
      for (const [n, value, seconds] of [
        [1, 400n, CHALLENGE],
        [lastDay, 800n, REPORT],
      ] as const) {
        await anchorPack(w, value, { from: week(w).from, to: day(w, n).to })
        await time.increase(seconds)
        await settle(w, cover)
      }
      await expectDerived(w, cover, paid)
    })

  it('a pack that was held, fell with its committee, and was replaced long after the deadline', async () => {
    const w = await loadFixture(deploy)
    const { cover } = await running(w)
    await buy(w, cover, 1_000)
    await goTo(week(w).to + REPORT - DAY)
    await anchorPack(w, 1_000n, week(w))
    const lie = await anchorLie(w, 1_000n, week(w), { eql: 1 })
    await w.registry.connect((await roles()).disputer).dispute(lie.aepId, hash('why'))
    await time.increase(13 * DAY)
    await lie.prove()
    await startCommittee(w, 2n)
    await time.increase(13 * DAY)
    await anchorPack(w, 300n, week(w))
    await time.increase(CHALLENGE)
    await settle(w, cover)
    await expectDerived(w, cover, 300)
  })

  it('a final pack that a finding voided, and its successor that was upheld during the hold and voided after it paid', async () => {
    const w = await loadFixture(deploy)
    const { disputer, adjudicator } = await roles()
    const asHearings = w.bonds.connect((await people()).admin)
    const { cover } = await running(w)
    await buy(w, cover, 1_000)
    await goTo(week(w).to)
    const lie = await anchorPack(w, 1_000n, week(w))
    await time.increase(CHALLENGE)
    await asHearings.applyFinding(lie, hash('a finding'))
    const successor = await anchorPack(w, 300n, week(w))
    await w.registry.connect(disputer).dispute(successor, hash('why'))
    await expect(w.registry.connect(adjudicator).rule(successor, true, hash('why'))).to.emit(w.registry, 'AepStillHeld')
    await goTo(Number((await w.registry.anchorOf(successor))[0].finalAt))
    await settle(w, cover)
    await asHearings.applyFinding(successor, hash('another finding'))
    await expectDerived(w, cover, 300)
  })
})
