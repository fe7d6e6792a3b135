import { expect } from 'chai'
import {
  all,
  anchorReading,
  deployLimits,
  type Group,
  goToDeadline,
  inTokens,
  type LimitsWorld,
  measureStep,
  sellGroup,
  settleAndAllot,
  windowOf,
} from './shared-limits-world.ts'
import { anchorPack, CHALLENGE, DAY, hash, networkHelpers, publish, roles, whole } from './world.ts'

const { time } = networkHelpers
const WHY = hash('why')
/** Each of the three members is guaranteed 200, and 600 are common. The season has a hundred days. */
const three = {
  limits: Array(3).fill(whole(1_000)),
  shared: whole(1_200),
  reserved: 50,
  steps: 20,
  product: { reportSeconds: 194 * DAY },
}

describe('The rounds of a shared limit', () => {
  let w: LimitsWorld
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deployLimits)
  })
  const pay = async (group: Group) => inTokens(await settleAndAllot(w, group)).slice(0, -1)
  async function voidPack(aepId: string, afterDays: number) {
    const { disputer, adjudicator } = await roles()
    await w.registry.connect(disputer).dispute(aepId, WHY)
    await time.increase(afterDays * DAY)
    await w.registry.connect(adjudicator).rule(aepId, false, WHY)
  }

  for (const [reserved, atOnce] of [
    [100, 11_500_000],
    [70, 18_850_000],
    [55, 21_775_000],
    [25, 25_000_000],
  ])
    it(`pay ${atOnce} for the storms of 2017 at once, with ${reserved} % reserved`, async () => {
      const islands = { limits: Array(10).fill(whole(10_000_000)), shared: whole(32_500_000), reserved }
      const group = await sellGroup(w, islands)
      const irma = { ...all(10, 0), 0: 1_000, 1: 250, 7: 250 }
      await measureStep(w, group, 1, irma)
      await pay(group)
      await measureStep(w, group, 2, { ...irma, 4: 1_000 })
      expect((await pay(group)).reduce((a, b) => a + b)).to.equal(atOnce)
      await measureStep(w, group, 4, { ...irma, 4: 1_000 })
      expect(await pay(group)).to.deep.equal([10e6, 2.5e6, 0, 0, 10e6, 0, 0, 2.5e6, 0, 0])
    })

  it('wait for the last reading of a window, and share pro rata to what each lacks', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 1_000, 2: 0 })
    expect(await pay(group)).to.deep.equal([200, 0, 0])
    await measureStep(w, group, 1, { 1: 600 })
    expect(await pay(group)).to.deep.equal([600, 400, 0])
  })

  it('keep the guarantee of a member that is hit after the common part is gone (INV-LIM-3)', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 1_000, 1: 0, 2: 0 })
    expect(await pay(group)).to.deep.equal([800, 0, 0])
    await measureStep(w, group, 19, { 2: 500 })
    expect(await pay(group)).to.deep.equal([800, 0, 200])
    // The unused guarantee fills 200 and 300 that are lacking.
    await measureStep(w, group, 20, { 0: 1_000, 1: 0, 2: 500 })
    expect(await pay(group)).to.deep.equal([880, 0, 320])
  })

  it('are paid in the order of the windows, whichever is complete first (INV-LIM-4)', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 500, 2: 0 })
    await measureStep(w, group, 2, { 0: 500, 1: 1_000, 2: 1_000 })
    expect(await pay(group)).to.deep.equal([200, 200, 200])
    await measureStep(w, group, 1, { 1: 400 })
    // The first round takes 300 and 200. The second has 100 left, for 600 and 800.
    expect(await pay(group)).to.deep.equal([500, 442.86, 257.14])
  })

  it('move a reading to a later round only if it is missing after 30 days', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 600, 2: 0 })
    await time.increase(27.9 * DAY)
    expect(await pay(group)).to.deep.equal([200, 0, 0])
    const before = await networkHelpers.takeSnapshot()
    await measureStep(w, group, 1, { 1: 1_000 })
    expect(await pay(group)).to.deep.equal([400, 600, 0])

    await before.restore()
    await time.increase(0.2 * DAY)
    await measureStep(w, group, 1, { 1: 1_000 })
    expect(await pay(group)).to.deep.equal([600, 200, 0])
    await measureStep(w, group, 9, { 0: 600, 2: 1_000 })
    await time.increase(29 * DAY)
    expect(await pay(group)).to.deep.equal([600, 300, 300])
  })

  it('wait beyond those days for the replacement of a void pack', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 600, 2: 0 })
    await time.increase(25 * DAY)
    await voidPack(await anchorReading(w, group, 1, 1, 0), 13)
    await time.increase(13 * DAY)
    expect(await pay(group)).to.deep.equal([200, 0, 0])
    await measureStep(w, group, 1, { 1: 1_000 })
    expect(await pay(group)).to.deep.equal([400, 600, 0])
  })

  it('let no dispute of the calling pack put its member behind a later storm', async () => {
    const group = await sellGroup(w, three)
    const first = await anchorReading(w, group, 0, 1, 799)
    await w.registry.connect((await roles()).disputer).dispute(first, WHY)
    await measureStep(w, group, 2, { 0: 800, 1: 1_000, 2: 0 })
    expect(await pay(group)).to.deep.equal([200, 200, 0])
    await w.registry.connect((await roles()).adjudicator).rule(first, false, WHY)
    await measureStep(w, group, 1, { 0: 800, 1: 0, 2: 0 })
    expect(await pay(group)).to.deep.equal([800, 200, 0])
  })

  for (const allotsEarly of [false, true])
    it(`make no round of a window that comes after a later one, ${allotsEarly ? 'paid' : 'unpaid'} (INV-LIM-4)`, async () => {
      const group = await sellGroup(w, three)
      await measureStep(w, group, 2, { 0: 800, 1: 800, 2: 0 })
      if (allotsEarly) await pay(group)
      await measureStep(w, group, 1, { 0: 800, 1: 0, 2: 0 })
      expect(await pay(group)).to.deep.equal([500, 500, 0])
    })

  it('take no reading of a fallback, whose claim gets only what they leave', async () => {
    const other = { feedId: hash('other feed') }
    const group = await sellGroup(w, { ...three, steps: 4, product: { insteadId: await publish(w, other) } })
    await measureStep(w, group, 4, { 1: 600, 2: 0 })
    await anchorPack(w, 1_000n, windowOf(group, 4), other)
    await goToDeadline(group)
    // The round fills the second member's 400. The first gets the other 200, and the unused guarantee.
    expect(await pay(group)).to.deep.equal([600, 600, 0])
  })

  it('start no clock with a reading that raises nothing', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 300, 1: 0, 2: 0 })
    await anchorReading(w, group, 0, 2, 300)
    await time.increase(40 * DAY)
    await measureStep(w, group, 2, { 1: 400, 2: 0 })
    await time.increase(CHALLENGE)
    expect(await pay(group)).to.deep.equal([300, 400, 0])
  })
})
