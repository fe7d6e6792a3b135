import { maxLossOf } from '@nexus/governance/disputes/claims'
import { listCoversOfPack } from '@nexus/governance/disputes/covers'
import { describePayout, listPayoutsAtStake, readSignedPayout } from '@nexus/governance/disputes/payouts'
import { messageText } from '@nexus/kit/message'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { expect } from 'chai'
import { createPublicClient, custom, type Hex } from 'viem'
import {
  anchorPack,
  buy,
  CHALLENGE,
  Combine,
  collect,
  DAY,
  day,
  deploy,
  goTo,
  networkHelpers,
  type Period,
  people,
  productIdOf,
  publish,
  publishBasket,
  REPORT,
  roles,
  running,
  settle,
  type World,
  week,
  whole,
} from '../../contracts/cover/world.ts'
import { connection } from '../../contracts/evidence/world.ts'

/** In this world, a value of v pays v thousandths. */
describe('what holders get on a disputed reading', () => {
  function chainOf(w: World): ChainReader {
    const manifest = {
      registry: w.registry.target,
      termsStore: w.store.target,
      deployedAtBlock: 0,
      assets: { TUSD: w.token.target },
      contracts: { CoverPools: w.pools.target },
    }
    const client = createPublicClient({ transport: custom(connection.provider) })
    return { client, manifest } as unknown as ChainReader // all that it reads
  }
  async function dispute(w: World, value: bigint, window: Period): Promise<Hex> {
    await goTo(window.to)
    const aepId = (await anchorPack(w, value, window)) as Hex
    await w.registry.connect((await roles()).disputer).dispute(aepId, aepId)
    return aepId
  }
  async function payAfterSilence(w: World, cover: bigint): Promise<bigint> {
    await networkHelpers.time.increase(17 * DAY) // a dispute also holds the other packs of its window
    await settle(w, cover)
    return collect(w, cover, (await people()).holder)
  }
  async function sell(w: World, offer: object = {}): Promise<bigint> {
    const { cover } = await running(w, [offer])
    await buy(w, cover, 5_000)
    return cover
  }
  const signed = async (w: World, aepId: Hex) => messageText(await readSignedPayout(chainOf(w), aepId))

  it('is what silence then pays, for a lie that pays too much', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const cover = await sell(w)
    const aepId = await dispute(w, 777n, week(w))
    expect(await signed(w, aepId)).to.equal('On this value, holders get 3885 TUSD of the 5000 TUSD insured.')
    expect(await payAfterSilence(w, cover)).to.equal(whole(3_885))
  })

  it('is nothing for a lie that pays too little, and on the claimed value what the true reading then pays', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const cover = await sell(w)
    const aepId = await dispute(w, 0n, week(w))
    expect(await signed(w, aepId)).to.equal('On this value, holders get nothing of the 5000 TUSD insured.')
    expect(messageText(describePayout(await listPayoutsAtStake(chainOf(w), aepId), 345n))).to.include('get 1725 TUSD')
    await w.registry.connect((await roles()).adjudicator).rule(aepId, false, aepId)
    await anchorPack(w, 345n, week(w))
    expect(await payAfterSilence(w, cover)).to.equal(whole(1_725))
  })

  for (const [name, dollars] of Object.entries({ sum: 4_000, largest: 2_500, smallest: 1_500 }))
    it(`counts an earlier phase of a basket that pays the ${name}`, async () => {
      const w = await networkHelpers.loadFixture(deploy)
      const parts = [week(w), week(w, 7)].map(period => ({ ...period, productId: productIdOf(w.product), limit: 100 }))
      const cover = await sell(w, await publishBasket(w, Combine[name as keyof typeof Combine], 100, parts))
      await goTo(week(w).to)
      await anchorPack(w, 300n, week(w))
      await networkHelpers.time.increase(CHALLENGE)
      const aepId = await dispute(w, 500n, week(w, 7))
      expect(await signed(w, aepId)).to.equal(
        `On this value, holders get ${dollars} TUSD of the 5000 TUSD insured. That includes their other evidence so far. Later evidence can add to it.`,
      )
      expect(await payAfterSilence(w, cover)).to.equal(whole(dollars))
    })

  it('can exceed the sum insured where windows without evidence refund their premium, and the most to claim allows for that', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const cover = await sell(w, { productId: await publish(w, {}, { lengthSeconds: DAY, stepSeconds: DAY }) })
    const aepId = await dispute(w, 990n, day(w, 0))
    await goTo(week(w).to + REPORT)
    const paid = await payAfterSilence(w, cover)
    expect(paid).to.be.above(whole(5_000))
    const covers = await listCoversOfPack(chainOf(w), aepId)
    expect(covers.map(one => maxLossOf(one) >= paid)).to.deep.equal([true])
  })

  it('is that of the revision which has replaced it', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const cover = await sell(w)
    const aepId = await dispute(w, 900n, week(w))
    await anchorPack(w, 100n, week(w))
    expect(await signed(w, aepId)).to.include('get 500 TUSD')
    expect(await payAfterSilence(w, cover)).to.equal(whole(500))
  })

  it('is never stated as nothing if a cover cannot be read, or if none counts the reading', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    await sell(w)
    const aepId = await dispute(w, 777n, week(w))
    const unread = await readSignedPayout(chainOf(w), aepId, async () => undefined)
    expect(messageText(unread)).to.equal('Covers whose payout could not be computed: 1.')
    expect(await signed(w, await dispute(w, 777n, week(w, 1)))).to.match(/^No open cover/)
  })
})
