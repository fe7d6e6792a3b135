import { expect } from 'chai'
import * as covers from '../../cover/world.ts'
import * as registry from '../../registry/world.ts'
import {
  type City,
  certifyModel,
  FEE_BPS,
  freshCity,
  HELD,
  openSponsoredPool,
  PREMIUM_SHARES,
  railShare,
} from './city-world.ts'
import { callOf, decide, decideAlone, ethers, networkHelpers, openRail, people, setFee } from './world.ts'

const endorse = ({ rails, pools }: City, poolId: bigint) => callOf(rails.book, 'endorse', pools.target, poolId)
const enable = ({ rails }: City, model: string) => callOf(rails.book, 'enablePack', model)
const isEndorsed = ({ rails, rail, pools }: City, poolId: bigint) => rails.book.isEndorsed(rail.timelock, pools, poolId)

async function openPool(city: City, offers: Partial<covers.Offer>[], shares = [railShare(city)]) {
  return (await covers.open(city.cover, offers, {}, { shares })).junior
}

async function endorsed() {
  const city = await freshCity()
  const poolId = await openPool(city, [{ productId: city.flood.productId }])
  await decideAlone(city.rail, endorse(city, poolId))
  return { city, poolId }
}

describe('A pool that a rail endorses (INV-RAIL-13)', () => {
  it('pays the rail’s fee on the premium that it earns', async () => {
    const { city, poolId } = await endorsed()
    const { cover, rail, pools, token } = city
    const { alice, stranger } = await covers.people()
    await pools.connect(alice).deposit(poolId, HELD, alice)
    await covers.goTo(cover.startsAt)
    await covers.buy(cover, poolId + 2n, 40_000)
    await covers.goTo(covers.week(cover).to)
    await covers.anchorPack(cover, 0n, covers.week(cover), { feedId: city.flood.feedId })
    await networkHelpers.time.increase(covers.CHALLENGE)
    await covers.settle(cover, poolId + 2n)
    await pools.connect(stranger).collect(poolId + PREMIUM_SHARES, rail.treasury, rail.treasury)
    // 2.5 % of a premium of 4,000
    expect(await token.balanceOf(rail.treasury)).to.equal(HELD + covers.whole(100))
  })

  it('must give the treasury itself at least the fee', async () => {
    const city = await freshCity()
    const { rail, rails, flood } = city
    const toTimelock = { ...railShare(city), account: `${rail.timelock.target}` }
    for (const [shares, bps] of [
      [[], 0],
      [[railShare(city, FEE_BPS - 1)], FEE_BPS - 1],
      [[toTimelock], 0],
    ] as const) {
      const poolId = await openPool(city, [{ productId: flood.productId }], [...shares])
      await expect(decideAlone(rail, endorse(city, poolId)))
        .to.be.revertedWithCustomError(rails.book, 'Rails_FeeNotPaid')
        .withArgs(poolId, bps, FEE_BPS)
    }
  })

  it('cannot lose the fee or gain an offer later', async () => {
    const { city, poolId } = await endorsed()
    const { rail, rails, pools, flood, storm } = city
    const { manager } = await covers.people()
    const transfer = [rail.treasury.target, manager.address, poolId + PREMIUM_SHARES, 1, '0x'] as const
    await expect(pools.connect(manager).safeTransferFrom(...transfer)).to.be.revertedWithCustomError(
      pools,
      'ERC1155MissingApprovalForAll',
    )
    await expect(decide(rails, rail, [callOf(pools, 'safeTransferFrom', ...transfer)])).to.be.revertedWithCustomError(
      pools,
      'ERC1155MissingApprovalForAll',
    )
    const same = [{ productId: flood.productId }]
    await expect(openPool(city, same)).to.be.revertedWithCustomError(pools, 'Pools_AlreadyOpen')
    // other terms are another pool
    for (const other of [
      await openPool(city, same, []),
      await openPool(city, [...same, { productId: storm.productId }]),
    ])
      expect(await isEndorsed(city, other)).to.equal(false)
    expect(await isEndorsed(city, poolId)).to.equal(true)
  })

  it('has no other model in a later offer, a fallback, a basket, or a fallback in a basket', async () => {
    const city = await freshCity()
    const { cover, rail, rails, pools, flood, storm } = city
    const toStorm = await covers.publish(cover, { feedId: flood.feedId, insteadId: storm.productId })
    const toFloodToStorm = await covers.publish(cover, { feedId: flood.feedId, insteadId: toStorm })
    const basketWith = (productId: string) =>
      covers.publishBasket(
        cover,
        covers.Combine.sum,
        1,
        [flood.productId, productId].map(id => ({ productId: id, ...covers.week(cover), limit: 1 })),
      )
    const poolIds = []
    for (const offer of [
      { productId: storm.productId },
      { productId: toFloodToStorm },
      await basketWith(storm.productId),
      await basketWith(toStorm),
    ])
      poolIds.push(await openPool(city, [{ productId: flood.productId }, offer]))
    for (const poolId of poolIds)
      await expect(decideAlone(rail, endorse(city, poolId)))
        .to.be.revertedWithCustomError(rails.book, 'Rails_ModelNotEnabled')
        .withArgs(poolId, storm.model)
    const sent = await decideAlone(rail, enable(city, storm.model), ...poolIds.map(id => endorse(city, id)))
    for (const poolId of poolIds)
      await expect(sent)
        .to.emit(rails.book, 'PoolEndorsed')
        .withArgs(rail.timelock.target, pools.target, poolId, [flood.model, storm.model])
  })

  it('has no feed that is linked to no model; the same proposal can link it', async () => {
    const city = await freshCity()
    const { cover, components, rail, rails, flood } = city
    const feed = await registry.publishFeed(components, { modelCodeHash: flood.modelCodeHash, params: { at: 'delta' } })
    const poolId = await openPool(city, [{ productId: await covers.publish(cover, { feedId: feed.feedId }) }])
    await expect(decideAlone(rail, endorse(city, poolId)))
      .to.be.revertedWithCustomError(rails.book, 'Rails_ModelNotEnabled')
      .withArgs(poolId, ethers.ZeroHash)
    await decideAlone(rail, callOf(components.components, 'linkFeed', feed.specification), endorse(city, poolId))
    expect(await isEndorsed(city, poolId)).to.equal(true)
  })

  it('is named by its own ID, so that no offer is skipped, and has an offer', async () => {
    const city = await freshCity()
    const { rail, rails, flood, storm } = city
    const poolId = await openPool(city, [{ productId: storm.productId }, { productId: flood.productId }])
    for (const id of [poolId + 1n, poolId + 0x10000n, await openPool(city, [])])
      await expect(decideAlone(rail, setFee(rails, 0), endorse(city, id)))
        .to.be.revertedWithCustomError(rails.book, 'Rails_NoOffers')
        .withArgs(id)
  })

  it('is not endorsed while its model is disabled or suspended, nor once the rail withdraws', async () => {
    const { city, poolId } = await endorsed()
    const { rail, rails, pools, flood } = city
    await decideAlone(rail, callOf(rails.book, 'disablePack', flood.model))
    expect(await isEndorsed(city, poolId)).to.equal(false)
    await decideAlone(rail, enable(city, flood.model), setFee(rails, 1_000))
    expect(await isEndorsed(city, poolId), 'a later fee changes nothing').to.equal(true)

    const withdraw = callOf(rails.book, 'withdrawEndorsement', pools.target, poolId)
    await expect(decideAlone(rail, withdraw))
      .to.emit(rails.book, 'EndorsementWithdrawn')
      .withArgs(rail.timelock.target, pools.target, poolId)
    expect(await isEndorsed(city, poolId)).to.equal(false)
    await expect(decideAlone(rail, withdraw)).to.be.revertedWithCustomError(rails.book, 'Rails_NotEndorsed')

    await decideAlone(rail, setFee(rails, FEE_BPS), endorse(city, poolId))
    expect(await isEndorsed(city, poolId)).to.equal(true)
    await registry.suspend(city.components, flood.model)
    expect(await isEndorsed(city, poolId)).to.equal(false)
  })

  it('is endorsed only in that rail’s name, and only in that contract of pools', async () => {
    const { city, poolId } = await endorsed()
    const { rail, rails, pools, cover } = city
    const book = rails.book.connect((await people()).stranger)
    await expect(book.endorse(pools, poolId)).to.be.revertedWithCustomError(book, 'Rails_NoPage')
    await book.open(city.terms.page)
    await expect(book.withdrawEndorsement(pools, poolId)).to.be.revertedWithCustomError(book, 'Rails_NotEndorsed')

    const neighbour = await openRail(rails, city.terms)
    expect(await book.isEndorsed(neighbour.timelock, pools, poolId)).to.equal(false)
    await expect(decideAlone(neighbour, endorse(city, poolId))).to.be.revertedWithCustomError(book, 'Rails_FeeNotPaid')

    const copy = { ...city, pools: await ethers.deployContract('CoverPools', [cover.products]) }
    const { poolId: copiedId } = await openSponsoredPool({ ...city, cover: { ...cover, pools: copy.pools } })
    await decideAlone(rail, endorse(copy, copiedId))
    expect((await openSponsoredPool(city)).poolId).to.equal(copiedId)
    expect([await isEndorsed(copy, copiedId), await isEndorsed(city, copiedId)]).to.deep.equal([true, false])
  })

  it('has at most 16 models, so that asking stays cheap', async () => {
    const city = await freshCity()
    const { rail, rails, cover, components } = city
    const models = []
    for (let i = 0; i < 17; i++) models.push(await certifyModel(cover, components, `model ${i}`))
    await decideAlone(rail, ...models.map(({ model }) => enable(city, model)))
    const offers = models.map(({ productId }) => ({ productId }))
    const [largest, tooLarge] = [await openPool(city, offers.slice(1)), await openPool(city, offers)]
    await expect(decideAlone(rail, endorse(city, tooLarge)))
      .to.be.revertedWithCustomError(rails.book, 'Rails_TooManyModels')
      .withArgs(tooLarge, 16)
    await decideAlone(rail, endorse(city, largest))
    expect(await isEndorsed(city, largest)).to.equal(true)
  })
})
