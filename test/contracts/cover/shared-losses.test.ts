import { describeGroup } from '@nexus/cover/onchain/shared-limits/report'
import { allotCash } from '@nexus/kit/shared-allotment'
import { expect } from 'chai'
import { createPublicClient, custom, toHex } from 'viem'
import { hardhat } from 'viem/chains'
import { connection } from '../evidence/world.ts'
import { recordGas } from '../gas/ledger.ts'
import { anchorLie, encoded, payFromBonds, reportHarm, startCommittee } from './bonded.ts'
import { deployBoth, harmLastMember } from './shared-lies-world.ts'
import {
  all,
  allot,
  anchorReading,
  type Group,
  type GroupOptions,
  goToDeadline,
  historiesOf,
  inTokens,
  measureStep,
  Stage,
  sellGroup,
  settleAndAllot,
  settleGroup,
  toManifest,
  windowOf,
} from './shared-limits-world.ts'
import { CHALLENGE, DAY, goTo, networkHelpers, people, roles, whole, ZeroAddress, ZeroHash } from './world.ts'

const { time } = networkHelpers
/** Each of the three members is guaranteed 400. The lost bonds reach for every loss. */
const three = { limits: Array(3).fill(whole(1_000)), shared: whole(1_200) }

describe('A shared limit on false evidence', () => {
  let w: Awaited<ReturnType<typeof deployBoth>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deployBoth)
  })
  const pay = async (group: Group) => inTokens(await settleAndAllot(w, group))
  const stageOf = async (group: Group) => (await w.limits.claimsOf(group.cover, await historiesOf(w, group))).stage
  const closesAt = async () => Number(await w.bonds.closesAt(2))
  async function sell(options: GroupOptions = three) {
    const group = await sellGroup(w, options)
    await w.compensation.connect((await people()).admin).listPool(group.junior)
    return group
  }
  async function lieAbout(group: Group, seat: number, step: number, value: number) {
    await goTo(windowOf(group, step).to)
    return anchorLie(w, BigInt(value), windowOf(group, step), { feedId: group.feeds[seat] })
  }
  async function prove(lie: { prove(): Promise<unknown> }) {
    await lie.prove()
    await startCommittee(w, 2n)
  }
  /** Reports on the last day. @returns who has lost how much */
  async function report(group: Group, { aepId }: { aepId: string }) {
    await goTo((await closesAt()) - DAY)
    await settleGroup(w, group)
    await reportHarm(w, aepId, group.cover)
    const { payee, assets } = await w.bonds.harmOf(w.compensation, group.cover)
    return [{ [group.account]: 'members', [ZeroAddress]: 'pool' }[payee] ?? 'holders', ...inTokens([assets])]
  }
  const investorGets = async ({ junior }: Group) =>
    inTokens([await w.pools.collectable(junior, (await people()).alice)])[0]

  it('sets the payout off against later claims, and pays that member what is repaid', async () => {
    const group = await sell()
    const lie = await lieAbout(group, 0, 1, 400)
    await time.increase(CHALLENGE)
    expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
    await prove(lie)
    await measureStep(w, group, 3, { 1: 400 })
    expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
    await w.token.mint(group.account, whole(400))
    expect(await pay(group)).to.deep.equal([400, 400, 0, 0])
  })

  it('keeps the cash of a closed cover until the true reading has come', async () => {
    const group = await sell()
    await measureStep(w, group, 4, { 0: 1_000, 1: 0 })
    await goTo(group.to + 25 * DAY)
    const lie = await lieAbout(group, 2, 4, 900)
    await goToDeadline(group)
    await settleGroup(w, group)
    await lie.prove()
    expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
    await startCommittee(w, 2n)
    await measureStep(w, group, 4, { 2: 300 })
    expect(await pay(group)).to.deep.equal([900, 0, 300, 0])
  })

  for (const [provedAfterDays, trueAfterDays] of [
    [32, 5],
    [32, 35],
    [215, 1],
  ])
    it(`compensates the harmed member alone, with a proof on day ${provedAfterDays} and the truth ${trueAfterDays} days later (INV-LIM-8)`, async () => {
      const group = await sell()
      const lie = await lieAbout(group, 0, 4, 0)
      await measureStep(w, group, 4, { 1: 0, 2: 0 })
      await goToDeadline(group)
      await pay(group)
      await goTo(group.to + provedAfterDays * DAY)
      await prove(lie)
      await time.increase(trueAfterDays * DAY)
      await measureStep(w, group, 4, { 0: 1_000 })
      expect(await report(group, lie)).to.deep.equal(['members', 1_000])
      await payFromBonds(w, group.cover)
      expect(await pay(group)).to.deep.equal([1_000, 0, 0, 0])
    })

  it('compensates a lost guarantee, although the whole cover pays the same (INV-LIM-8)', async () => {
    const group = await sell()
    const lie = await lieAbout(group, 0, 4, 0)
    await measureStep(w, group, 4, { 1: 1_000, 2: 1_000 })
    await goToDeadline(group)
    expect(await pay(group)).to.deep.equal([0, 600, 600, 0])
    await prove(lie)
    await measureStep(w, group, 4, { 0: 1_000 })
    expect(await report(group, lie)).to.deep.equal(['members', 400])
    await payFromBonds(w, group.cover)
    expect(await pay(group)).to.deep.equal([400, 600, 600, 0])
  })

  it('compensates a member whose round a lie has taken, while the season goes on', async () => {
    const group = await sell({ ...three, reserved: 50, steps: 40 })
    const lie = await lieAbout(group, 0, 1, 800)
    await measureStep(w, group, 1, { 1: 0, 2: 0 })
    expect(await pay(group)).to.deep.equal([800, 0, 0, 0])
    await prove(lie)
    await measureStep(w, group, 1, { 0: 0 })
    await measureStep(w, group, 3, { 0: 0, 1: 500, 2: 0 })
    expect(await report(group, lie)).to.deep.equal(['members', 800])
    await payFromBonds(w, group.cover)
    expect(await pay(group)).to.deep.equal([800, 200, 0, 0])
    await measureStep(w, group, 40, { 0: 0, 1: 500, 2: 0 })
    expect(await pay(group)).to.deep.equal([800, 500, 0, 0])
  })

  for (const extra of [0n, 1n])
    it(`keeps what bonds repay in the season for a member that is hit after the reports have closed, with ${extra} units outside the group (INV-LIM-8)`, async () => {
      const group = await sell({ ...three, steps: 40, extra })
      const lie = await lieAbout(group, 0, 1, 400)
      await time.increase(CHALLENGE)
      await pay(group)
      await prove(lie)
      await measureStep(w, group, 1, { 0: 0 })
      expect(await report(group, lie)).to.deep.equal(['members', 400])
      await payFromBonds(w, group.cover)
      await measureStep(w, group, 30, { 1: 400 })
      expect(await pay(group)).to.deep.equal([400, 400, 0, 0])
    })

  it('compensates a round in full, although a later storm takes a guarantee that seemed unused (INV-LIM-8)', async () => {
    const group = await sell({ ...three, reserved: 50, steps: 40 })
    const lies = []
    for (const [step, value] of [
      [1, 0],
      [3, 1_000],
    ]) {
      lies.push(await lieAbout(group, 0, step, 0))
      await measureStep(w, group, step, { 1: value, 2: 0 })
    }
    expect(await pay(group)).to.deep.equal([0, 800, 0, 0])
    for (const lie of lies) await lie.prove()
    await startCommittee(w, 2n)
    for (const step of [1, 3]) await measureStep(w, group, step, { 0: 1_000 })
    expect(await report(group, lies[0])).to.deep.equal(['members', 600])
    await payFromBonds(w, group.cover)
    await measureStep(w, group, 40, { 0: 1_000, 1: 1_000, 2: 200 })
    expect(await pay(group)).to.deep.equal([800, 800, 200, 0])
  })

  it('credits all of a refund that bonds repay, although another member keeps too much (INV-LIM-8)', async () => {
    const premiums = [300, 200, 100].map(whole)
    const group = await sell({ ...three, premiums, offer: { premiumPpm: 500_000 } })
    const lie = await lieAbout(group, 0, 4, 0)
    await measureStep(w, group, 4, { 1: 0 })
    await goToDeadline(group)
    expect(await pay(group)).to.deep.equal([60, 40, 100, 0])
    await prove(lie)
    expect(await report(group, lie)).to.deep.equal(['members', 240])
    await payFromBonds(w, group.cover)
    const { credits } = allotCash({
      stage: 'remainder',
      sharing: { limitAssets: three.shared, guarantees: Array(3).fill(whole(400)), commonAssets: 0n },
      season: { claims: [0n, 0n, 0n], unmeasuredWads: [10n ** 18n, 0n, 10n ** 18n], readings: [], isMeasured: true },
      seats: [...(await w.limits.seatsOf(group.cover))],
      priceAssets: whole(600),
      refundAssets: whole(400),
      cashAssets: whole(240),
    })
    expect(inTokens(credits.map(one => one.refundAssets)), 'the model').to.deep.equal([240, 0, 0, 0])
    expect(await pay(group)).to.deep.equal([300, 40, 100, 0])
  })

  it('pays no round out of guarantees after a lie has taken the common part (INV-LIM-3)', async () => {
    const group = await sell({ ...three, limits: Array(3).fill(whole(1_200)), reserved: 50, steps: 40 })
    const lie = await lieAbout(group, 0, 1, 700)
    await measureStep(w, group, 1, { 1: 0, 2: 0 })
    expect(await pay(group)).to.deep.equal([800, 0, 0, 0])
    await prove(lie)
    await measureStep(w, group, 1, { 0: 0 })
    await measureStep(w, group, 3, { 0: 0, 1: 1_000, 2: 0 })
    expect(await pay(group)).to.deep.equal([800, 200, 0, 0])
    await measureStep(w, group, 9, { 2: 500 })
    expect(await pay(group)).to.deep.equal([800, 200, 200, 0])
  })

  it("compensates a member whose loss is larger than that of the cover's other holder", async () => {
    const group = await sell({ ...three, extra: 1n })
    const lie = await lieAbout(group, 0, 4, 0)
    await measureStep(w, group, 4, { 1: 1_000, 2: 190 })
    await goToDeadline(group)
    await pay(group)
    await prove(lie)
    await measureStep(w, group, 4, { 0: 1_000 })
    const [who, assets] = await report(group, lie)
    expect([who, Math.round(assets)]).to.deep.equal(['members', 505])
  })

  it('takes a checkpoint only when it changes no result, and keeps it until the next proof', async () => {
    const group = await sell({ ...three, product: { reportSeconds: 194 * DAY } })
    const lie = await lieAbout(group, 0, 4, 0)
    await measureStep(w, group, 4, { 1: 0, 2: 0 })
    await time.increase(31 * DAY)
    await pay(group)
    const checkpoint = async () => w.limits.checkpoint(group.cover, await historiesOf(w, group))
    const refuses = () => expect(checkpoint()).to.be.revertedWithCustomError(w.limits, 'Limits_NothingToCorrect')
    await refuses()
    await prove(lie)
    await goTo((await closesAt()) - 10 * DAY)
    await measureStep(w, group, 4, { 0: 1_000 })
    await report(group, lie)
    await payFromBonds(w, group.cover)
    // The reading for compensation is over. That of the pool lasts 30 days from the new closing reading.
    await refuses()
    expect(await stageOf(group)).to.equal(Stage.claims)
    await time.increase(23 * DAY)
    const read = async () => w.limits.claimsOf(group.cover, await historiesOf(w, group))
    const before = await read()
    await checkpoint()
    expect([await w.limits.hasCheckpoint(group.cover), before.stage]).to.deep.equal([true, Stage.remainder])
    expect(await read()).to.deep.equal(before)
    await (await lieAbout(group, 1, 4, 7)).prove()
    expect(await w.limits.hasCheckpoint(group.cover)).to.equal(false)
  })

  it('takes no checkpoint while reports of harm are open', async () => {
    const group = await sell()
    const lie = await lieAbout(group, 0, 1, 1_000)
    await time.increase(CHALLENGE)
    await pay(group)
    await prove(lie)
    await measureStep(w, group, 4, all(3, 100))
    await report(group, lie)
    const checkpoint = w.limits.checkpoint(group.cover, await historiesOf(w, group))
    await expect(checkpoint).to.be.revertedWithCustomError(w.limits, 'Limits_NothingToCorrect')
  })

  for (const [count, steps] of [
    [10, 37],
    [32, 12],
  ])
    it(`reports and credits a loss of ${count} members with ${count * steps} packs in steps that fit a transaction (long)`, async () => {
      const { group, lie } = await harmLastMember(w, count, steps)
      const histories = await historiesOf(w, group)
      const reported = await w.bonds.reportHarm(lie.aepId, w.compensation, group.cover, encoded(histories.flat()))
      await payFromBonds(w, group.cover)
      const sent = {
        'report a loss': reported,
        checkpoint: await w.limits.checkpoint(group.cover, histories),
        'allot after a lie': await w.limits.allot(group.cover, histories),
      }
      for (const [what, one] of Object.entries(sent))
        recordGas(
          `shared limit: ${what}, ${count} members, ${count * steps + 1} packs`,
          (await one.wait()).gasUsed,
          2n ** 24n,
        )
    })

  it('returns to the investors what a false claim has left, once reports have closed (INV-LIM-7)', async () => {
    const group = await sell()
    const lie = await lieAbout(group, 0, 1, 1_000)
    await time.increase(CHALLENGE)
    expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
    await prove(lie)
    await measureStep(w, group, 4, all(3, 0))
    // Bonds count the 600 in the group as repaid.
    expect(await report(group, lie)).to.deep.equal(['pool', 400])
    expect([await stageOf(group), await allot(w, group), await investorGets(group)]).to.deep.equal([
      Stage.reports,
      undefined,
      320,
    ])
    await payFromBonds(w, group.cover)
    expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
    expect(await investorGets(group)).to.equal(1_320)
  })

  it('pays a late true claim from that cash first', async () => {
    const group = await sell()
    const lies = [await lieAbout(group, 0, 1, 1_000), await lieAbout(group, 1, 4, 0)]
    await time.increase(CHALLENGE)
    await pay(group)
    for (const lie of lies) await lie.prove()
    await startCommittee(w, 2n)
    await measureStep(w, group, 4, { 0: 0, 2: 0 })
    await time.increase(35 * DAY)
    await measureStep(w, group, 4, { 1: 500 })
    await goTo(await closesAt())
    await pay(group)
    await pay(group)
    const { claimedAssets } = (await w.limits.seatsOf(group.cover))[1]
    expect(inTokens([claimedAssets, await w.limits.returnedAssets(group.cover)])).to.deep.equal([500, 140])
  })

  for (const hasCheckpoint of [false, true])
    it(`returns no cash while a late true claim is undecided, ${hasCheckpoint ? 'with' : 'without'} a checkpoint`, async () => {
      const group = await sell()
      const lies = [await lieAbout(group, 0, 1, 1_000), await lieAbout(group, 1, 4, 0)]
      await time.increase(CHALLENGE)
      await pay(group)
      for (const lie of lies) await lie.prove()
      await startCommittee(w, 2n)
      await measureStep(w, group, 4, { 0: 0, 2: 0 })
      await goTo((await closesAt()) - DAY)
      await anchorReading(w, group, 1, 4, 500)
      await goTo(await closesAt())
      await settleGroup(w, group)
      if (hasCheckpoint) await w.limits.checkpoint(group.cover, await historiesOf(w, group))
      await pay(group)
      await pay(group)
      expect([await stageOf(group), await w.limits.returnedAssets(group.cover)]).to.deep.equal([Stage.reports, 0n])
      await time.increase(CHALLENGE)
      await pay(group)
      await pay(group)
      // Of the lie's 1,000, its member has kept 400. The pool has refunded the late part's third of the premium of 120.
      const { claimedAssets, refundedAssets } = (await w.limits.seatsOf(group.cover))[1]
      const returned = await w.limits.returnedAssets(group.cover)
      expect(inTokens([claimedAssets, refundedAssets, returned])).to.deep.equal([500, 40, 100])
    })

  it('pays nothing for a true claim that comes after that cash has returned', async () => {
    const group = await sell()
    const lies = [await lieAbout(group, 0, 1, 1_000), await lieAbout(group, 1, 4, 0)]
    await time.increase(CHALLENGE)
    await pay(group)
    for (const lie of lies) await lie.prove()
    await startCommittee(w, 2n)
    await measureStep(w, group, 4, { 0: 0, 2: 0 })
    await goTo(await closesAt())
    await pay(group)
    await pay(group)
    await measureStep(w, group, 4, { 1: 500 })
    await pay(group)
    const { claimedAssets } = (await w.limits.seatsOf(group.cover))[1]
    expect(inTokens([claimedAssets, await w.limits.returnedAssets(group.cover)])).to.deep.equal([0, 600])
  })

  it('pays claims above the limit from what bonds have repaid in the season', async () => {
    const group = await sell({ ...three, limits: Array(3).fill(whole(1_200)), reserved: 50, steps: 40 })
    const lie = await lieAbout(group, 0, 1, 0)
    await measureStep(w, group, 1, { 1: 1_000, 2: 0 })
    await pay(group)
    await prove(lie)
    await measureStep(w, group, 1, { 0: 1_000 })
    await report(group, lie)
    await payFromBonds(w, group.cover)
    await measureStep(w, group, 40, { 0: 1_000, 1: 1_000, 2: 0 })
    await goToDeadline(group)
    await pay(group)
    expect(await pay(group), 'the limit is 1,200').to.deep.equal([600, 800, 0, 0])
    expect(await w.limits.returnedAssets(group.cover)).to.equal(0n)
  })

  it('returns spare cash early on a checkpoint from before a ruling that voids a replacement', async () => {
    const { disputer, adjudicator } = await roles()
    const group = await sell({ ...three, product: { reportSeconds: 194 * DAY } })
    const lie = await lieAbout(group, 0, 1, 1_000)
    await time.increase(CHALLENGE)
    await pay(group)
    await prove(lie)
    await goTo(group.to + 190 * DAY)
    await measureStep(w, group, 4, all(3, 0))
    const replacement = await anchorReading(w, group, 0, 1, 0)
    await w.registry.connect(disputer).dispute(replacement, ZeroHash)
    await goTo(group.to + 201 * DAY)
    await settleGroup(w, group)
    const voidReplacement = () => w.registry.connect(adjudicator).rule(replacement, false, ZeroHash)
    const returned = () => allot(w, group).then(() => w.limits.returnedAssets(group.cover))
    const before = await networkHelpers.takeSnapshot()
    await voidReplacement()
    expect(await returned()).to.equal(0n)
    await before.restore()
    await w.limits.checkpoint(group.cover, await historiesOf(w, group))
    await voidReplacement()
    const client = createPublicClient({ chain: hardhat, transport: custom(connection.provider), cacheTime: 0 })
    const planned = await describeGroup({ client, manifest: toManifest(w, ZeroHash) }, toHex(group.cover, { size: 32 }))
    expect(planned.returnableAssets, 'what a keeper or a command would return').to.equal(0n)
    expect(await returned()).to.equal(whole(600))
  })

  it('finds no loss where a lie has changed no amount, whatever the pool has rounded away', async () => {
    const group = await sell({ limits: Array(3).fill(1_000_000_007n), shared: 1_200_000_011n })
    const lie = await lieAbout(group, 2, 1, 0)
    for (const step of [1, 2, 3]) {
      await measureStep(w, group, step, { 0: 333 * step, 1: 111 * step })
      await pay(group)
    }
    await prove(lie)
    await measureStep(w, group, 4, { 0: 999, 1: 333, 2: 0 })
    await expect(report(group, lie)).to.be.revertedWithCustomError(w.bonds, 'Harm_NothingLost')
  })

  it('repays all holders through the pool, if the group is not the only one', async () => {
    const group = await sell({ ...three, extra: whole(600) })
    const lie = await lieAbout(group, 0, 4, 0)
    await measureStep(w, group, 4, { 1: 0, 2: 0 })
    await goToDeadline(group)
    await pay(group)
    await prove(lie)
    await measureStep(w, group, 4, { 0: 1_000 })
    expect(await report(group, lie)).to.deep.equal(['holders', 1_500])
    await payFromBonds(w, group.cover)
    expect(await pay(group)).to.deep.equal([1_000, 0, 0, 0])
  })
})
